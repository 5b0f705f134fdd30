package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.cluster.Fleet.refused;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.cluster.host.RoleReport;
import org.bowline.cluster.plan.ClusterChangeChecks;
import org.bowline.testkit.MemoryPresence;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the addition of the control-plane node b, whose role starts before it can act as a voter. */
class NewVoterTest extends FiveHosts {
    @BeforeEach
    void addNode() throws IOException {
        a.create(fleet.roles("a", "d"));
        fleet.awaitRunning("a", "d");
        fleet.freezeClock();
        b.group.catchingUp = true;
        a.change(new ClusterChange.Add(fleet.roles("b", "")));
        soon(() -> assertThat(node(b).reason()).contains("voter"));
    }

    @Test
    void theChangeEndsOnlyOnceTheNodeAcceptsChanges() {
        assertThat(node(b).state()).isEqualTo(NodeState.JOINING);
        assertThat(a.view().settled()).isFalse();
        assertThat(a.clusters().operations().get(0).finished()).isFalse();

        b.group.catchingUp = false;

        fleet.awaitRunning("a b", "d");
        assertThat(a.view().cluster().orElseThrow().degraded()).isEmpty();
    }

    @Test
    void aNodeThatCannotBecomeAVoterDoesNotAllowTheLastOneToLeave() {
        fleet.skipUntil(Duration.ofMinutes(1), () -> node(b).state() != NodeState.JOINING);

        refused(ClusterChangeChecks.OTHERS_JOINING, () -> a.change(new ClusterChange.Remove(a.id())));
        assertThat(a.view().settled()).isFalse();
    }

    @Test
    void withIndependentNodesTheLastVoterIsReplacedOnlyOnceItsSuccessorAcceptsChanges() throws IOException {
        Stream.of(a, b, c, d).forEach(agent -> agent.driver.inOrder = false);
        c.group.catchingUp = true;
        a.driver.cannotExpel = Set.of("d");
        a.change(new ClusterChange.Remove(d.id()));

        a.change(new ClusterChange.Replace(a.id(), c.id()));
        soon(() -> assertThat(c.driver.running).isPresent());
        a.driver.cannotExpel = Set.of(); // if a could leave, it would do so before d
        fleet.skipUntil(Duration.ofSeconds(2), () -> d.driver.calls.contains("erased"));

        assertThat(a.snapshot().node(a.id())).isPresent();

        b.group.catchingUp = false;
        c.group.catchingUp = false;

        fleet.awaitRunning("b c", "");
    }

    @Test
    void theLastWorkingNodeCanCancelItsReplacementAndRemoveTheSuccessor() throws IOException {
        a.change(new ClusterChange.Remove(b.id()));
        fleet.awaitRunning("a", "d");
        c.group.catchingUp = true;
        a.change(new ClusterChange.Replace(a.id(), c.id()));
        soon(() -> assertThat(a.group.view().voters()).contains(c.id()));

        assertThat(refused(Refusal.CONTROL_PLANE_LAST, () -> a.change(new ClusterChange.Remove(c.id()))))
                .hasMessageContaining("cancel");
        a.clusters().cancel(a.clusters().operations().get(0).id(), TestAgent.ADMIN);
        a.change(new ClusterChange.Remove(c.id()));

        fleet.awaitRunning("a", "d");
        assertThat(a.driver.calls).doesNotContain("erased");
    }

    @Test
    void aNodeThatHasLostItsVoteDoesNotCountForTheQuorumAfterARemoval() throws IOException {
        b.group.catchingUp = false;
        a.change(new ClusterChange.Add(fleet.roles("c", "")));
        fleet.awaitRunning("a b c", "d");

        b.group.loseLeader(Optional.of(Duration.ofMinutes(1)));

        soon(() -> assertThat(node(c).cannotRemove()).isPresent());
        refused(Refusal.CONTROL_PLANE_LOST, () -> a.change(new ClusterChange.Remove(c.id())));
        a.change(new ClusterChange.Remove(b.id()));
    }

    @Test
    void aNodeThatHasNotReportedSinceItsRestartDoesNotCountForTheQuorumAfterARemoval() throws IOException {
        b.group.catchingUp = false;
        a.change(new ClusterChange.Add(fleet.roles("c", "")));
        fleet.awaitRunning("a b c", "d");

        b.stop();
        b.group.simulateMissingState(OptionalLong.of(0));
        new MemoryPresence(fleet.board, b.id(), "next boot").publish(RoleReport.KEY, new byte[0]);
        b.start();

        refused(Refusal.CONTROL_PLANE_LOST, () -> a.change(new ClusterChange.Remove(c.id())));
    }

    @Test
    void theLastWorkingNodeCanDeleteAClusterThatIsStillForming() throws IOException {
        a.change(new ClusterChange.Delete());
        soon(() ->
                assertThat(a.view().cluster().isEmpty() && a.view().settled()).isTrue());
        d.driver.broken = true;
        a.create(fleet.roles("a", "d"));
        soon(() -> assertThat(node(d).state()).isEqualTo(NodeState.FAILED));
        a.change(new ClusterChange.Replace(a.id(), b.id()));
        soon(() -> assertThat(a.group.view().voters()).contains(b.id()));

        a.change(new ClusterChange.Delete());

        soon(() -> assertThat(a.view().cluster()).isEmpty());
    }

    private ClusterView.Node node(TestAgent agent) {
        return a.view().cluster().orElseThrow().nodes().stream()
                .filter(node -> node.host().equals(agent.id()))
                .findFirst()
                .orElseThrow();
    }
}
