package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.group.Group;
import org.bowline.api.group.Slice;
import org.bowline.api.operation.Operation;
import org.junit.jupiter.api.Test;

/** Tests that a change completes even if the host that it depends on is lost. */
class LostHostTest extends FiveHosts {
    private static final Duration LONG = Group.LEADER_LOST_TIMEOUT.plusSeconds(1);

    /** Stops the first node before it has started, while all other hosts stay reachable. */
    private void loseTheFirstNode() throws IOException {
        a.driver.slow = true;
        a.create(fleet.roles("a b c", "d"));
        soon(() -> assertThat(b.group.view().voters()).hasSize(3));
        soon(() -> assertThat(a.clusters().role()).as("a has started its role").isPresent());
        a.stop();
        fleet.skipUntil(LONG, () -> b.driver.running.isPresent() || c.driver.running.isPresent());
        soon(() -> assertThat(d.driver.running).isPresent());
        soon(() -> assertThat(b.driver.running).isPresent());
        soon(() -> assertThat(c.driver.running).isPresent());
    }

    @Test
    void anotherNodeBootstrapsTheClusterIfTheFirstIsLost() throws IOException {
        loseTheFirstNode();

        b.change(new ClusterChange.Replace(a.id(), e.id()));

        fleet.awaitRunning("b c e", "d");
        assertThat(a.clusters().operations()).hasSize(1);
    }

    @Test
    void theStepsAfterATheftRemainExceptThoseAboutTheKeysOfTheLostCluster() throws IOException {
        a.driver.slow = true;
        a.create(fleet.roles("a b c", ""));
        soon(() -> assertThat(b.group.view().voters()).hasSize(3));
        a.change(new ClusterChange.Remove(e.id(), true));
        assertThat(stepsAfterTheft(a)).contains("Disconnect e", "After the key rotation");

        a.stop();
        fleet.skipUntil(LONG, () -> b.driver.running.isPresent() || c.driver.running.isPresent());

        soon(() -> assertThat(b.driver.running).isPresent());
        assertThat(stepsAfterTheft(b))
                .contains("Disconnect e", "the site's users")
                .doesNotContain("After the key rotation", "delete the cluster", "the cluster's keys");
    }

    private static String stepsAfterTheft(TestAgent agent) {
        return agent.view().cluster().orElseThrow().afterTheft().toString();
    }

    @Test
    void theOperationKeepsItsIdOnAllHostsWhenAnotherNodeBootstraps() throws IOException {
        a.driver.slow = true;
        a.create(fleet.roles("a b c", "d"));
        soon(() -> assertThat(b.group.view().voters()).hasSize(3));
        String id = a.clusters().operations().get(0).id();

        a.stop();
        fleet.skipUntil(LONG, () -> b.driver.running.isPresent() || c.driver.running.isPresent());
        a.driver.slow = false;
        a.start();
        fleet.awaitRunning("a b c", "d");

        assertThat(b.driver.running.orElseThrow().cluster()).isNotEqualTo(id);
        for (TestAgent agent : List.of(a, b)) {
            assertThat(agent.clusters().operations()).extracting(Operation::id).containsExactly(id);
            assertThat(agent.view().cluster().orElseThrow().id()).isEqualTo(id);
        }
    }

    @Test
    void theLostFirstNodeJoinsWhenItReconnects() throws IOException {
        loseTheFirstNode();
        a.driver.slow = false;

        a.start();

        fleet.awaitRunning("a b c", "d");
        assertThat(a.driver.calls).containsExactly("erased");
        assertThat(a.driver.running.orElseThrow().first()).isFalse();
        assertThat(a.driver.running.orElseThrow().secret())
                .isEqualTo(b.driver.running.orElseThrow().secret());
    }

    @Test
    void theLostFirstNodeBecomesReadyIfItReconnectsAfterItsRemoval() throws IOException {
        loseTheFirstNode();
        b.change(new ClusterChange.Remove(a.id()));
        fleet.awaitRunning("b c", "d");

        a.start();

        soon(() -> assertThat(a.driver.calls).containsExactly("erased"));
        soon(() -> assertThat(b.view().hosts()).allMatch(host -> host.unfit().isEmpty()));
        soon(() -> assertThat(base.resolve("a/cluster")).isEmptyDirectory());
    }

    @Test
    void aRestoredNodeRunsNothingUntilItIsAdmittedAgain() throws IOException {
        a.create(fleet.roles("a b c", ""));
        fleet.awaitRunning("a b c", "");
        a.stop();
        a.driver.running = Optional.empty();
        Files.move(base.resolve("a/cluster/role"), base.resolve("a/cluster/restored"));

        a.start();

        soon(() -> assertThat(a.clusters().role())
                .map(RoleState::fix)
                .hasValue("Remove this host from the cluster, then add it again."));
        assertThat(a.driver.running).isEmpty();
        b.change(new ClusterChange.Remove(a.id()));
        fleet.awaitRunning("b c", "");
        soon(() -> assertThat(b.view().hosts()).allMatch(host -> host.unfit().isEmpty()));
        b.change(new ClusterChange.Add(fleet.roles("a", "")));
        fleet.awaitRunning("a b c", "");
        assertThat(a.driver.running.orElseThrow().first()).isFalse();
    }

