package org.bowline.volumes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.volumes.files.DiskUsage;
import org.bowline.volumes.files.DiskUsage.Disk;
import org.bowline.volumes.node.DiskLimit.Sample;
import org.junit.jupiter.api.Test;

/** Sizes are in MiB. The disk has 30,000, and the claims have no size. */
class DiskGuardTest {
    private static final String DATABASE = "database";
    private static final String UPLOADS = "uploads";

    private final MemoryMachine machine = new MemoryMachine();
    private final List<Runnable> delayed = new ArrayList<>();
    private boolean delayNextWalk;
    private long now;
    private DiskGuard guard = newGuard();

    private static final class MemoryMachine implements DiskGuard.Machine {
        final Map<String, Integer> written = new HashMap<>(Map.of(DATABASE, 1000, UPLOADS, 0));
        final Map<String, Integer> unwritten = new HashMap<>();
        final Set<String> fenced = new HashSet<>();
        final Set<String> stopped = new HashSet<>();

        @Override
        public List<String> volumes() {
            return List.copyOf(written.keySet());
        }

        @Override
        public boolean isOpen(String id) {
            return !fenced.contains(id);
        }

        @Override
        public Disk disk() {
            long total = 30_000L << 20;
            long used = volumes().stream()
                    .mapToLong(id -> measure(id).used().bytes())
                    .sum();
            return new Disk(new DiskUsage(total, 0), new DiskUsage(total - used, 0));
        }

        @Override
        public Sample measure(String id) {
            return new Sample(new DiskUsage(((long) written.get(id) << 20) + preallocated(id), 1), Long.MAX_VALUE);
        }

        @Override
        public long preallocated(String id) {
            return (long) unwritten.getOrDefault(id, 0) << 20;
        }

        @Override
        public boolean release(String id) {
            if (isStopped(id)) {
                unwritten.remove(id);
            }
            return isStopped(id);
        }

        @Override
        public boolean isStopped(String id) {
            return stopped.contains(id);
        }

        @Override
        public void stop(String id) {
            stopped.add(id);
        }

        @Override
        public void allow(String id) {
            stopped.remove(id);
        }
    }

    private DiskGuard newGuard() {
        return new DiskGuard(machine, this::walk, () -> now);
    }

    private void walk(Runnable walk) {
        if (delayNextWalk) {
            delayed.add(walk);
            delayNextWalk = false;
        } else {
            walk.run();
        }
    }

    private List<String> stoppedAfter(int minutes) {
        now += Duration.ofMinutes(minutes).toNanos();
        guard.poll();
        List<String> reported = guard.poll().stopped();
        assertThat(reported).containsExactlyInAnyOrderElementsOf(machine.stopped);
        return reported;
    }

    private void fillDisk() {
        assertThat(stoppedAfter(0)).isEmpty();
        machine.written.put(UPLOADS, 28_000);
        assertThat(stoppedAfter(0)).containsExactly(UPLOADS);
    }

    private void assertStopLasts(int minutes) {
        fillDisk();
        machine.written.put(UPLOADS, 0);
        assertThat(stoppedAfter(minutes - 1)).containsExactly(UPLOADS);
        assertThat(stoppedAfter(1)).isEmpty();
    }

    @Test
    void theDelayDoublesUntilTheVolumeHasRunForAnHour() {
        List.of(2, 4, 8, 16, 32, 32).forEach(this::assertStopLasts);
        stoppedAfter(60);
        assertStopLasts(2);
    }

    @Test
    void releasesWhatWasPreallocatedBeforeItStarted() {
        machine.unwritten.putAll(Map.of(DATABASE, 500, UPLOADS, 28_500));

        assertThat(stoppedAfter(0)).containsExactly(UPLOADS);
        assertThat(machine.unwritten).containsOnlyKeys(DATABASE);
        assertThat(stoppedAfter(2)).isEmpty();
    }

    @Test
    void blamesANewVolumeForPreallocationOnlyOnALowDiskAndNeverForRestoredData() {
        machine.unwritten.put(DATABASE, 5000);
        assertThat(stoppedAfter(0)).isEmpty();

        machine.written.putAll(Map.of("restored", 20_000, "new", 0));
        machine.unwritten.put("new", 4000);

        assertThat(stoppedAfter(0)).containsExactly("new");
    }

    @Test
    void aFencedVolumeStaysStoppedAcrossARestartUntilSpaceIsFree() {
        fillDisk();
        machine.fenced.add(UPLOADS);
        assertThat(stoppedAfter(5)).containsExactly(UPLOADS);
        guard = newGuard();
        assertThat(stoppedAfter(0)).containsExactly(UPLOADS);

        machine.written.put(UPLOADS, 0);

        assertThat(stoppedAfter(2)).isEmpty();
    }

    @Test
    void forgetsAnErasedVolume() {
        fillDisk();
        machine.written.remove(UPLOADS);

        assertThat(stoppedAfter(0)).isEmpty();
    }

    @Test
    void aSlowWalkNeitherDelaysAStopNorCausesASecondOne() {
        stoppedAfter(0);
        machine.written.put(DATABASE, 1500);
        delayNextWalk = true;

        fillDisk();

        assertThat(delayed).hasSize(1);
        delayed.get(0).run();
        assertThat(stoppedAfter(0)).containsExactly(UPLOADS);
    }
}
