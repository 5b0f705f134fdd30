package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.cluster.Fleet.refused;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.StolenHost;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.cluster.host.ForgottenTheftCheck;
import org.bowline.cluster.plan.KeyPlans;
import org.junit.jupiter.api.Test;

class StolenHostTest extends RotationScenario {
    @Test
    void anUnlinkedHostIsExpelledWithItsLastAddress() throws IOException {
        Assignment.Peer stolen = c.driver.running.orElseThrow().self();
        Assignment.Peer lost = d.driver.running.orElseThrow().self();

        a.change(new ClusterChange.Remove(c.id(), true));
        a.group.commit(Commit.of(Actor.SYSTEM, new Change.Expel(d.id(), 0))); // as a site restore does
        a.change(new ClusterChange.Remove(d.id()));

        soon(() -> assertThat(a.driver.expelled).contains(stolen, lost));
        assertThat(stolen.address()).isNotEmpty();
    }

    @Test
    void aStolenHostIsUnlinkedAtOnceAndTheSecretChangesOnlyAfterItHasLeft() throws IOException {
        String hash = stored(b).secretHash();
        List.of(a, b, c, e).forEach(agent -> agent.driver.cannotExpel = Set.of("a"));
        ClusterChange change = new ClusterChange.Replace(a.id(), e.id(), true);
        assertThat(b.clusters().plan(change).changes().toString()).contains("The fake key", "Disconnect a");

        b.change(change);

        assertThat(b.group.view().member(a.id())).isEmpty();
        refused(Refusal.HOST_UNKNOWN, () -> b.change(new ClusterChange.Remove(a.id())));
        fleet.skipUntil(
                Duration.ofMinutes(5), () -> operation(c).steps().toString().contains("cannot expel a"));
        assertThat(stored(b).secretHash()).isEqualTo(hash);

        b.stop();
        c.driver.cannotExpel = Set.of();
        awaitNewSecret(Set.of(first), c, d, e);
        awaitCompletion(c);
        assertThat(c.group.view().voters()).containsExactlyInAnyOrder(b.id(), c.id(), e.id());
        assertThat(a.driver.secrets).containsExactly(first);
        assertThat(operation(c).steps().toString()).contains("Disconnect a", "remove the old one");
        assertThat(operation(c).title()).startsWith("Remove a stolen host");
    }

    @Test
    void aTheftIsNamedAlsoByAHostThatMissedTheEndOfTheCreation() throws IOException {
        ClusterProgress missedTheEnd = trackFromNow(a);
        b.driver.rotation = Optional.of("Never finishing");

        a.change(new ClusterChange.Remove(c.id(), true));

        assertThat(missedTheEnd.update(a.view()).title()).startsWith("Remove a stolen host");
        assertThat(trackFromNow(a).update(a.view()).title())
                .as("a restarted agent cannot tell which change the theft belongs to")
                .doesNotContain("stolen");
    }

    @Test
    void aTheftIsNamedWhenItIsRepeatedAfterATakeoverLostIt() throws IOException {
        ClusterView withoutTheft = a.view();
        b.driver.rotation = Optional.of("Never finishing");
        a.change(new ClusterChange.Remove(c.id(), true));
        ClusterView withTheft = a.view();
        ClusterProgress restarted = trackFromNow(a);
        restarted.update(withTheft);
        restarted.update(withoutTheft);

        assertThat(restarted.update(withTheft).title()).startsWith("Remove a stolen host");
    }

    private static ClusterProgress trackFromNow(TestAgent agent) {
        return new ClusterProgress(Clock.systemUTC(), agent.view().cluster().orElseThrow(), Instant.now());
    }

    @Test
    void aSecondTheftDuringTheRotationCausesAnotherOne() throws IOException {
        b.driver.rotation = Optional.of("Never finishing");
        a.change(new ClusterChange.Remove(c.id(), true));
        String second = awaitNewSecret(Set.of(first), a, b, d);

        a.change(new ClusterChange.Remove(d.id(), true));
        b.driver.rotation = Optional.empty();

        String third = awaitNewSecret(Set.of(first, second), a, b);
        awaitCompletion(a);
        assertThat(d.driver.secrets).doesNotContain(third);
    }

    @Test
    void anUnlinkThatWouldCostTheQuorumIsRefused() throws IOException {
        refused(Refusal.USE_THE_LEADER, () -> a.change(new ClusterChange.Remove(a.id(), true)));
        a.change(new ClusterChange.Remove(c.id()));
        fleet.awaitRunning("a b", "d");

        refused(KeyPlans.NEEDED_FOR_QUORUM, () -> a.change(new ClusterChange.Remove(b.id(), true)));
    }

    @Test
    void aHostThatIsNoLongerANodeCanBeRemovedAsStolen() throws IOException {
        a.change(new ClusterChange.Remove(e.id(), true));

        assertThat(a.group.view().member(e.id())).isEmpty();
        awaitNewSecret(Set.of(first), a, b, c, d);
    }

    @Test
    void aTheftThatATakeoverHasSetAsideIsAProblemUntilTheHostIsRemovedAgain() throws IOException {
        var theft = new SetAsideChanges.Item(
                SetAsideChanges.Type.PUT, StolenHost.SLICE, d.id().value(), null, 9, null, null, null);
        a.group.setAside(List.of(new SetAsideChanges("old", "old", 1, "new", Instant.EPOCH, List.of(theft))));
        ForgottenTheftCheck check = new ForgottenTheftCheck(a.group);
        assertThat(check.problem().orElseThrow().fix()).contains("cluster:remove d --stolen");

        a.change(new ClusterChange.Remove(d.id(), true));

        assertThat(check.problem()).isEmpty();
    }

    @Test
    void theResultSaysSoIfTheDriverCannotRotate() throws IOException {
        a.driver.canRotate = false;

        a.change(new ClusterChange.Remove(d.id(), true));

        awaitCompletion(a);
        assertThat(secret(a)).isEqualTo(first);
        assertThat(a.view().cluster().orElseThrow().afterTheft()).anyMatch(step -> step.contains("stays valid"));
    }
}
