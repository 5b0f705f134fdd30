package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.TestCluster.C;
import static org.bowline.volumes.TestCluster.NOW;
import static org.bowline.volumes.state.Snapshot.Trigger.BACKUP;
import static org.bowline.volumes.state.Snapshot.Trigger.MANUAL;
import static org.bowline.volumes.state.Snapshot.Trigger.RELEASED;
import static org.bowline.volumes.state.Snapshot.Trigger.SCHEDULED;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotIndex;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private final TestCluster cluster = new TestCluster();

    private Schedule schedule() {
        return new Schedule(cluster.view(), NOW);
    }

    private static Schedule.Upcoming in(long seconds, Trigger trigger, Source... volumes) {
        return new Schedule.Upcoming(new Schedule.Task(List.of(volumes), trigger), Duration.ofSeconds(seconds));
    }

    @Test
    void theFirstSnapshotIsDueAfterAMinute() {
        cluster.createdSecondsAgo(20);

        assertThat(schedule().snapshots())
                .containsExactly(in(40, SCHEDULED, cluster.data))
                .noneMatch(Schedule.Upcoming::isDue);
    }

    @Test
    void aNamespaceIsDueWithItsOldestVolumeAndTheMostOverdueOneIsFirst() {
        Source log = cluster.addVolume("shop/log", B, Use.BOUND);
        Source wiki = cluster.addVolume("wiki/data", B, Use.BOUND);
        cluster.add(wiki, SCHEDULED, 16, B);
        cluster.add(log, SCHEDULED, 14, B);
        cluster.add(MANUAL, 1, A);

        assertThat(schedule().snapshots())
                .containsExactly(in(-60, SCHEDULED, wiki), in(60, SCHEDULED, cluster.data, log));
    }

    @Test
    void aSnapshotFromTheFutureDoesNotStopTheSchedule() {
        cluster.add(SCHEDULED, -600, A);

        assertThat(schedule().snapshots().get(0).isDue()).isTrue();
    }

    @Test
    void skipsExcludedAndUnreachableVolumes() {
        cluster.excluded.add("shop");
        cluster.addVolume("wiki/data", B, Use.BOUND);
        cluster.addVolume("wiki/data", B, Use.REPLACED);
        cluster.addVolume("shop/unused", C, Use.UNUSED);
        cluster.agentDown.add(B);

        assertThat(schedule().snapshots()).isEmpty();
    }

    @Test
    void aReplacedVolumeGetsOneLastSnapshot() {
        cluster.excluded.add("shop");
        Source old = cluster.addVolume("shop/data", B, Use.REPLACED);
        cluster.volumes.add(new VolumeIndex.Volume(
                new Source("shop/data", "erased", B), Use.REPLACED, NOW, null, 0, VolumeIndex.Fault.NONE));
        assertThat(schedule().snapshots()).containsExactly(in(0, RELEASED, old));

        cluster.add(old, RELEASED, 999, B);
        assertThat(schedule().snapshots()).isEmpty();
    }

    private void change(Use use, VolumeIndex.Fault fault) {
        cluster.volumes.set(0, new VolumeIndex.Volume(cluster.data, use, NOW.minusSeconds(600), 1L, 1, fault));
    }

    @Test
    void anUnusedVolumeGetsOneLastSnapshot() {
        change(Use.UNUSED, VolumeIndex.Fault.NONE);
        cluster.add(SCHEDULED, 2, A);
        assertThat(schedule().snapshots()).containsExactly(in(0, RELEASED, cluster.data));
        cluster.add(RELEASED, 1, A);
        assertThat(schedule().snapshots()).isEmpty();
    }

    @Test
    void aSupersededVolumeIsNeitherSnapshottedNorRestoredAutomatically() {
        change(Use.BOUND, VolumeIndex.Fault.SUPERSEDED);
        cluster.autoRestore.add("shop");
        cluster.add(SCHEDULED, 99, A, B);

        assertThat(schedule().snapshots()).isEmpty();
        assertThat(schedule().restores("shop", Set.of(A))).isEmpty();
    }

    @Test
    void anUnrecordedVolumeGetsASnapshotThatDoesNotDelayItsNamespace() {
        Source found = cluster.addVolume("shop/data", B, Use.UNRECORDED);
        cluster.add(found, Trigger.RECOVERED, 9, B);
        Schedule.Upcoming expected = in(0, Trigger.RECOVERED, found);

        assertThat(schedule().snapshots()).contains(expected);
        assertThat(expected.task().conflictsWith(in(0, SCHEDULED, cluster.data).task()))
                .isFalse();
    }

    @Test
    void anUnusedVolumeFromASiteBackupIsRestoredToo() {
        change(Use.UNUSED, VolumeIndex.Fault.NONE);
        cluster.add(BACKUP, 999, A);

        assertThat(schedule().snapshots()).isEmpty();
        assertThat(schedule().restores("shop", Set.of())).containsExactly(cluster.data);
    }

    @Test
    void aVolumeFromASiteBackupIsRestoredInsteadOfSnapshotted() {
        cluster.add(BACKUP, 999, A);

        assertThat(schedule().snapshots()).isEmpty();
        assertThat(schedule().restores("shop", Set.of())).containsExactly(cluster.data);
    }

    @Test
    void anAutomaticRestoreNeedsTheSettingASnapshotAndALostHost() {
        cluster.addVolume("shop/new", A, Use.BOUND);
        cluster.add(SCHEDULED, 1, A, B);
        assertThat(schedule().restores("shop", Set.of(A))).isEmpty();

        cluster.autoRestore.add("shop");
        assertThat(schedule().restores("shop", Set.of(B))).isEmpty();
        assertThat(schedule().restores("shop", Set.of(A))).containsExactly(cluster.data);
    }

    @Test
    void neitherAStoppedAgentNorAReachableRemovedHostIsLost() {
        cluster.addVolume("shop/b", B, Use.BOUND);
        cluster.addVolume("shop/c", C, Use.BOUND);
        cluster.agentDown.add(A);
        cluster.nodes.remove(B);
        cluster.lost.add(C);

        assertThat(schedule().lostHosts()).containsExactly(C);
    }

    @Test
    void aHostThatBowlineIsRebootingIsNotLost() {
        cluster.lost.add(A);
        cluster.rebooting.add(A);

        assertThat(schedule().lostHosts()).isEmpty();
    }

    @Test
    void tasksRunTogetherOnlyInDifferentNamespacesOnDifferentHosts() {
        BiPredicate<String, HostId> conflicts = (claim, host) -> in(0, SCHEDULED, cluster.data)
                .task()
                .conflictsWith(
                        in(0, SCHEDULED, new Source(claim, "other", host)).task());

        assertThat(conflicts.test("shop/log", B)).isTrue();
        assertThat(conflicts.test("wiki/data", A)).isTrue();
        assertThat(conflicts.test("wiki/data", B)).isFalse();
    }

    @Test
    void aHostThatReturnsStartsItsDelayAgain() {
        AtomicLong clock = new AtomicLong();
        HostTimers timers = new HostTimers(clock::get);
        Duration delay = Duration.ofNanos(10);
        timers.update(Set.of(A, B), delay);
        timers.update(Set.of(A), delay);
        clock.set(10);

        assertThat(timers.update(Set.of(A, B), delay)).isEqualTo(new HostTimers.Reading(Set.of(A), delay));
        timers.restart(Set.of(A));
        assertThat(timers.update(Set.of(A), delay).expired()).isEmpty();
    }

    @Test
    void aVolumeFromTheFutureAndAReplacedOneAreDueAtOnce() {
        cluster.createdSecondsAgo(-3600);
        cluster.addVolume("shop/data", B, Use.REPLACED);

        assertThat(schedule().snapshots()).hasSize(2).allMatch(Schedule.Upcoming::isDue);
    }

    @Test
    void aLastSnapshotIsTakenAgainIfNoLinkedHostHasItsKey() {
        Snapshot.Source unused = cluster.addVolume("wiki/data", A, VolumeIndex.Use.UNUSED);
        cluster.add(unused, Snapshot.Trigger.RELEASED, 1, A);
        assertThat(cluster.view().needsLastSnapshot(cluster.volumes.get(1))).isFalse();

        cluster.keyHolders.clear();
        assertThat(cluster.view().needsLastSnapshot(cluster.volumes.get(1))).isTrue();
    }

    @Test
    void anUnrecordedVolumeIsSnapshottedAgainIfNoLinkedHostHasTheKey() {
        Snapshot.Source volume = cluster.addVolume("wiki/data", A, Use.UNRECORDED);
        Snapshot taken = cluster.add(volume, Snapshot.Trigger.RECOVERED, 1, A);
        String name = SnapshotIndex.nameForUnrecorded(volume);
        cluster.snapshots.set(
                0, new Snapshot(1, name, taken.trigger(), volume, taken.contents(), taken.holders(), false));
        assertThat(cluster.view().needsLastSnapshot(cluster.volumes.get(1))).isFalse();

        cluster.keyHolders.clear();
        assertThat(cluster.view().needsLastSnapshot(cluster.volumes.get(1))).isTrue();
    }
}
