package org.bowline.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.TestCluster.C;
import static org.bowline.volumes.TestCluster.NOW;
import static org.bowline.volumes.state.Snapshot.Trigger.BACKUP;
import static org.bowline.volumes.state.Snapshot.Trigger.RELEASED;
import static org.bowline.volumes.state.Snapshot.Trigger.SCHEDULED;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.volumes.VolumeStatus.State;
import org.bowline.volumes.control.VolumeIndex;
import org.bowline.volumes.control.VolumeIndex.Fault;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.tree.TestTree;
import org.junit.jupiter.api.Test;

class ProtectionTest {
    private final TestCluster cluster = new TestCluster();

    private State state(String failure) {
        return status(0, failure).state();
    }

    private VolumeStatus status(int volume, String failure) {
        return new Protection(cluster.view(), cluster.volumes.get(volume), failure, NOW).status(null);
    }

    private Reason problem() {
        return status(0, "").problem().orElseThrow();
    }

    private void assertUnprotectedAsExpected(String note) {
        assertThat(state("")).isEqualTo(State.UNPROTECTED);
        assertThat(status(0, "").note()).contains(note);
        assertThat(status(0, "").problem()).isEmpty();
    }

    private void setFault(Use use, Fault fault) {
        cluster.volumes.set(0, new VolumeIndex.Volume(cluster.data, use, NOW, null, 1, fault));
    }

    @Test
    void neitherRecentCopiesNorTheSettingsHideAFault() {
        cluster.add(SCHEDULED, 1, A, B, C);
        cluster.excluded.add("shop");
        for (Fault fault : EnumSet.complementOf(EnumSet.of(Fault.NONE))) {
            for (Use use : List.of(Use.BOUND, Use.UNUSED)) {
                setFault(use, fault);
                assertThat(state("")).as("%s, %s", use, fault).isEqualTo(State.UNAVAILABLE);
                assertThat(problem().fix()).isNotEmpty();
                assertThat(status(0, "").bound()).isEqualTo(use == Use.BOUND);
            }
        }
    }

    @Test
    void aClaimOnItsEarlierVolumeIsExpectedOnlyWhileAJobSwitchesIt() {
        setFault(Use.BOUND, Fault.MISBOUND);
        Protection protection = new Protection(cluster.view(), cluster.volumes.get(0), "", NOW);
        List<Job.Item> items = List.of(new Job.Item(null, cluster.data, 0, null));
        Job restore = Job.replace(Job.Type.RESTORE, "shop", items).in(Job.Phase.SWITCHING);

        assertThat(protection.status(restore).state()).isEqualTo(State.UNAVAILABLE);
        assertThat(protection.status(restore).problem()).isEmpty();
        assertThat(protection.status(restore.with(List.of())).problem()).isPresent();
        assertThat(protection.status(restore.in(Job.Phase.COPYING)).problem())
                .hasValueSatisfying(problem -> assertThat(problem.fix()).contains("is being restored"));
        assertThat(protection
                        .status(Job.replace(Job.Type.REBIND, "shop", items))
                        .problem())
                .isPresent();
    }

    @Test
    void suggestsAResetOnlyIfNotEvenTheOwnHostHasASnapshotOfTheLostFiles() {
        setFault(Use.BOUND, Fault.MISSING);
        assertThat(problem().fix()).contains("volume:reset");
        cluster.add(SCHEDULED, 1, A);
        assertThat(problem().fix()).contains("volume:restore").doesNotContain("volume:reset");
    }

    @Test
    void anUnrecordedVolumeIsAProblemAndDoesNotOfferAnOlderRecoveredSnapshot() {
        Source found = cluster.addVolume("shop/data", B, Use.UNRECORDED);
        cluster.add(found, Snapshot.Trigger.RECOVERED, 9, B);

        assertThat(status(1, "").state()).isEqualTo(State.UNRECORDED);
        assertThat(status(1, "").newest()).isEmpty();
        assertThat(status(1, "").problem().orElseThrow().fix()).contains(found.volume());
    }

