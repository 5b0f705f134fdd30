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
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.cluster.host.ForgottenTheftCheck;
import org.bowline.cluster.plan.KeyPlans;
import org.junit.jupiter.api.Test;

class StolenHostTest extends RotationScenario {
    private static final String THEFT = "Remove a stolen host from cluster edge";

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
        assertThat(operation(c).title()).isEqualTo(THEFT);
    }

    @Test
    void aTheftIsNamedAlsoByAHostThatMissedTheEndOfTheCreation() throws IOException {
        ClusterProgress missedTheEnd = trackFromNow(Set.of());
        ClusterView rotating = rotating();

        assertThat(missedTheEnd.update(rotating, Set.of(c.id()), Set.of()).title())
                .isEqualTo(THEFT);
    }

    @Test
    void aRestartedAgentListsTheManualStepsButCannotTellWhichChangeATheftBelongsTo() throws IOException {
        b.driver.rotation = Optional.of("Never finishing");
        a.change(new ClusterChange.Remove(c.id(), true));

        ClusterHistory restarted = new ClusterHistory(Clock.systemUTC());
        Operation operation = restarted.update(a.snapshot(), a.view()).get(0);

        assertThat(operation.title()).isNotEqualTo(THEFT);
        assertThat(operation.steps().toString()).contains("Disconnect c");
    }

    @Test
    void anOlderTheftIsNotNamedAfterATakeoverLostANewerOne() {
        ClusterProgress progress = trackFromNow(Set.of());
        progress.update(a.view(), Set.of(c.id()), Set.of());
        progress.update(a.view(), Set.of(c.id(), d.id()), Set.of());

        assertThat(progress.update(a.view(), Set.of(c.id()), Set.of()).title()).isNotEqualTo(THEFT);
    }

    @Test
    void aTheftThatATakeoverLostIsNamedWhenItIsRepeatedDuringAnotherChange() throws IOException {
        ClusterProgress progress = trackFromNow(Set.of());
        progress.update(a.view(), Set.of(c.id()), Set.of());
        ClusterView rotating = rotating();
        assertThat(progress.update(rotating, Set.of(), Set.of()).title()).isEqualTo("Rotate the keys of cluster edge");

        assertThat(progress.update(rotating, Set.of(c.id()), Set.of()).title()).isEqualTo(THEFT);
    }

    @Test
    void theChangeAfterATheftHasItsOwnTitleAndNoManualSteps() throws IOException {
        a.change(new ClusterChange.Remove(d.id(), true));
        awaitNewSecret(Set.of(first), a, b, c);
        awaitCompletion(a);
        assertThat(operation(a).title()).isEqualTo(THEFT);

        rotating();

        assertThat(operation(a).title()).isEqualTo("Rotate the keys of cluster edge");
        assertThat(operation(a).steps().toString()).doesNotContain("Disconnect");
    }

    @Test
    void thePlanWaitsOnlyForANodeToLeave() throws IOException {
        assertThat(plannedTheft(d)).contains("has left the cluster");
        assertThat(plannedTheft(e)).contains("The cluster secret").doesNotContain("has left the cluster");
    }

    private String plannedTheft(TestAgent host) throws IOException {
        ClusterChange change = new ClusterChange.Remove(host.id(), true);
        return a.clusters().plan(change).changes().toString();
    }

    @Test
    void aTheftIsNamedAlsoIfItChangesNothingInTheCluster() throws IOException {
        a.driver.canRotate = false;
        awaitCompletion(a);

        a.change(new ClusterChange.Remove(e.id(), true));

        assertThat(operation(a).title()).isEqualTo(THEFT);
        assertThat(operation(a).since()).isAfter(stored(a).since());
        assertThat(operation(a).steps().toString()).contains("Disconnect e");
    }

    /** Starts a key rotation that never finishes. */
    private ClusterView rotating() throws IOException {
        b.driver.rotation = Optional.of("Never finishing");
        a.change(ROTATE);
        return a.view();
    }

    private ClusterProgress trackFromNow(Set<HostId> stolen) {
        return new ClusterProgress(Clock.systemUTC(), a.view().cluster().orElseThrow(), stolen, Instant.now());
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
