package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.TestCluster.C;
import static org.bowline.volumes.TestCluster.D;
import static org.bowline.volumes.state.Snapshot.Trigger.BEFORE_UPGRADE;
import static org.bowline.volumes.state.Snapshot.Trigger.MANUAL;
import static org.bowline.volumes.state.Snapshot.Trigger.RELEASED;
import static org.bowline.volumes.state.Snapshot.Trigger.SCHEDULED;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.junit.jupiter.api.Test;

class CopyPlacementTest {
    private final TestCluster cluster = new TestCluster();

    private Map<Snapshot, Set<HostId>> place() {
        return new CopyPlacement(cluster.view(), cluster.full).place();
    }

    private Set<Snapshot> kept() {
        Map<Snapshot, Set<HostId>> placed = place();
        placed.values().removeIf(Set::isEmpty);
        return placed.keySet();
    }

    private void addTenDays(HostId... holders) {
        for (int minutes = 10 * 24 * 60; minutes > 0; minutes -= 15) {
            cluster.add(SCHEDULED, minutes, holders);
        }
    }

    @Test
    void thinsOutOnlyScheduledSnapshots() {
        Snapshot manual = cluster.add(MANUAL, 90_000, A, B, C);
        Snapshot upgrade = cluster.add(BEFORE_UPGRADE, 80_000, A, B, C);
        addTenDays(A, B, C);

        assertThat(kept())
                .contains(manual, upgrade)
                .containsAll(cluster.snapshots.subList(0, 4))
                .hasSize(2 + 3 + 24 + 5);
    }

    @Test
    void keepsTheLastSnapshotThatReachedAnotherNode() {
        Snapshot copied = cluster.add(SCHEDULED, 90_000, A, B);
        addTenDays(A);
        cluster.lost.addAll(List.of(A, B));
        assertThat(place().get(copied)).contains(B);
    }

    @Test
    void theLastSnapshotOfAVolumeGetsAllItsCopiesIfTheNodesReturnOneByOne() {
        Snapshot last = cluster.add(Snapshot.Trigger.RELEASED, 1, A, B);

        assertThat(place().get(last)).hasSize(3);
    }

    @Test
    void theLastSnapshotOfAVolumeGetsAnotherHolderIfItsHoldersAreLostBeforeTheyHaveCopiedIt() {
        Snapshot like = cluster.add(RELEASED, 1, A, B, C);
        Snapshot uncopied = new Snapshot(
                like.number(), like.name(), RELEASED, like.source(), like.contents(), like.holders(), false);
        cluster.snapshots.set(0, uncopied);
        cluster.lost.addAll(List.of(B, C));

        assertThat(place().get(uncopied)).contains(D);
    }

    @Test
    void copiesOnlyTheNewestSnapshotAgainWhenAHolderIsLost() {
        Snapshot older = cluster.add(SCHEDULED, 16, A, B, C);
        Snapshot newest = cluster.add(SCHEDULED, 1, A, B, C);
        cluster.lost.add(C);
        assertThat(place()).isEqualTo(Map.of(older, Set.of(A, B, C), newest, Set.of(A, B, C, D)));
    }

    @Test
    void aLostNodeGetsNoNewCopyWhilePresenceStillReportsIt() {
        Snapshot newest = cluster.add(SCHEDULED, 1, A);
        cluster.justLost.addAll(List.of(B, C));

        assertThat(place().get(newest)).containsExactlyInAnyOrder(A, D);
    }

    @Test
    void aRemovedHostKeepsItsCopyUntilANodeHasOne() {
        Snapshot only = cluster.add(SCHEDULED, 16, A);
        Snapshot copied = cluster.add(SCHEDULED, 1, A, B);
        cluster.nodes.remove(A);
        assertThat(place()).isEqualTo(Map.of(only, Set.of(A, B, C, D), copied, Set.of(B, C, D)));
    }

    @Test
    void aFullNodeGivesUpItsOldestScheduledSnapshot() {
        cluster.add(MANUAL, 60, A, B, C);
        Snapshot oldest = cluster.add(SCHEDULED, 31, A, B, C);
        cluster.add(SCHEDULED, 16, A, B, C);
        cluster.add(SCHEDULED, 1, A, B, C);
        cluster.full.add(B);

        Map<Snapshot, Set<HostId>> changed = place();
        changed.values().removeIf(Set.of(A, B, C)::equals);
        assertThat(changed).isEqualTo(Map.of(oldest, Set.of(A, C)));
    }

    @Test
    void aFullNodeKeepsTheEssentialSnapshots() {
        cluster.add(BEFORE_UPGRADE, 60, A, B, C);
        cluster.add(SCHEDULED, 1, A, B, C);
        cluster.full.addAll(List.of(A, B, C));

        assertThat(place().values()).containsOnly(Set.of(A, B, C));
    }

    @Test
    void keepsTheLastStateOfAVolumeAfterTheVolumeIsDeleted() {
        Source old = cluster.addVolume("shop/data", B, VolumeIndex.Use.UNUSED);
        Snapshot last = cluster.add(old, RELEASED, 90_000, B, C);
        addTenDays(A, B, C);
        assertThat(place().get(last)).containsOnly(A, B, C);

        cluster.volumes.remove(1);
        assertThat(place().get(last)).containsOnly(A, B, C);
    }

    @Test
    void anEmptyVolumeDoesNotExpireTheSnapshotsOfTheErasedOneThatItReplaced() {
        Source erased = new Source("shop/data", "erased", A);
        Snapshot older = cluster.add(erased, SCHEDULED, 9, A, B, C);
        Snapshot last = cluster.add(erased, SCHEDULED, 8, A, B, C);
        for (int minutes = 7; minutes > 0; minutes--) {
            cluster.add(SCHEDULED, minutes, A, B, C);
        }
        assertThat(kept()).contains(older, last);

        cluster.snapshots.remove(older);
        cluster.full.addAll(List.of(A, B, C));
        assertThat(place().get(last)).containsOnly(A, B, C);
    }