    /** Once started, the first node may hold data, which only an operator can decide to discard. */
    @Test
    void aClusterIsNotBootstrappedAgainOnceItsFirstNodeHasStarted() throws IOException {
        b.driver.broken = true;
        a.create(fleet.roles("a b c", ""));
        soon(() -> assertThat(b.clusters().role()).map(RoleState::reason).hasValue("The workload is broken"));
        String id = b.snapshot().cluster().orElseThrow().id();
        a.stop();

        // host b's join times out after 60 s; by then, the leader-lost timeout for host a has expired
        fleet.skipUntil(LONG, () -> reason(b).contains("must be running"));
        b.driver.broken = false;

        fleet.awaitRunning("a b c", "");
        assertThat(b.snapshot().cluster().orElseThrow().id()).isEqualTo(id);
    }

    private static String reason(TestAgent node) {
        return node.view().cluster().orElseThrow().nodes().stream()
                .filter(one -> one.host().equals(node.id()))
                .map(ClusterView.Node::reason)
                .findFirst()
                .orElseThrow();
    }

    /**
     * The node must not run its role, because its data would be erased if the others bootstrapped a new cluster in the
     * meantime.
     */
    @Test
    void theFirstNodeRunsNothingWhileItHasNoQuorum() throws IOException {
        a.driver.slow = true;
        a.create(fleet.roles("a b c", ""));
        soon(() -> assertThat(a.group.view().voters()).hasSize(3));

        a.group.loseLeader(Optional.of(Duration.ofSeconds(9)));
        soon(() -> assertThat(reason(a)).contains("other control-plane nodes"));
        a.driver.slow = false;
        a.driver.calls.clear();

        soon(() -> assertThat(a.driver.calls).contains("stopped")); // stopped again after the calls were cleared
        assertThat(a.driver.running).isEmpty();
        a.group.loseLeader(Optional.empty());
        fleet.awaitRunning("a b c", "");
        assertThat(a.driver.calls).doesNotContain("erased");
    }

    @Test
    void aDeletionCompletesWithoutTheHostThatRequestedIt() throws IOException {
        a.create(fleet.roles("a b c", "d"));
        fleet.awaitRunning("a b c", "d");
        c.stop();

        c.change(new ClusterChange.Delete());

        fleet.skipUntil(LONG, () -> b.view().cluster().isEmpty());
        assertThat(a.group.view().voters()).isEqualTo(Set.of(a.id()));
        soon(() -> assertThat(d.driver.calls).containsExactly("erased"));
        c.start();
        soon(() -> assertThat(a.view().hosts()).allMatch(host -> host.unfit().isEmpty()));
        assertThat(c.driver.calls).containsExactly("erased");
    }

    /** The node timed out while disconnected, so it may still be running its role. */
    @Test
    void aDeletionCleansUpANodeThatDisconnectedWhileStarting() throws IOException {
        d.driver.broken = true;
        a.create(fleet.roles("a", "d"));
        soon(() -> assertThat(d.clusters().role()).map(RoleState::reason).hasValue("The workload is broken"));
        d.stop();
        fleet.skipUntil(Duration.ofSeconds(61), () -> a.driver.calls.contains("expel d"));
        Slice<Cluster> clusters = a.group.slice(Cluster.SLICE, Cluster.class);
        soon(() -> assertThat(clusters.get(Cluster.KEY).orElseThrow().value().node(d.id()))
                .map(Cluster.Node::stage)
                .hasValue(Cluster.Stage.WAITING));

        a.change(new ClusterChange.Delete());

        soon(() -> assertThat(a.view().cluster()).isEmpty());
        Slice<PendingRoleRemoval> leaving = a.group.slice(PendingRoleRemoval.SLICE, PendingRoleRemoval.class);
        assertThat(leaving.get(d.id().value())).isPresent();
        d.start();
        soon(() -> assertThat(leaving.get(d.id().value())).isEmpty());
        assertThat(d.driver.calls).containsExactly("erased");
    }

    @Test
    void aDeletionIsCompletedByTheHostThatTookOver() throws IOException {
        a.create(fleet.roles("a", "d"));
        fleet.awaitRunning("a", "d");
        a.stop();
        a.change(new ClusterChange.Delete());
        d.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        d.group.takeOver(TestAgent.ADMIN);

        fleet.skipUntil(LONG, () -> d.view().cluster().isEmpty());

        soon(() -> assertThat(d.driver.calls).containsExactly("erased"));
    }
}
