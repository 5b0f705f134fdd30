package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.api.cluster.RoleState.State.STARTING;
import static org.bowline.cluster.Fleet.refused;
import static org.bowline.cluster.Fleet.soon;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Slice;
import org.bowline.api.group.Takeover;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.plan.Plan;
import org.bowline.cluster.plan.ClusterChangeChecks;
import org.junit.jupiter.api.Test;

class ClusterTest extends FiveHosts {
    private void cluster() throws IOException {
        a.create(fleet.roles("a b c", "d"));
        fleet.awaitRunning("a b c", "d");
    }

    @Test
    void nodesJoinInTurnAndShareASecretThatOtherHostsNeverSee() throws IOException {
        cluster();

        assertThat(a.driver.calls).containsExactlyInAnyOrder("admit b", "admit c", "admit d");
        assertThat(a.driver.running.orElseThrow().first()).isTrue();
        assertThat(b.driver.running.orElseThrow().first()).isFalse();
        String secret = a.driver.running.orElseThrow().secret();
        assertThat(secret).hasSize(64);
        assertThat(d.driver.running.orElseThrow().secret()).isEqualTo(secret);
        assertThat(e.driver.running).isEmpty();
        assertThat(base.resolve("e/cluster")).isEmptyDirectory();
        assertThat(e.view().hosts()).extracting(ClusterView.Candidate::name).containsExactly("e");
    }

    @Test
    void aSingleHostCanFormACluster() throws IOException {
        a.create(fleet.roles("a", ""));

        fleet.awaitRunning("a", "");
    }

    @Test
    void unmetRequirementsAreListedAndNothingChanges() throws IOException {
        long before = a.group.view().revision();
        a.content.put(c.id(), new HostRow.Cell("syncing", 10, "10 % of x", ""));

        Plan plan = a.clusters()
                .plan(new ClusterChange.Create(
                        "Edge!", FakeDriver.NAME, Optional.empty(), fleet.roles("a c", ""), Map.of()));

        assertThat(plan.missing())
                .extracting(missing -> missing.reason().refusal())
                .containsExactlyInAnyOrder(
                        Refusal.CLUSTER_NAME_INVALID, Refusal.CONTROL_PLANE_EVEN, Refusal.HOST_NOT_SYNCED);
        refused(Refusal.CONTROL_PLANE_EVEN, () -> a.create(fleet.roles("a b", "")));
        refused(Refusal.CONTROL_PLANE_WITHOUT_LEADER, () -> a.create(fleet.roles("b", "a")));
        refused(Refusal.USE_THE_LEADER, () -> b.create(fleet.roles("b", "")));
        e.stop();
        refused(Refusal.PEER_UNREACHABLE, () -> a.create(fleet.roles("a", "e")));
        assertThat(a.group.view().revision()).isEqualTo(before);
        assertThat(a.audit.events())
                .extracting(event -> event.cause())
                .contains("control-plane-even", "peer-unreachable");
    }

    @Test
    void thePlanExplainsWhyAHostIsNotSyncedEvenIfItReportsNoReason() throws IOException {
        assertThat(notSyncedDetail(new HostRow.Cell("syncing", 40, "", ""))).isEqualTo("c is still syncing (40 %)");
        assertThat(notSyncedDetail(new HostRow.Cell("not-synced", 0, "", ""))).isEqualTo("c is not synced");
        assertThat(notSyncedDetail(new HostRow.Cell("not-synced", 7, "disk full", "")))
                .isEqualTo("c is not synced: disk full");
    }

    private String notSyncedDetail(HostRow.Cell content) throws IOException {
        a.content.put(c.id(), content);
        return refused(Refusal.HOST_NOT_SYNCED, () -> a.create(fleet.roles("a", "c")))
                .detail();
    }

