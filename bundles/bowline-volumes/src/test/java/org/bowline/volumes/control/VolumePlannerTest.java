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

import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumePlanner.Decision;
import org.bowline.volumes.control.VolumePlanner.Transfer;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.junit.jupiter.api.Test;

class VolumePlannerTest {
    private final TestCluster cluster = new TestCluster();
    private final List<Pod> pods = new ArrayList<>();

    private Decision restore(String target, String snapshot, String node) throws RefusedException {
        return VolumePlanner.plan(Replacement.of(Job.Type.RESTORE, target, snapshot, node), cluster.view(), pods, NOW);
    }

    private Decision move(String node) throws RefusedException {
        return VolumePlanner.plan(Replacement.of(Job.Type.MOVE, "shop/data", "", node), cluster.view(), pods, NOW);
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
        cluster.add(SCHEDULED, 1, A);

        assertThat(restore("shop", "", "").transfers())
                .containsExactly(new Transfer(cluster.data, A, 1), new Transfer(log, A, 2));
        assertThat(restore("shop", "1m", "").transfers()).containsExactly(new Transfer(cluster.data, A, 3));
        assertRefused(SnapshotRefusals.NO_COPY, () -> restore("shop", "1m", "edge-b"));
    }

    @Test
    void anEarlierVolumeIsRestoredOnlyByName() throws Exception {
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
        Approval approval = Approval.of(VolumePlanner.plan(request, cluster.view(), pods, NOW.plusSeconds(600))
                .plan());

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
        assertThat(restore("shop", "", "").transfers())
                .extracting(Transfer::from)
                .containsExactly(cluster.data);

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
        cluster.add(SCHEDULED, 5, A);
        cluster.add(Snapshot.Trigger.RECOVERED, 9, B);
        pods.add(Fixtures.pod("shop", "database", "data"));

        assertThat(restore("shop", "", "").plan().warnings())
                .asString()
                .contains("replaced: database")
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
}
