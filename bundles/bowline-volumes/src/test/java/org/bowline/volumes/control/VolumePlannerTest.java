package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.TestCluster.C;
import static org.bowline.volumes.TestCluster.D;
import static org.bowline.volumes.TestCluster.NOW;
import static org.bowline.volumes.control.Fixtures.assertRefused;
import static org.bowline.volumes.state.Snapshot.Trigger.RELEASED;
import static org.bowline.volumes.state.Snapshot.Trigger.SCHEDULED;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.control.VolumeIndex.Fault;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.control.VolumePlanner.Decision;
import org.bowline.volumes.control.VolumePlanner.Transfer;
import org.bowline.volumes.node.NodeTasks.Space;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.tree.TestTree;
import org.junit.jupiter.api.Test;

class VolumePlannerTest {
    private final TestCluster cluster = new TestCluster();
    private final List<Pod> pods = new ArrayList<>();

    private final List<HasMetadata> nodes = new ArrayList<>();
    private final Map<HostId, Space> free = new HashMap<>();
    private String master = TestTree.MASTER.id();

    private Decision plan(Replacement request, Instant now) throws RefusedException {
        NodeChoice choice = new NodeChoice(
                cluster.view(),
                new Scheduling(ClusterState.of(nodes)),
                master,
                host -> free.getOrDefault(host, new Space(9999, 9999, true)));
        return VolumePlanner.plan(request, cluster.view(), new ClaimUsers(pods, List.of()), choice, now);
    }

    private Decision restore(String target, String snapshot, String node) throws RefusedException {
        return plan(Replacement.of(Job.Type.RESTORE, target, snapshot, node), NOW);
    }

    private Decision move(String node) throws RefusedException {
        return plan(Replacement.of(Job.Type.MOVE, "shop/data", "", node), NOW);
    }

    private void setFault(Fault fault) {
        cluster.volumes.set(0, new Volume(cluster.data, Use.BOUND, Instant.EPOCH, 100L, 0, fault));
    }

    private void cordonAllExcept(String letters) {
        nodes.clear();
        for (String letter : List.of("a", "b", "c", "d")) {
            nodes.add(SchedulingTest.node("node-edge-" + letter)
                    .editSpec()
                    .withUnschedulable(!letters.contains(letter))
                    .endSpec()
                    .build());
        }
    }

    @Test
    void onlyALostVolumeIsRestoredWithoutNamingASnapshot() throws Exception {
        cluster.add(SCHEDULED, 1, A, B);
        for (Fault fault : List.of(Fault.NONE, Fault.MISBOUND, Fault.SUPERSEDED)) {
            setFault(fault);
            assertRefused(SnapshotRefusals.NAME_REQUIRED, () -> restore("shop", "", "edge-b"));
        }

        setFault(Fault.MISSING);
        assertThat(restore("shop", "", "").transfers()).containsExactly(new Transfer(cluster.data, A, 1));
        assertRefused(SnapshotRefusals.NO_COPY, () -> move(""));
    }

    @Test
    void aCordonedNodeTakesOnlyALostVolumeAndOnlyByName() throws Exception {
        pods.add(Fixtures.pod("shop", "database", "data"));
        cluster.add(SCHEDULED, 1, A, B);
        cordonAllExcept("d");
        assertThat(move("").transfers()).extracting(Transfer::to).containsExactly(D);
        assertThat(restore("shop", "1m", "").transfers())
                .extracting(Transfer::to)
                .containsExactly(D);

        cordonAllExcept("");
        assertRefused(SnapshotRefusals.NO_NODE, () -> move(""));
        assertRefused(SnapshotRefusals.NO_NODE, () -> restore("shop", "1m", "edge-a"));
        cluster.lost.add(A);
        assertRefused(SnapshotRefusals.NO_NODE, () -> restore("shop", "", ""));
        assertThat(restore("shop", "", "edge-b").plan().warnings()).asString().contains("edge-b is cordoned");
    }