    @Test
    void onlyCopiesOnOtherReachableNodesCount() {
        cluster.add(SCHEDULED, 1, A, B, C);
        assertThat(state("")).isEqualTo(State.PROTECTED);
        cluster.lost.add(C);
        assertThat(state("")).isEqualTo(State.DEGRADED);
        cluster.lost.add(B);
        assertThat(state("")).isEqualTo(State.UNPROTECTED);
        cluster.lost.add(A);
        assertThat(state("")).isEqualTo(State.UNAVAILABLE);
    }

    @Test
    void missingCopiesAreAnEffectOfALostHostUnlessASnapshotHasAlsoFailed() {
        cluster.add(SCHEDULED, 1, A, B, C);
        cluster.lost.addAll(List.of(B, C));

        assertThat(SharedCause.LOST_HOST.explains(problem())).isTrue();
        Reason withFailure = status(0, "The disk is full").problem().orElseThrow();
        assertThat(SharedCause.LOST_HOST.explains(withFailure)).isFalse();
    }

    @Test
    void aHostThatOnlyTheNodesHaveLostSoFarIsNotTakenForARemovedOne() {
        cluster.add(SCHEDULED, 1, A, B);
        cluster.justLost.add(A);

        assertThat(SharedCause.LOST_HOST.explains(problem())).isTrue();
        assertThat(problem().fix()).contains("volume:restore");
    }

    @Test
    void aStolenHostIsNamedAndIsNotExpectedBack() {
        cluster.add(SCHEDULED, 1, A, B);
        cluster.lost.add(A);
        cluster.stolen.put(A, "a (stolen)");

        assertThat(problem().detail()).contains("a (stolen)");
        assertThat(problem().fix()).contains("volume:restore").doesNotContain("Bring");
    }

    @Test
    void aRecentLocalSnapshotDoesNotHideAnOldCopy() {
        cluster.add(SCHEDULED, 40, A, B, C);
        cluster.add(SCHEDULED, 1, A);
        assertThat(state("")).isEqualTo(State.UNPROTECTED);
        assertThat(problem().detail()).contains("no recent copy");
    }

    @Test
    void aCopyFromTheFutureIsNotRecent() {
        cluster.add(SCHEDULED, -600, A, B, C);
        assertThat(state("")).isEqualTo(State.UNPROTECTED);
        assertThat(problem().detail()).contains("no recent copy");
    }

    @Test
    void aFailedSnapshotIsReportedBeforeTheCopiesAreOld() {
        cluster.add(SCHEDULED, 16, A, B, C);
        assertThat(state("The disk is full")).isEqualTo(State.DEGRADED);
    }

    @Test
    void aNewVolumeIsPendingOnlyWhileACopyCanBeExpected() {
        cluster.createdSecondsAgo(300);
        assertThat(problem().detail()).contains("unprotected");
        assertThat(state("")).isEqualTo(State.UNPROTECTED);
        cluster.createdSecondsAgo(299);
        assertUnprotectedAsExpected("pending");
        assertThat(status(0, "The disk is full").problem()).isPresent();
        cluster.nodes.retainAll(List.of(A));
        assertThat(problem().fix()).contains("Add a node");
    }

    @Test
    void theSecondCopyOfANewVolumeGetsTimeUnlessItsNodeIsLost() {
        cluster.add(SCHEDULED, 1, A, B);
        cluster.createdSecondsAgo(299);
        assertUnprotectedAsExpected("pending");

        cluster.lost.add(C);
        assertThat(problem().detail()).contains("not fully protected");
    }

    @Test
    void oneCopyIsEnoughWithTwoNodesAndOneSnapshotMayBeMissed() {
        cluster.nodes.retainAll(List.of(A, B));
        cluster.add(SCHEDULED, 31, A, B);

        assertThat(state("")).isEqualTo(State.PROTECTED);
        assertThat(status(0, "").problem()).isEmpty();
    }

