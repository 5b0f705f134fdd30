package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.cluster.Fleet.refused;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.cluster.RoleState.State;
import org.bowline.cluster.plan.ClusterChangeChecks;
import org.junit.jupiter.api.Test;

/** Tests that nodes join and leave one at a time, and that a stuck node does not block the others. */
class NodeTurnsTest extends FiveHosts {
    @Test
    void aNodeThatCannotBeExpelledDoesNotBlockOthers() throws IOException {
        a.create(fleet.roles("a", "d e"));
        fleet.awaitRunning("a", "d e");
        a.driver.cannotExpel = Set.of("d");

        a.change(new ClusterChange.Remove(d.id()));
        a.change(new ClusterChange.Remove(e.id()));

        soon(() -> assertThat(e.driver.calls).containsExactly("erased"));
        assertThat(d.driver.running).isPresent();
        a.driver.cannotExpel = Set.of();
        fleet.skip(Duration.ofSeconds(11));
        fleet.awaitRunning("a", "");
    }

    /** Each node's retry becomes due before the other node's attempt has failed. */
    @Test
    void twoNodesWithSlowFailingExpulsionsDoNotBlockOthers() throws IOException {
        a.create(fleet.roles("a", "b d e"));
        fleet.awaitRunning("a", "b d e");
        a.driver.onFailedExpel = () -> fleet.skip(Duration.ofSeconds(11));
        a.driver.cannotExpel = Set.of("b", "d");
        a.change(new ClusterChange.Remove(b.id()));
        a.change(new ClusterChange.Remove(d.id()));
        soon(() -> assertThat(reasons()).contains("cannot expel b"));
        soon(() -> assertThat(reasons()).contains("cannot expel d"));

        a.change(new ClusterChange.Remove(e.id()));
        a.change(new ClusterChange.Add(fleet.roles("", "c")));

        soon(() -> assertThat(e.driver.calls).containsExactly("erased"));
        soon(() -> assertThat(c.driver.running).isPresent());
    }

    private List<String> reasons() {
        return a.view().cluster().orElseThrow().nodes().stream()
                .map(ClusterView.Node::reason)
                .toList();
    }

    /** If the node were removed, its data would be erased when it reconnected. */
    @Test
    void theOnlyJoinedNodeIsNotRemovedWhileItIsUnreachable() throws IOException {
        a.create(fleet.roles("a", ""));
        fleet.awaitRunning("a", "");
        b.driver.broken = true;
        a.change(new ClusterChange.Replace(a.id(), b.id()));
        soon(() -> assertThat(b.clusters().role()).map(RoleState::state).hasValue(State.FAILED));

        a.stop();

        fleet.skipUntil(
                Duration.ofSeconds(61),
                () -> b.view().cluster().orElseThrow().nodes().stream()
                        .anyMatch(node -> node.reason().contains("must be running")));

        assertThat(b.view().cluster().orElseThrow().nodes())
                .extracting(ClusterView.Node::name)
                .containsExactlyInAnyOrder("a", "b");
        a.start();
        b.driver.broken = false;
        fleet.skip(Duration.ofSeconds(11));
        fleet.awaitRunning("b", "");
    }

    @Test
    void aReplacedNodeStaysUntilItsUnreachableReplacementTimesOut() throws IOException {
        a.create(fleet.roles("a b c", ""));
        fleet.awaitRunning("a b c", "");
        e.driver.broken = true;
        b.change(new ClusterChange.Replace(a.id(), e.id()));
        soon(() -> assertThat(e.clusters().role()).map(RoleState::state).hasValue(State.FAILED));

        e.stop();

        fleet.skipUntil(Duration.ofSeconds(61), () -> b.driver.calls.contains("expel e"));
        soon(() -> assertThat(b.driver.calls).containsSubsequence("expel e", "expel a"));
    }

    @Test
    void workersCanLeaveEvenIfNoControlPlaneNodeIsRunning() throws IOException {
        a.create(fleet.roles("a", "d e"));
        fleet.awaitRunning("a", "d e");
        a.driver.broken = true;
        soon(() -> assertThat(a.clusters().role()).map(RoleState::state).hasValue(State.FAILED));
        e.stop();

        a.change(new ClusterChange.Remove(d.id()));
        a.change(new ClusterChange.Remove(e.id()));

        soon(() -> assertThat(a.view().cluster().orElseThrow().nodes()).hasSize(1));
        assertThat(a.driver.calls).contains("expel d", "expel e");
        soon(() -> assertThat(d.driver.calls).containsExactly("erased"));
    }

    @Test
    void thereIsNoFaultToleranceWarningIfNoControlPlaneNodeWouldRemain() throws IOException {
        a.create(fleet.roles("a", ""));

        assertThat(a.clusters().plan(new ClusterChange.Remove(a.id())).warnings())
                .isEmpty();
    }

    @Test
    void aWaitingNodeCanBeRemovedWhileTheFirstNodeIsStarting() throws IOException {
        a.driver.slow = true;
        a.create(fleet.roles("a b c", ""));
        soon(() -> assertThat(a.group.view().voters()).hasSize(3));

        a.change(new ClusterChange.Remove(c.id()));

        refused(ClusterChangeChecks.OTHERS_JOINING, () -> a.change(new ClusterChange.Remove(a.id())));
        a.driver.slow = false;
        fleet.awaitRunning("a b", "");
    }

    @Test
    void aNodeThatCanNeitherStartNorBeExpelledDoesNotBlockOthers() throws IOException {
        a.create(fleet.roles("a", "d"));
        fleet.awaitRunning("a", "d");
        b.driver.broken = true;
        a.driver.cannotExpel = Set.of("b");
        a.change(new ClusterChange.Add(fleet.roles("", "b")));

        fleet.skipUntil(
                Duration.ofSeconds(61),
                () -> b.view().cluster().orElseThrow().nodes().stream()
                        .anyMatch(node -> node.reason().contains("cannot expel b")));
        a.change(new ClusterChange.Remove(d.id()));

        soon(() -> assertThat(d.driver.calls).containsExactly("erased"));
    }

    @Test
    void aHostWithoutTheDriverDoesNotBlockOthers() throws IOException {
        b.clusters().drivers = List.of();
        a.create(fleet.roles("a b c", ""));
        soon(() -> assertThat(b.clusters().role()).map(RoleState::state).hasValue(State.STARTING));

        fleet.skip(Duration.ofSeconds(31));
        soon(() -> assertThat(b.clusters().role()).map(RoleState::state).hasValue(State.FAILED));
        fleet.skipUntil(Duration.ofSeconds(61), () -> a.driver.calls.contains("expel b"));

        soon(() -> assertThat(c.driver.running).isPresent());
    }
}
