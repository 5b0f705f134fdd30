package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.api.pairing.LinkView.Operation;
import org.bowline.api.pairing.LinkView.Step;
import org.bowline.pairing.join.LinkClient;
import org.bowline.pairing.leader.LinkServer;
import org.bowline.pairing.membership.GroupLeave;
import org.bowline.pairing.membership.PendingLeaveNotices;
import org.junit.jupiter.api.Test;

class LinkTest extends TwoHosts {
    @Test
    void threeHostsLinkWithATokenEachAndShowTheSameTable() throws IOException {
        TestAgent c = lan.host("c");

        Operation first = b.link(a.lead());
        Operation second = c.link(a.token());

        assertThat(List.of(first.status(), second.status())).containsOnly(Status.COMPLETED);
        assertThat(first.steps()).extracting(Step::status).containsOnly(Status.COMPLETED);
        for (TestAgent agent : List.of(a, b, c)) {
            assertThat(agent.pairing().hosts()).extracting(HostRow::name).containsExactly("a", "b", "c");
            assertThat(agent.pairing().hosts()).extracting(HostRow::leader).containsExactly(true, false, false);
        }
        assertThat(b.pairing().link().follower()).isTrue();
        assertThat(b.pairing().link().leader()).contains(a.id());
        assertThat(a.pairing().leader().joining())
                .extracting(joining -> joining.status())
                .containsExactly(Status.COMPLETED, Status.COMPLETED);
    }

    @Test
    void aPreviewShowsTheGroupAndChangesNothing() throws IOException {
        String token = a.lead();
        String before = a.state() + b.state();

        LinkPreview preview = b.pairing().preview(token);

        assertThat(preview.leader()).isEqualTo(a.id());
        assertThat(preview.leaderName()).isEqualTo("a");
        assertThat(preview.leaderAddress()).isEqualTo("127.0.0.1");
        assertThat(preview.members()).isEqualTo(1);
        assertThat(preview.left()).isEqualTo(java.time.Duration.ofSeconds(120));
        assertThat(preview.passed()).isTrue();
        assertThat(preview.checks())
                .extracting(LinkPreview.Check::title)
                .contains("Leader reachable", "Same operating system", "Reachable from the leader");
        assertThat(a.state() + b.state()).isEqualTo(before);
        assertThat(a.token()).isEqualTo(token);
    }

    @Test
    void theSourceAddressGetsMostOfTheConnectBackTimeout() throws IOException {
        TestAgent many = lan.hostAt("many", List.of("192.0.2.1", "192.0.2.2", "192.0.2.3", "127.0.0.1"));

        assertThat(many.link(a.lead()).status()).isEqualTo(Status.COMPLETED);

        assertThat(a.limits)
                .containsExactly(Map.entry(many.host.facts().endpoints().get(3), Duration.ofSeconds(2)));
    }

    @Test
    void aSingleAddressGetsTheWholeConnectBackTimeout() throws IOException {
        assertThat(b.link(a.lead()).status()).isEqualTo(Status.COMPLETED);

        assertThat(a.limits.values()).containsExactly(LinkServer.CONNECT_BACK_TIMEOUT);
    }

    @Test
    void aLinkIsReportedAsAnOperationThatCannotBeCancelled() throws IOException {
        Operation link = b.link(a.lead());

        LinkOperations operations = new LinkOperations(b.pairing());

        var operation = operations.operations().get(0);
        assertThat(operation.id()).isEqualTo(link.id());
        assertThat(operation.title()).isEqualTo("Link to a");
        assertThat(operation.status()).isEqualTo(Status.COMPLETED);
        assertThat(operation.ended()).hasValueSatisfying(at -> assertThat(at).isAfterOrEqualTo(operation.since()));
        assertThat(operation.steps()).hasSameSizeAs(link.steps());
        assertThat(operation.cancelling()).isEmpty();
        assertThatThrownBy(() -> operations.cancel(operation.id(), Actor.SYSTEM))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.refusal()).isEqualTo(Refusal.NOT_FOUND));
    }

    @Test
    void theStartTimeOfAnOperationDoesNotChangeAsStepsComplete() throws IOException {
        String token = a.lead();
        Instant began = b.time.instant();
        b.beforeDialling = () -> b.time.pass(7);

        b.link(token);

        var operation = new LinkOperations(b.pairing()).operations().get(0);
        assertThat(operation.since()).isEqualTo(began);
        assertThat(operation.ended()).hasValue(b.time.instant());
    }

    @Test
    void aLinkFailsCleanlyIfItsThreadCannotBeStarted() throws IOException {
        String token = a.lead();
        LinkClient joining = new LinkClient(
                b.services(),
                new GroupLeave(b.services(), new PendingLeaveNotices(data), List::of),
                List::of,
                () -> {},
                work -> {
                    throw new OutOfMemoryError("unable to create native thread");
                });

        Operation link = joining.start(Joiner.read(token), TestAgent.OPERATOR);

        assertThat(link.status()).isEqualTo(Status.FAILED);
        assertThat(link.reason().orElseThrow().detail()).contains("Cannot start a thread", "native thread");
        assertThat(joining.isRunning()).isFalse();
        assertThat(b.recorded()).containsExactly("link.join refused internal");
    }

    @Test
    void anUnexpectedErrorFailsTheLinkAndAllowsAnotherAttempt() throws IOException {
        String token = a.lead();
        b.beforeDialling = () -> {
            throw new NoClassDefFoundError("org/bowline/Gone");
        };

        Operation broken = b.link(token);
        b.beforeDialling = () -> {};

        assertThat(broken.reason().orElseThrow().detail()).contains("org/bowline/Gone");
        assertThat(b.link(token).status()).isEqualTo(Status.COMPLETED);
    }
}