    @Test
    void anObstacleThatKubernetesMayRemoveDoesNotBlockTheRestoreOfALostVolume() throws Exception {
        pods.add(Fixtures.pod("shop", "database", "data"));
        cluster.add(SCHEDULED, 1, A, B);
        nodes.add(SchedulingTest.node("node-edge-b")
                .editSpec()
                .addNewTaint("NoSchedule", "role", null, "gpu")
                .endSpec()
                .build());
        nodes.add(SchedulingTest.node("node-edge-c")
                .editSpec()
                .addNewTaint("NoSchedule", "node.kubernetes.io/unreachable", null, null)
                .endSpec()
                .editStatus()
                .withAllocatable(Map.of())
                .endStatus()
                .build());
        assertRefused(SnapshotRefusals.NO_NODE, () -> restore("shop", "1m", ""));

        cluster.lost.add(A);
        Decision decision = restore("shop", "", "");

        assertThat(decision.transfers()).extracting(Transfer::to).containsExactly(C);
        assertThat(decision.plan().warnings()).asString().contains("may fail");
    }

    @Test
    void aNewerRecoveredSnapshotIsSuggestedEvenIfAnotherIsNamed() throws Exception {
        cluster.add(SCHEDULED, 9, A);
        cluster.add(Snapshot.Trigger.RECOVERED, 5, B);

        assertThat(restore("shop", "9m", "").plan().warnings()).asString().contains("5m of shop/data is newer");
    }

    @Test
    void aMoveNeedsSpaceForAllOfItsVolumesAndTheirCopies() throws Exception {
        free.putAll(Map.of(B, new Space(199, 999, true), C, new Space(999, 99, false), D, new Space(199, 999, false)));
        assertThat(move("").transfers()).extracting(Transfer::to).containsExactly(D);

        cluster.addVolume("shop/unused", A, Use.UNUSED);
        assertRefused(SnapshotRefusals.NO_NODE, () -> plan(Replacement.of(Job.Type.MOVE, "shop", "", ""), NOW));
    }

    @Test
    void aReturnedHostsSnapshotLosesEverythingSinceItsVolumeWasReplaced() throws Exception {
        Source restored = new Source("shop/data", "restored", C);
        cluster.volumes.set(0, new Volume(cluster.data, Use.BOUND, NOW.minusSeconds(600), 1L, 0, Fault.NONE));
        cluster.volumes.add(new Volume(restored, Use.REPLACED, NOW.minusSeconds(1800), 1L, 0, Fault.NONE));
        cluster.add(cluster.addVolume("shop/data", B, Use.REPLACED), RELEASED, 1, B);

        assertThat(restore("shop", "1m", "").plan().warnings())
                .asString()
                .contains("11:30:00Z", "on edge-a is dropped");
    }

    @Test
    void theFirstCopyOfAMoveIsNeitherRestoredNorKept() {
        Snapshot precopy = cluster.add(Snapshot.Trigger.PRECOPY, 1, A, B);
        cluster.lost.add(A);

        assertRefused(SnapshotRefusals.NO_COPY, () -> restore("shop", "", ""));
        assertRefused(Refusal.NOT_FOUND, () -> restore("shop", "1m", ""));
        assertThat(new CopyPlacement(cluster.view(), Set.of()).place()).containsEntry(precopy, Set.of());
    }

    @Test
    void anErasedVolumeIsRestoredOnlyByName() throws Exception {
        cluster.add(SCHEDULED, 1, A);
        cluster.volumes.clear();

        assertRefused(Refusal.NOT_FOUND, () -> restore("shop", "", ""));
        assertThat(restore("shop", "1m", "").transfers()).containsExactly(new Transfer("shop/data", null, A, 1));
    }

    @Test
    void aResetIncludesThePodsOtherVolumeOnlyIfThatIsLost() throws Exception {
        Source log = cluster.addVolume("shop/log", A, Use.BOUND);
        pods.add(Fixtures.pod("shop", "database", "data", "log"));
        Replacement reset = Replacement.of(Job.Type.RESET, "shop/log", "", "");

        assertThat(plan(reset, NOW).transfers()).containsExactly(new Transfer(log, A, 0));
        Approval.ANY.check(plan(reset, NOW).plan());
        assertRefused(SnapshotRefusals.INVALID_CLAIM, () -> plan(Replacement.of(Job.Type.RESET, "shop", "", ""), NOW));
        cluster.lost.add(A);
        assertThat(plan(reset, NOW).transfers()).extracting(Transfer::to).containsExactly(B, B);
        Plan both = plan(reset, NOW).plan();
        assertThat(both.title()).isEqualTo("Reset shop/data and shop/log");
        assertRefused(Approval.CONSENT_REQUIRED, () -> Approval.ANY.check(both));
    }