    @Test
    void snapshotsForBackupsDoNotDisplaceScheduledOnes() {
        Snapshot hourly = cluster.add(SCHEDULED, 100, A, B, C);
        cluster.add(Snapshot.Trigger.TRANSFER, 90, A, B, C);
        for (int minutes = 10; minutes > 0; minutes--) {
            cluster.add(minutes > 6 ? SCHEDULED : Snapshot.Trigger.TRANSFER, minutes, A, B, C);
        }

        assertThat(kept())
                .contains(hourly)
                .filteredOn(one -> one.trigger() == SCHEDULED)
                .hasSize(5);
    }

    @Test
    void eachOfManyEarlierVolumesIsEventuallyLeftWithItsLastSnapshot() {
        for (int day = 40; day > 20; day--) {
            Source moved = cluster.addVolume("shop/data", A, VolumeIndex.Use.REPLACED);
            for (int hour = 23; hour >= 0; hour--) {
                cluster.add(moved, hour > 0 ? SCHEDULED : RELEASED, (day * 24L + hour) * 60, A, B, C);
            }
        }
        addTenDays(A, B, C);

        assertThat(kept())
                .filteredOn(one -> !one.source().equals(cluster.data))
                .hasSize(20)
                .allMatch(one -> one.trigger() == RELEASED);
    }

    @Test
    void theLastStateOfAVolumeIsCopiedOnceOtherNodesReturn() {
        Snapshot last = cluster.add(cluster.addVolume("shop/data", B, VolumeIndex.Use.REPLACED), RELEASED, 5, B);

        assertThat(place().get(last)).hasSize(3);
    }

    @Test
    void aLeavingNodeHandsOverAllOfItsCopies() {
        cluster.add(SCHEDULED, 16, A, B, C);
        cluster.add(SCHEDULED, 1, A, B, C);
        cluster.leaving.add(C);

        assertThat(place().values()).containsOnly(Set.of(A, B, C, D));
    }

    @Test
    void aFailingNodeIsTheLastChoiceForACopy() {
        Snapshot snapshot = cluster.add(SCHEDULED, 1, A);
        for (HostId host : List.of(B, C, D)) {
            cluster.failing.clear();
            cluster.failing.add(host);
            assertThat(place().get(snapshot)).hasSize(3).doesNotContain(host);
        }
    }

    @Test
    void theLastStateOfAnOldVolumeDoesNotPreventCopiesOfTheCurrentOne() {
        Snapshot current = cluster.add(SCHEDULED, 2, A, B, C);
        cluster.add(cluster.addVolume("shop/data", B, VolumeIndex.Use.REPLACED), RELEASED, 1, B);
        cluster.lost.add(C);

        assertThat(place().get(current)).contains(D);
    }

    @Test
    void aFullNodeSkipsTheSnapshotsThatItDoesNotHold() {
        cluster.add(SCHEDULED, 31, A, C);
        Snapshot held = cluster.add(SCHEDULED, 16, A, B);
        cluster.add(SCHEDULED, 1, A, B, C);
        cluster.full.add(B);

        assertThat(place().get(held)).containsOnly(A);
    }

    @Test
    void aSnapshotWithoutAReachableCopyGetsNoNewHolders() {
        Snapshot snapshot = cluster.add(SCHEDULED, 1, A);
        cluster.lost.add(A);

        assertThat(place().get(snapshot)).containsOnly(A);
    }

    @Test
    void recoveredSnapshotsNeitherExpireNorDisplaceOthers() {
        TestCluster site = new TestCluster();
        site.add(Snapshot.Trigger.SCHEDULED, 30, A, B);
        site.add(Snapshot.Trigger.SCHEDULED, 20, A, B);
        for (int minutes = 10; minutes > 0; minutes--) {
            site.add(Snapshot.Trigger.RECOVERED, minutes, C);
        }

        assertThat(new CopyPlacement(site.view(), Set.of(C)).place().values())
                .hasSize(12)
                .noneMatch(Set::isEmpty);
    }

    @Test
    void aLeavingNodeHandsOverARecoveredSnapshot() {
        Snapshot recovered = cluster.add(Snapshot.Trigger.RECOVERED, 1, C);
        cluster.leaving.add(C);

        assertThat(place().get(recovered)).contains(B, C, D);
    }

    @Test
    void loweringTheNumberOfCopiesKeepsTheExistingOnes() {
        Snapshot snapshot = cluster.add(SCHEDULED, 1, A, B, C);
        cluster.copies = 1;

        assertThat(place().get(snapshot)).containsOnly(A, B, C);
    }

    @Test
    void theVolumesOwnHostTakesACopyBackIfItIsTheLastNode() {
        Snapshot evicted = cluster.add(SCHEDULED, 16, B);
        cluster.add(SCHEDULED, 1, A, B);
        cluster.nodes.retainAll(List.of(A, B));
        cluster.leaving.add(B);

        assertThat(place().get(evicted)).containsOnly(A, B);
    }

    @Test
    void hostsOutsideTheClusterKeepTheirCopiesUntilASecondNodeHasOne() {
        Snapshot last = cluster.add(RELEASED, 1, A, B, C);
        cluster.nodes.retainAll(List.of(A));
        assertThat(place().get(last)).containsOnly(A, B, C);

        cluster.nodes.add(D);
        assertThat(place().get(last)).containsOnly(A, B, C, D);

        cluster.nodes.add(B);
        assertThat(place().get(last)).containsOnly(A, B, D);
    }
}
