package org.bowline.volumes.node;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.volumes.files.DiskUsage.Disk;
import org.bowline.volumes.node.DiskLimit.Sample;
import org.bowline.volumes.state.DiskReport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the pods of a volume that is filling this host's disk, before the kubelet evicts all others, and lets them
 * start again when there is free space. It needs neither the Kubernetes API, a leader nor disk space.
 *
 * <p>Not thread-safe. Each volume has at most one walk running on the executor, so one with many files delays no other.
 */
final class DiskGuard {
    private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);
    private static final Duration WALK_WAIT = Duration.ofMillis(100); // a later poll collects the slower walks
    private static final Duration MEASURE = Duration.ofMinutes(1);
    private static final int IDLE_FACTOR = 100; // routine walks of a volume take at most 1 % of the time
    private static final Duration FIRST_STOP = Duration.ofMinutes(2);
    private static final int MAX_DOUBLINGS = 4;
    private static final Duration QUIET = Duration.ofHours(1); // after which earlier stops no longer count
    private static final Duration URGENT = Duration.ofSeconds(20); // the kubelet's grace period before it evicts pods

    /** The host's disk, volumes and pods. Thread-safe. Only measuring and releasing may be slow. */
    interface Machine {
        List<String> volumes() throws IOException;

        /** May return the state at the last call of {@link #volumes}. */
        boolean isOpen(String id);

        Disk disk() throws IOException;

        Sample measure(String id) throws IOException;

        /** Measures the bytes that are allocated, but unwritten. */
        long preallocated(String id) throws IOException;

        /** Frees those bytes. Returns false if a file was still open. */
        boolean release(String id) throws IOException;

        boolean isStopped(String id);

        /** Must be repeated to catch new pods. */
        void stop(String id) throws IOException;

        void allow(String id) throws IOException;
    }

    private record Walk(Sample sample, long preallocated, boolean released, long nanos) {}

    /** Times are those of the guard's clock. */
    private static final class Watched {
        final String id;

        @Nullable
        Future<Walk> walk;

        @Nullable
        Disk measured; // before the last walk, so that what the walk misses causes another one

        long measureAt;
        boolean stopped;
        boolean unreleased;
        int stops;
        long changedAt; // when it was last stopped or allowed

        Watched(String id) {
            this.id = id;
        }

        Duration delay() {
            return FIRST_STOP.multipliedBy(1L << Math.min(stops - 1, MAX_DOUBLINGS));
        }
    }

    private final Machine machine;
    private final Executor walkers;
    private final LongSupplier clock;
    private final List<DiskLimit> limits =
            Stream.of(DiskLimit.Resource.values()).map(DiskLimit::new).toList();
    private final Map<String, Watched> volumes = new TreeMap<>();
    private final Map<String, Sample> samples = new HashMap<>();
    private boolean low;
    private volatile long warnAt;

    /** @param clock monotonic, in nanoseconds */
    DiskGuard(Machine machine, Executor walkers, LongSupplier clock) {
        this.machine = machine;
        this.walkers = walkers;
        this.clock = clock;
        warnAt = clock.getAsLong();
    }

    boolean isIdle() {
        return volumes.isEmpty();
    }

    DiskReport poll() {
        try {
            track();
            if (isIdle()) {
                return DiskReport.HEALTHY;
            }
            boolean measured = measure(machine.disk());
            Disk disk = machine.disk();
            if (measured) {
                stopOffender(disk);
            }
            stopped().forEach(volume -> enforce(volume, disk));
            low = isNearlyLow(disk);
        } catch (IOException e) {
            warn("Cannot watch the disk of the volumes", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new DiskReport(low, stopped().stream().map(volume -> volume.id).toList());
    }

    private List<Watched> stopped() {
        return volumes.values().stream().filter(volume -> volume.stopped).toList();
    }

    /** Keeps a stopped volume even if it is fenced, because nothing else would let its pods start. */
    private void track() throws IOException {
        Set<String> ids = machine.volumes().stream()
                .filter(id -> machine.isOpen(id) || machine.isStopped(id))
                .collect(Collectors.toSet());
        for (Watched volume : stopped()) {
            if (!ids.contains(volume.id)) {
                machine.allow(volume.id);
            }
        }
        volumes.keySet().retainAll(ids);
        samples.keySet().retainAll(ids);
        for (String id : ids) {
            if (!volumes.containsKey(id)) {
                Watched volume = new Watched(id);
                volumes.put(id, volume);
                if (machine.isStopped(id)) {
                    stop(volume);
                }
            }
        }
    }

    /** Returns whether there is a new sample. */
    private boolean measure(Disk disk) throws InterruptedException {
        long deadline = System.nanoTime() + WALK_WAIT.toNanos();
        boolean measured = false;
        for (Watched volume : volumes.values()) {
            long waitNanos = 0;
            if (volume.walk == null && isWalkDue(volume, disk)) {
                startWalk(volume, disk);
                waitNanos = deadline - System.nanoTime();
            }
            measured |= collect(volume, disk, waitNanos);
        }
        return measured;
    }

    private boolean isWalkDue(Watched volume, Disk disk) {
        Disk last = volume.measured;
        return last == null
                || hasPassed(volume.measureAt)
                || limits.stream().anyMatch(limit -> limit.needsMeasurement(last, disk))
                || (needsRelease(volume, disk) && !hasPassed(volume.changedAt + URGENT.toNanos()));
    }

    private boolean needsRelease(Watched volume, Disk disk) {
        return volume.stopped && volume.unreleased && !canGrow(volume, disk);
    }

    private void startWalk(Watched volume, Disk disk) {
        String id = volume.id;
        boolean release = needsRelease(volume, disk);
        boolean growthUnknown = !samples.containsKey(id);
        FutureTask<Walk> walk = new FutureTask<>(() -> {
            long start = clock.getAsLong();
            boolean released = release && release(id);
            Sample sample = machine.measure(id);
            long preallocated = growthUnknown && !canGrow(sample, machine.disk()) ? machine.preallocated(id) : 0;
            return new Walk(sample, preallocated, released, clock.getAsLong() - start);
        });
        walkers.execute(walk);
        volume.walk = walk;
        volume.measured = disk;
        volume.measureAt = clock.getAsLong() + MEASURE.toNanos();
    }

    /** A failure may be permanent, and must not prevent the measurement. */
    private boolean release(String id) {
        try {
            return machine.release(id);
        } catch (IOException e) {
            warn("Cannot free the unwritten blocks of the volume " + id, e);
            return false;
        }
    }

    /** Returns whether the volume's walk has delivered a sample. */
    private boolean collect(Watched volume, Disk disk, long waitNanos) throws InterruptedException {
        if (volume.walk == null) {
            return false;
        }
        try {
            Walk walk = volume.walk.get(waitNanos, TimeUnit.NANOSECONDS);
            volume.walk = null;
            volume.measureAt += IDLE_FACTOR * walk.nanos();
            volume.unreleased &= !walk.released();
            samples.put(volume.id, walk.sample());
            if (walk.preallocated() > disk.margin()) { // its growth was not seen, but a stop frees these blocks
                stop(volume);
            }
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            volume.walk = null;
            warn("Cannot measure the volume " + volume.id, e);
            return false;
        }
    }

    private void stopOffender(Disk disk) {
        for (DiskLimit limit : limits) {
            Optional<Watched> offender = limit.findOffender(disk, samples).map(volumes::get);
            if (offender.isPresent()) {
                stop(offender.get());
                // A running walk will report growth from before this stop, which must not cause another one.
                volumes.values().stream()
                        .filter(volume -> volume.walk != null)
                        .forEach(volume -> samples.remove(volume.id));
                limits.forEach(each -> each.reset(disk, samples));
                return;
            }
        }
    }

    private void stop(Watched volume) {
        volume.unreleased = true;
        if (!volume.stopped) {
            volume.stops = hasPassed(volume.changedAt + QUIET.toNanos()) ? 1 : volume.stops + 1;
            volume.stopped = true;
            LOG.error(
                    "The volume {} is filling the disk. Its pods are stopped for at least {} minutes",
                    volume.id,
                    volume.delay().toMinutes());
        }
        volume.changedAt = clock.getAsLong();
    }

    private void enforce(Watched volume, Disk disk) {
        try {
            if (canGrow(volume, disk)
                    && hasPassed(volume.changedAt + volume.delay().toNanos())) {
                machine.allow(volume.id);
                volume.stopped = false;
                volume.changedAt = clock.getAsLong();
                LOG.info("The volume {} has free space again, so its pods may start", volume.id);
            } else {
                machine.stop(volume.id);
                if (volume.walk == null && isWalkDue(volume, disk)) {
                    startWalk(volume, disk); // other writes may fail until its blocks are released
                }
            }
        } catch (IOException e) {
            warn("Cannot limit the volume " + volume.id, e);
        }
    }

    private boolean canGrow(Watched volume, Disk disk) {
        Sample sample = samples.get(volume.id);
        return sample == null ? !isNearlyLow(disk) : canGrow(sample, disk);
    }

    /** Reads no mutable state, so a walk may call it. */
    private boolean canGrow(Sample sample, Disk disk) {
        return limits.stream().allMatch(limit -> limit.canGrow(disk, sample));
    }

    private boolean isNearlyLow(Disk disk) {
        return limits.stream().anyMatch(limit -> limit.isNearlyLow(disk));
    }

    /** Logs at most once a minute, because a failure repeats with each poll. */
    private void warn(String problem, Exception cause) {
        if (hasPassed(warnAt)) {
            LOG.warn("{}; will retry: {}", problem, cause.toString());
            warnAt = clock.getAsLong() + MEASURE.toNanos();
        }
    }

    private boolean hasPassed(long time) {
        return clock.getAsLong() - time >= 0;
    }
}