    @Test
    void theSettingsCanAcceptTheRiskButDoNotHideALostHost() {
        cluster.add(SCHEDULED, 1, A);
        cluster.copies = 0;
        assertUnprotectedAsExpected("local");
        cluster.excluded.add("shop");
        assertUnprotectedAsExpected("exclude");
        cluster.lost.add(A);
        assertThat(state("")).isEqualTo(State.UNAVAILABLE);
    }

    @Test
    void anAssignedCopyDoesNotCountUntilItIsComplete() {
        cluster.add(SCHEDULED, 1, A, B, C);
        cluster.failing.add(C);

        assertThat(state("")).isEqualTo(State.DEGRADED);
        assertThat(problem().detail()).contains("edge-c", "I/O error");
    }

    @Test
    void suggestsTheRecoveryThatLosesTheLeast() {
        cluster.nodes.remove(A);
        assertThat(problem().fix()).contains("volume:move");
        cluster.lost.add(A);
        assertThat(problem().fix()).doesNotContain("volume:");
        cluster.add(SCHEDULED, 1, A, B);
        assertThat(problem().fix()).contains("volume:restore");
    }

    @Test
    void aVolumeIsUnavailableUntilItHasBeenRestoredFromTheSiteBackup() {
        cluster.add(BACKUP, 1, A, B, C);

        assertThat(state("")).isEqualTo(State.UNAVAILABLE);
    }

    @Test
    void anOldSecondCopyDoesNotCount() {
        cluster.add(SCHEDULED, 40, A, B, C);
        cluster.add(SCHEDULED, 1, A, B);

        assertThat(state("")).isEqualTo(State.DEGRADED);
    }

    @Test
    void anOldCopyIsAProblemUnlessTheVolumeIsUnused() {
        cluster.add(SCHEDULED, 40, A, B, C);
        cluster.add(cluster.addVolume("wiki/data", B, VolumeIndex.Use.UNUSED), SCHEDULED, 40, B, C);

        assertThat(problem().detail()).contains("no recent copy");
        assertThat(status(1, "").state()).isEqualTo(State.UNUSED);
        assertThat(status(1, "").problem()).isEmpty();
    }

    @Test
    void aReplacedVolumeOffersOnlyItsLastState() {
        Source old = cluster.addVolume("shop/data", B, VolumeIndex.Use.REPLACED);
        cluster.add(old, SCHEDULED, 9, B, C);
        assertThat(status(1, "").newest()).isEmpty();

        cluster.add(old, RELEASED, 1, B);
        assertThat(status(1, "").newest()).map(SnapshotRow::name).contains("1m");
    }

    @Test
    void aFullNodePointsToItsRecoveredSnapshotsBecauseTheyNeverExpire() {
        cluster.add(Snapshot.Trigger.RECOVERED, 1, B);
        cluster.full.add(C);
        assertThat(problem().fix()).doesNotContain("recovered");

        cluster.full.add(B);
        assertThat(problem().fix()).doesNotContain("recovered");

        cluster.failing.add(B);
        assertThat(problem().fix()).contains("recovered", "edge-b");
    }

    @Test
    void anUnusedVolumeShowsThatItsLastSnapshotIsOutstanding() {
        setFault(Use.UNUSED, Fault.NONE);
        cluster.nodes.clear();
        cluster.add(SCHEDULED, 9, A, B);
        assertThat(status(0, "").note()).contains("pending");

        cluster.lost.add(A);
        assertThat(problem().detail()).contains("last state");

        cluster.add(RELEASED, 1, A);
        assertThat(problem().detail()).contains("last state");

        cluster.add(RELEASED, 0, A, B);
        assertThat(status(0, "").problem()).isEmpty();
    }

    @Test
    void anUnusedVolumeOutsideTheClusterIsNotPromisedToANewClaim() {
        setFault(Use.UNUSED, Fault.NONE);
        cluster.add(RELEASED, 1, A, B);
        cluster.nodes.remove(A);

        assertThat(status(0, "").note()).contains("edge-a");
    }