    @Test
    void restoresOnlyTheLostVolumeFromItsNewestReachableCopy() throws Exception {
        cluster.add(cluster.addVolume("shop/healthy", B, Use.BOUND), SCHEDULED, 1, B);
        cluster.add(SCHEDULED, 31, A, B, D);
        Snapshot copied = cluster.add(SCHEDULED, 16, A, B, D);
        cluster.add(SCHEDULED, 1, A);
        cluster.lost.add(A);

        Decision decision = restore("shop", "", "");

        assertThat(decision.transfers()).containsExactly(new Transfer(cluster.data, D, copied.number()));
        assertThat(decision.plan().warnings()).singleElement().asString().contains("11:44:00Z", "16 min");
    }

    @Test
    void volumesThatSharePodsMoveTogether() throws Exception {
        Source log = cluster.addVolume("shop/log", A, Use.BOUND);
        Source spool = cluster.addVolume("shop/spool", A, Use.BOUND);
        cluster.addVolume("shop/unrelated", A, Use.BOUND);
        pods.add(Fixtures.pod("shop", "shipper", "log", "spool"));
        pods.add(Fixtures.pod("shop", "database", "data", "log"));

        assertThat(move("edge-c").transfers())
                .containsExactly(new Transfer(cluster.data, C, 0), new Transfer(log, C, 0), new Transfer(spool, C, 0));
    }

    @Test
    void theVolumesOfAPodAreRestoredOnceAndFromTheSameSnapshot() throws Exception {
        Source log = cluster.addVolume("shop/log", A, Use.BOUND);
        pods.add(Fixtures.pod("shop", "database", "data", "log"));
        cluster.add(SCHEDULED, 16, A);
        cluster.add(log, SCHEDULED, 16, A);
        setFault(Fault.MISSING);
        cluster.add(SCHEDULED, 1, A);

        assertThat(restore("shop", "", "").transfers())
                .containsExactly(new Transfer(cluster.data, A, 1), new Transfer(log, A, 2));
        assertThat(restore("shop", "1m", "").transfers()).containsExactly(new Transfer(cluster.data, A, 3));
        assertRefused(SnapshotRefusals.NO_NODE, () -> restore("shop", "1m", "edge-b"));
    }

    @Test
    void anEarlierVolumeIsRestoredOnlyByName() throws Exception {
        setFault(Fault.MISSING);
        cluster.add(cluster.addVolume("shop/data", B, Use.REPLACED), RELEASED, 1, B);

        assertRefused(SnapshotRefusals.NO_COPY, () -> restore("shop", "", ""));
        assertThat(restore("shop", "1m", "").transfers()).containsExactly(new Transfer(cluster.data, A, 1));
    }

    @Test
    void refusesUnknownOrUnreachableData() {
        cluster.add(SCHEDULED, 1, A);
        cluster.agentDown.add(A);

        assertRefused(Refusal.NOT_FOUND, () -> restore("shop/other", "", ""));
        assertRefused(Refusal.NOT_FOUND, () -> restore("shop", "2m", ""));
        assertRefused(SnapshotRefusals.NO_COPY, () -> restore("shop", "1m", ""));
        assertRefused(SnapshotRefusals.AGENT_DOWN, () -> move(""));
        cluster.lost.add(A);
        assertRefused(SnapshotRefusals.NO_COPY, () -> move(""));
    }

    @Test
    void refusesNodesThatCannotRunThePods() {
        cluster.leaving.add(B);
        cluster.agentDown.add(C);
        cluster.withoutWorkloads.add(D);

        for (String node : List.of("", "edge-a", "edge-b", "edge-c", "edge-d", "unknown")) {
            assertRefused(SnapshotRefusals.NO_NODE, () -> move(node));
        }
    }

    @Test
    void avoidsAFullNodeUnlessItIsNamed() throws Exception {
        cluster.add(SCHEDULED, 1, A, B);
        cluster.full.add(B);

        assertThat(move("").transfers()).extracting(Transfer::to).containsExactly(C);
        assertThat(move("node-edge-b").transfers()).extracting(Transfer::to).containsExactly(B);
    }

    @Test
    void aConfirmationSurvivesTimeAndReplacedPodsButNotTheReturnOfTheHost() throws Exception {
        cluster.add(SCHEDULED, 1, A, B);
        cluster.lost.add(A);
        Replacement request = Replacement.of(Job.Type.RESTORE, "shop", "1m", "edge-b");
        Approval approval = Approval.of(plan(request, NOW.plusSeconds(600)).plan());

        pods.add(Fixtures.pod("shop", "database", "data"));
        approval.check(restore("shop", "1m", "edge-b").plan());
        cluster.lost.clear();
        assertRefused(
                Refusal.PLAN_CHANGED,
                () -> approval.check(restore("shop", "1m", "edge-b").plan()));
    }