    @Test
    void anyControlPlaneNodeCanScaleAndTheFirstNodeCanLeave() throws IOException {
        cluster();
        refused(Refusal.USE_THE_LEADER, () -> d.change(new ClusterChange.Delete()));
        refused(Refusal.CLUSTER_EXISTS, () -> b.create(fleet.roles("b", "")));
        refused(Refusal.IN_USE, () -> b.change(new ClusterChange.Add(Map.of(d.id(), NodeRole.WORKER))));

        b.change(new ClusterChange.Replace(a.id(), e.id()));

        fleet.awaitRunning("b c e", "d");
        soon(() -> assertThat(a.driver.calls).endsWith("erased"));
        soon(() -> assertThat(b.view().hosts()).allMatch(host -> host.unfit().isEmpty()));
        assertThat(b.driver.calls).contains("expel a");
        c.change(new ClusterChange.Remove(b.id()));
        fleet.awaitRunning("c e", "d");
        assertThat(c.view().cluster().orElseThrow().warning()).contains("2 control-plane nodes");
        e.change(new ClusterChange.Remove(c.id()));
        fleet.awaitRunning("e", "d");
        refused(Refusal.CONTROL_PLANE_LAST, () -> e.change(new ClusterChange.Remove(e.id())));
    }

    @Test
    void aFailureToStopIsLoggedOnceAndRetried() throws IOException {
        a.create(fleet.roles("a", ""));
        fleet.awaitRunning("a", "");
        a.driver.stuck = true;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            a.change(new ClusterChange.Delete());
            soon(() -> assertThat(a.driver.calls).hasSizeGreaterThan(2));
        } finally {
            System.setErr(before);
        }