    @Test
    void aDamagedCopyFromTheSiteBackupIsNotWaitedFor() {
        cluster.add(BACKUP, 1, B);
        assertThat(problem().fix()).startsWith("Wait");

        cluster.failing.add(B);

        assertThat(problem().fix()).contains("bowline backup verify", "volume:reset shop/data");
    }

    @Test
    void aReplacedVolumeWithoutKnownFilesIsNotDescribedAsKept() {
        setFault(Use.REPLACED, Fault.NONE);
        assertThat(status(0, "").note()).contains("not reported any files");

        cluster.addVolume("shop/data", new HostId("e".repeat(HostId.LENGTH)), Use.REPLACED);
        assertThat(status(1, "").note()).contains("no longer linked", "volume:delete");
    }

    @Test
    void copiesProtectAVolumeOnlyAsWellAsTheirKeyIsKept() {
        Snapshot snapshot = cluster.add(SCHEDULED, 1, A, B, C);
        cluster.keyHolders.retainAll(List.of(A, TestCluster.D));
        assertThat(status(0, "").note()).isEmpty();

        cluster.lost.add(TestCluster.D);
        assertThat(state("")).isEqualTo(State.DEGRADED);
        assertThat(problem().detail()).contains("edge-a", "key");
        assertThat(SharedCause.LOST_HOST.explains(problem())).isFalse();

        cluster.keyHolders.remove(A);
        assertThat(state("")).isEqualTo(State.UNPROTECTED);
        assertThat(problem().detail()).contains("key");
        assertThat(SnapshotRow.of(snapshot, List.of(B), cluster.view().copies(), cluster.view()::name)
                        .copies())
                .isEmpty();

        cluster.lost.clear();
        assertThat(state("")).isEqualTo(State.PROTECTED);
        assertThat(status(0, "").note()).contains("edge-d", "Back up the site");
    }

    @Test
    void theVolumesBesideTheOnlyKeyShareOneFindingUntilABackupHasThatKey() {
        cluster.keyHolders.retainAll(List.of(A));
        cluster.add(SCHEDULED, 1, A, B, C);
        cluster.add(cluster.addVolume("wiki/data", A, Use.BOUND), SCHEDULED, 1, A, B, C);
        cluster.backedUpKeys.add("the key before a rotation");

        assertThat(VolumeMonitor.findings(List.of(status(0, ""), status(1, ""))))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.reason().detail()).contains("shop/data, wiki/data", "edge-a");
                    assertThat(finding.page()).startsWith("/backups");
                    assertThat(finding.alert()).isFalse();
                });

        cluster.backedUpKeys.add(TestTree.MASTER.id());
        assertThat(status(0, ""))
                .extracting(VolumeStatus::state, VolumeStatus::problem)
                .containsExactly(State.PROTECTED, Optional.empty());
        assertThat(status(0, "").note()).contains("edge-a", "site backup");
    }

    @Test
    void aMissingBackupOfTheKeyIsNoProblemDuringTheFirstHour() {
        cluster.keyHolders.retainAll(List.of(A));
        cluster.add(SCHEDULED, 1, A, B, C);

        cluster.createdSecondsAgo(3599);
        assertThat(state("")).isEqualTo(State.DEGRADED);
        assertThat(status(0, "").note()).contains("Back up the site");
        assertThat(status(0, "").problem()).isEmpty();

        cluster.createdSecondsAgo(3600);
        assertThat(problem().is(SnapshotRefusals.KEY_NOT_BACKED_UP)).isTrue();
    }

    @Test
    void aFullStoreNamesTheSecondCopyAndTheSetting() {
        cluster.add(SCHEDULED, 16, A, B, C);

        VolumeStatus status = status(0, "On edge-a, " + SnapshotRefusals.FULL_DETAIL);

        assertThat(status.problem().orElseThrow().fix()).contains("second full copy", "diskPercent");
    }
}