    @Test
    void aStoppedAgentOrARemovedHostDoesNotRevertTheHealthyVolumes() throws Exception {
        cluster.add(cluster.addVolume("shop/healthy", B, Use.BOUND), SCHEDULED, 1, B);
        cluster.add(SCHEDULED, 1, A, B);

        cluster.agentDown.add(A);
        assertRefused(SnapshotRefusals.AGENT_DOWN, () -> restore("shop", "", ""));

        cluster.agentDown.clear();
        cluster.nodes.remove(A);
        assertThat(restore("shop", "", "").transfers())
                .extracting(Transfer::from)
                .containsExactly(cluster.data);
    }

    @Test
    void aRestoreStaysOnItsHostEvenIfThatTakesNoNewWorkloads() throws Exception {
        cluster.add(SCHEDULED, 1, A, B);
        cluster.withoutWorkloads.add(A);
        setFault(Fault.MISSING);

        assertThat(restore("shop", "", "").transfers()).extracting(Transfer::to).containsExactly(A);
    }

    @Test
    void theReplicasOfALostHostAreSpreadOverTheOtherNodes() throws Exception {
        cluster.add(cluster.addVolume("shop/replica", A, Use.BOUND), SCHEDULED, 1, A, B);
        cluster.add(SCHEDULED, 1, A, B);
        cluster.lost.add(A);

        assertThat(restore("shop", "", "").transfers()).extracting(Transfer::to).containsExactly(B, C);
    }

    @Test
    void namesAPodThatNothingWillCreateAgain() throws Exception {
        pods.add(Fixtures.pod("shop", "bare", "data"));
        pods.get(0).getMetadata().getOwnerReferences().clear();

        assertThat(move("").plan().changes()).extracting(Plan.Change::subject).contains("Pod bare");
    }

    @Test
    void aRecoveredSnapshotIsSuggestedOnlyIfItIsNewerAndIsMarkedAsUnverified() throws Exception {
        setFault(Fault.MISSING);
        cluster.add(SCHEDULED, 5, A);
        cluster.add(Snapshot.Trigger.RECOVERED, 9, B);
        pods.add(Fixtures.pod("shop", "database", "data"));

        assertThat(restore("shop", "", "").plan().warnings())
                .asString()
                .contains("are ready: database")
                .doesNotContain("9m");
        assertThat(restore("shop", "9m", "").plan().warnings()).asString().contains("not verified", "edge-b");
    }

    @Test
    void aConfirmationDoesNotCoverALaterSnapshotWithTheSameName() throws Exception {
        cluster.add(SCHEDULED, 1, A);
        Approval approval = Approval.of(restore("shop", "1m", "").plan());
        cluster.add(SCHEDULED, 1, A);

        assertRefused(
                Refusal.PLAN_CHANGED,
                () -> approval.check(restore("shop", "1m", "").plan()));
    }

    @Test
    void aPlanDoesNotChangeWhenPresenceConfirmsTheLossOfAHost() throws Exception {
        cluster.add(SCHEDULED, 1, A, B);
        cluster.justLost.add(A);
        String shown = restore("shop", "", "").plan().fingerprint();

        cluster.lost.add(A);

        assertThat(restore("shop", "", "").plan().fingerprint()).isEqualTo(shown);
    }

    @Test
    void aSnapshotWithoutAReachableKeyIsNotRestored() {
        cluster.add(SCHEDULED, 1, A, B);
        cluster.keyHolders.retainAll(List.of(A));
        cluster.lost.add(A);

        assertRefused(SnapshotRefusals.NO_KEY, () -> restore("shop", "", ""));
        assertRefused(SnapshotRefusals.NO_KEY, () -> restore("shop", "1m", ""));
    }

    @Test
    void onlyACopyWithTheCurrentKeyReducesTheSpaceForAMove() throws Exception {
        cluster.add(SCHEDULED, 5, A, B);
        free.put(B, new Space(999, 99, false));
        assertThat(move("edge-b").transfers()).hasSize(1);

        master = "rotated";
        assertRefused(SnapshotRefusals.NO_NODE, () -> move("edge-b"));
    }
}