        assertThat(log.toString(StandardCharsets.UTF_8)).containsOnlyOnce("IOException: its data");
        a.driver.stuck = false;
        soon(() -> assertThat(a.driver.calls).endsWith("erased"));
    }

    @Test
    void aDeadNodeIsRemovedImmediatelyAndCleansUpWhenItReconnects() throws IOException {
        cluster();
        c.stop();

        b.change(new ClusterChange.Remove(c.id()));

        soon(() -> assertThat(b.view().cluster().orElseThrow().nodes()).hasSize(3));
        assertThat(c.driver.running).isPresent();
        c.start();
        soon(() -> assertThat(c.driver.calls).containsExactly("erased"));
    }

    @Test
    void deleteLeavesOneLeaderAndDoesNotWaitForUnreachableHosts() throws IOException {
        cluster();
        d.stop();

        c.change(new ClusterChange.Delete());

        soon(() -> assertThat(a.view().cluster()).isEmpty());
        assertThat(c.group.view().voters()).isEqualTo(Set.of(c.id()));
        soon(() -> assertThat(c.view().hosts())
                .filteredOn(host -> host.unfit().isPresent())
                .extracting(ClusterView.Candidate::name)
                .containsExactly("d"));
        assertThat(a.driver.calls).endsWith("erased");
        d.start();
        soon(() -> assertThat(c.view().hosts()).allMatch(host -> host.unfit().isEmpty()));
        assertThat(d.driver.calls).containsExactly("erased");
    }

    @Test
    void controlPlaneNodesThatMissedADeletionCleanUpWhenTheyReconnect() throws IOException {
        cluster();
        a.stop();
        c.stop();
        b.change(new ClusterChange.Delete());
        soon(() -> assertThat(b.view().cluster()).isEmpty());

        a.start();
        c.start();

        soon(() -> assertThat(b.view().hosts()).allMatch(host -> host.unfit().isEmpty()));
        assertThat(a.driver.running).isEmpty();
        assertThat(c.driver.running).isEmpty();
    }

    @Test
    void aNodeThatFailsToStartDoesNotBlockTheOthers() throws IOException {
        b.driver.broken = true;
        a.create(fleet.roles("a b c", "d"));
        soon(() -> assertThat(state(a, "b")).isEqualTo(ClusterView.NodeState.FAILED));

        fleet.skipUntil(Duration.ofSeconds(61), () -> a.driver.calls.contains("expel b"));

        soon(() -> assertThat(state(a, "c")).isEqualTo(ClusterView.NodeState.RUNNING));
        b.driver.broken = false;
        fleet.skip(Duration.ofSeconds(11));
        fleet.awaitRunning("a b c", "d");
    }

    @Test
    void onlyOneOfTwoConcurrentCreationsSucceeds() throws IOException {
        a.duringNextPlan(() -> a.create(fleet.roles("a", "d")));

        refused(Refusal.CLUSTER_EXISTS, () -> a.create(fleet.roles("a b c", "")));

        fleet.awaitRunning("a", "d");
        assertThat(base.resolve("a/cluster")).isDirectoryContaining("glob:**secret*");
    }

    @Test
    void creationFailsIfTheProviderIsRemovedConcurrently() throws IOException {
        Digest content = new Digest("sha256:" + "ab".repeat(32));
        Slice<String> contents = a.group.slice("content", String.class);
        a.group.commit(Commit.of(TestAgent.ADMIN, contents.put(content.value(), "a provider")));
        a.duringNextPlan(() -> a.group.commit(Commit.of(TestAgent.ADMIN, contents.remove(content.value()))));

        refused(
                Refusal.CONTENT_UNKNOWN,
                () -> a.change(new ClusterChange.Create(
                        "edge", FakeDriver.NAME, Optional.of(content), fleet.roles("a", ""), Map.of())));
        assertThat(a.view().cluster()).isEmpty();
    }

    @Test
    void aChangeIsRetriedAfterAConflictingUpdate() throws IOException {
        cluster();
        b.duringNextPlan(() -> a.change(new ClusterChange.Add(Map.of(e.id(), NodeRole.WORKER))));

        b.change(new ClusterChange.Remove(d.id()));

        fleet.awaitRunning("a b c", "e");
    }

    @Test
    void aClusterCanBeDeletedWhileAHostIsJoining() throws IOException {
        cluster();
        e.driver.broken = true;
        b.change(new ClusterChange.Add(Map.of(e.id(), NodeRole.WORKER)));
        soon(() -> assertThat(e.clusters().role()).map(RoleState::reason).hasValue("The workload is broken"));

        c.change(new ClusterChange.Delete());

        soon(() -> assertThat(a.view().cluster()).isEmpty());
        soon(() -> assertThat(a.view().hosts()).allMatch(host -> host.unfit().isEmpty()));
        assertThat(e.driver.calls).endsWith("erased");
        assertThat(a.group.view().voters()).isEqualTo(Set.of(c.id()));
    }

    @Test
    void theLastRunningNodeStaysUntilItsReplacementIsRunning() throws IOException {
        a.create(fleet.roles("a", ""));
        fleet.awaitRunning("a", "");
        b.driver.broken = true;
        a.change(new ClusterChange.Replace(a.id(), b.id()));
        soon(() -> assertThat(state(a, "b")).isEqualTo(ClusterView.NodeState.FAILED));

        fleet.skipUntil(Duration.ofSeconds(61), () -> a.driver.calls.contains("expel b"));
        b.driver.broken = false;
        fleet.skip(Duration.ofSeconds(11));

        fleet.awaitRunning("b", ""); // only host a could admit host b
        soon(() -> assertThat(a.driver.calls).endsWith("erased"));
    }

    @Test
    void theJoinTimeoutAppliesToFailedNodesButNotToStartingOnes() throws IOException {
        b.driver.slow = true;
        d.driver.broken = true;
        a.create(fleet.roles("a b c", "d"));
        soon(() -> assertThat(state(a, "b")).isEqualTo(ClusterView.NodeState.JOINING));
        soon(() -> assertThat(state(a, "d")).isEqualTo(ClusterView.NodeState.FAILED));
        soon(() -> assertThat(b.clusters().role()).map(RoleState::state).hasValue(STARTING));

        fleet.skipUntil(Duration.ofSeconds(61), () -> a.driver.calls.contains("expel d"));

        assertThat(a.driver.calls).doesNotContain("expel b");
        b.driver.slow = false;
        d.driver.broken = false;
        fleet.skip(Duration.ofSeconds(11));
        fleet.awaitRunning("a b c", "d");
    }

    @Test
    void aWorkerCanDeleteTheClusterAfterATakeover() throws IOException {
        a.create(fleet.roles("a", "d"));
        fleet.awaitRunning("a", "d");
        a.stop();
        d.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        d.group.takeOver(TestAgent.ADMIN);
        refused(Refusal.CONTROL_PLANE_LOST, () -> d.change(new ClusterChange.Remove(a.id())));

        d.change(new ClusterChange.Delete());

        soon(() -> assertThat(d.view().cluster()).isEmpty());
        soon(() -> assertThat(d.driver.calls).containsExactly("erased"));
    }

    @Test
    void theNewLeaderFinishesADeletionThatTheFormerLeaderStarted() throws IOException {
        a.create(fleet.roles("a", "d"));
        fleet.awaitRunning("a", "d");
        a.stop();
        a.change(new ClusterChange.Delete());
        d.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        Takeover takeover = d.group.takeOver(TestAgent.ADMIN);
        a.start();
        a.group.onTakeover(takeover, d.id());
        a.group.yieldTo(takeover);

        d.change(new ClusterChange.Delete());

        soon(() -> assertThat(d.view().cluster()).isEmpty());
        soon(() -> assertThat(a.driver.calls).contains("erased"));
    }

    @Test
    void aNodeWithoutAQuorumRefusesChangesAndReportsWhenItWasLost() throws IOException {
        cluster();
        b.group.loseLeader(Optional.of(Duration.ofSeconds(42)));

        assertThat(b.view().cannotDelete().orElseThrow().detail()).contains("a and c have been unreachable since ");
        refused(Refusal.MAJORITY_LOST, () -> b.change(new ClusterChange.Delete()));
        refused(Refusal.MAJORITY_LOST, () -> b.change(new ClusterChange.Remove(d.id())));
    }

    @Test
    void aChangeIsRefusedIfNoRunningNodeCanCarryItOut() throws IOException {
        a.driver.slow = true;
        a.create(fleet.roles("a b c", ""));
        soon(() -> assertThat(state(b, "a")).isEqualTo(ClusterView.NodeState.JOINING));
        ClusterChange replace = new ClusterChange.Replace(a.id(), e.id());
        refused(ClusterChangeChecks.OTHERS_JOINING, () -> a.change(replace));
        b.driver.broken = true;
        c.driver.broken = true;
        a.driver.slow = false;
        soon(() -> assertThat(state(b, "a")).isEqualTo(ClusterView.NodeState.RUNNING));
        soon(() -> assertThat(state(b, "b")).isEqualTo(ClusterView.NodeState.FAILED));
        a.stop();

        refused(Refusal.CONTROL_PLANE_LOST, () -> b.change(replace));

        b.change(new ClusterChange.Delete());
        soon(() -> assertThat(b.view().cluster()).isEmpty());
    }

    @Test
    void theNodeThatTookOverCanRemoveTheLostNodes() throws IOException {
        cluster();
        a.stop();
        b.stop();
        c.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        c.group.takeOver(TestAgent.ADMIN);

        c.change(new ClusterChange.Remove(a.id()));
        c.change(new ClusterChange.Remove(b.id()));

        soon(() -> assertThat(c.view().cluster().orElseThrow().nodes()).hasSize(2));
        refused(Refusal.CONTROL_PLANE_LAST, () -> c.change(new ClusterChange.Remove(c.id())));
    }

    @Test
    void aClusterUnknownToTheNewLeaderIsStoppedButNotErased() throws IOException {
        b.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        Takeover takeover = b.group.takeOver(TestAgent.ADMIN);
        a.create(fleet.roles("a", ""));
        soon(() -> assertThat(a.driver.running).isPresent());

        a.group.onTakeover(takeover, b.id());
        a.group.yieldTo(takeover);

        soon(() -> assertThat(a.driver.calls).containsExactly("stopped"));
        soon(() -> assertThat(a.view().hosts()).allMatch(host -> host.unfit().isEmpty()));
    }

    private static ClusterView.NodeState state(TestAgent seenBy, String name) {
        return seenBy.view().cluster().orElseThrow().nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow()
                .state();
    }
}
