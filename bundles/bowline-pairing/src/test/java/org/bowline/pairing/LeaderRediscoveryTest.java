package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.api.pairing.LinkView.Operation;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.plan.Approval;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.wire.PairingChannel;
import org.bowline.pairing.wire.PairingMessages;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In all tests, host {@code b} is a follower of host {@code a}. */
class LeaderRediscoveryTest {
    private static final Optional<Duration> LOST = Optional.of(Duration.ofSeconds(3));

    private Lan lan;
    private TestAgent a;
    private TestAgent b;

    @BeforeEach
    void aFollower(@TempDir Path data) throws IOException {
        lan = new Lan(data);
        a = lan.host("a");
        b = lan.host("b");
        b.link(a.lead());
    }

    @AfterEach
    void end() throws IOException {
        lan.close();
    }

    @Test
    void aTokenFromTheLostLeaderOnlyUpdatesItsAddress() throws IOException {
        String token = a.lead();
        b.group.loseLeader(LOST);
        String before = a.state() + b.state();

        LinkPreview preview = b.pairing().preview(token);
        b.group.loseLeader(Optional.empty()); // the preview has reconnected b to its leader
        Operation found = b.link(token);

        assertThat(preview.leaderName()).isEqualTo("a");
        assertThat(preview.passed()).isTrue();
        assertThat(found.status()).isEqualTo(Status.COMPLETED);
        assertThat(found.leader()).isEqualTo("a");
        assertThat(found.steps()).hasSize(1);
        b.group.loseLeader(LOST);
        assertThat(a.state() + b.state()).isEqualTo(before);
        assertThat(lan.host("c").link(token).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void aTokenFromAnotherLeaderIsStillRefused() throws IOException {
        String other = lan.host("c").lead();
        b.group.loseLeader(LOST);

        assertThat(refusal(other)).isEqualTo(Refusal.ALREADY_FOLLOWER);
    }

    @Test
    void aTokenFromAReachableLeaderIsRefused() throws IOException {
        assertThat(refusal(a.lead())).isEqualTo(Refusal.ALREADY_FOLLOWER);
    }

    @Test
    void rediscoveryFailsIfTheLeaderIsStillUnreachable() throws IOException {
        String token = a.lead();
        b.group.loseLeader(LOST);
        lan.network.isolate(a.id());

        Operation rediscovery = b.link(token);

        assertThat(rediscovery.reason().orElseThrow().refusal()).isEqualTo(Refusal.LEADER_UNREACHABLE);
    }

    @Test
    void rediscoveryFailsIfTheLeaderHasRemovedThisHost() throws IOException {
        String token = a.lead();
        b.group.loseLeader(LOST);
        a.pairing().unlink(b.id(), Approval.ANY, TestAgent.OPERATOR);

        Operation rediscovery = b.link(token);

        assertThat(rediscovery.reason().orElseThrow().refusal().code()).isEqualTo("host-removed");
    }

    @Test
    void rediscoveryFailsIfAnotherMachineWasLinkedWithThisHostsKey() throws IOException {
        String token = a.lead();
        b.group.loseLeader(LOST);
        GroupView view = b.group.view();
        long laterLink = view.member(b.id()).orElseThrow().link() + 1;
        MembershipStatus status = new MembershipStatus(MembershipStatus.State.MEMBER, view.id(), 1, laterLink, null);
        a.host(new AnsweringWith(Map.of(view.id(), status)));

        Operation rediscovery = b.link(token);

        assertThat(rediscovery.status()).isEqualTo(Status.FAILED);
        assertThat(rediscovery.reason().orElseThrow().refusal().code()).isEqualTo("link-replaced");
    }

    @Test
    void aLeaderThatHasTakenOverIsFoundOnlyIfItsNewGroupHasThisHost() throws IOException {
        String token = a.lead();
        b.group.loseLeader(LOST);
        long link = b.group.view().member(b.id()).orElseThrow().link();

        a.host(afterTakeover(MembershipStatus.State.MEMBER, link));
        assertThat(b.link(token).status()).isEqualTo(Status.COMPLETED);

        a.host(afterTakeover(MembershipStatus.State.MEMBER, link + 1));
        assertThat(b.link(token).reason()).map(Reason::code).contains("link-replaced");

        a.host(afterTakeover(MembershipStatus.State.MEMBER, link - 1)); // the new leader missed the latest link
        assertThat(b.link(token).reason()).map(Reason::code).contains("host-removed");

        a.host(afterTakeover(MembershipStatus.State.OUT, link));
        assertThat(b.link(token).reason()).map(Reason::code).contains("host-removed");
    }

    private AnsweringWith afterTakeover(MembershipStatus.State inNewGroup, long link) {
        return new AnsweringWith(Map.of(
                b.group.view().id(),
                new MembershipStatus(MembershipStatus.State.RETIRED, "successor", 2, 0, null),
                "successor",
                new MembershipStatus(inNewGroup, "successor", 2, link, null)));
    }

    /** Answers for each group id. All hosts share the state of a fake group, so a follower could miss no change. */
    private record AnsweringWith(Map<String, MembershipStatus> statuses) implements ProtocolHandler {
        @Override
        public String protocol() {
            return PairingChannel.PROTOCOL;
        }

        @Override
        public void handle(Channel channel) throws IOException {
            try (PairingChannel stream = new PairingChannel(channel)) {
                String group = stream.body(stream.receiveFirst(), PairingMessages.MembershipRequest.class)
                        .group();
                stream.send(PairingMessages.MEMBERSHIP, statuses.get(group));
            }
        }
    }

    @Test
    void rediscoveryFailsIfTheLeaderHasLostItsGroup() throws IOException {
        b.group.loseLeader(LOST);
        a.pairing().unlink(b.id(), Approval.ANY, TestAgent.OPERATOR);
        TestAgent c = lan.host("c");
        a.pairing().stop(); // or it would find that c has not admitted it, and leave concurrently
        a.group.follow(c.group.invitation(c.id())); // only a follower can leave its group
        a.group.leave();
        a.restart();

        Operation rediscovery = b.link(a.lead());

        assertThat(rediscovery.status()).isEqualTo(Status.FAILED);
        assertThat(rediscovery.reason().orElseThrow().refusal().code()).isEqualTo("leader-in-other-group");
    }

    private RefusalType refusal(String token) {
        return catchThrowableOfType(RefusedException.class, () -> b.pairing().link(token, TestAgent.OPERATOR))
                .refusal();
    }
}
