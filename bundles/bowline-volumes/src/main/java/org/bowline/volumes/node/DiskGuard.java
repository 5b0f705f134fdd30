package org.bowline.volumes.node;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.files.DiskUsage;
import org.bowline.volumes.files.DiskUsage.Disk;
import org.bowline.volumes.files.Preallocation;
import org.bowline.volumes.node.DiskLimit.Sample;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.ClaimRecords;
import org.bowline.volumes.state.DiskReport;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the pods of a volume that is filling this host's disk, before the kubelet evicts all others, and lets them
 * start again when there is free space. It needs neither the Kubernetes API, a leader nor disk space.
 *
 * <p>All state is confined to its thread, {@code bowline-volumes-guard}.
 */
@Component(
        immediate = true,
        service = {})
public final class DiskGuard {
    private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration IDLE = Duration.ofSeconds(1); // a new volume is seen before its pod can start
    private static final Duration MEASURE = Duration.ofMinutes(1);
    private static final int IDLE_FACTOR = 100; // routine measurements take at most 1 % of the time
    private static final Duration FIRST_STOP = Duration.ofMinutes(2);
    private static final int MAX_DOUBLINGS = 4;
    private static final Duration URGENT = Duration.ofSeconds(20); // the kubelet's grace period before it evicts pods

    private final LocalVolumes local;
    private final ClaimRecords records;
    private final Presence presence;
    private final List<DiskLimit> limits =
            Stream.of(DiskLimit.Resource.values()).map(DiskLimit::new).toList();
    private final Map<String, Sample> samples = new HashMap<>();
    private final Map<String, Long> stoppedUntil = new TreeMap<>(); // at least; by System.nanoTime
    private final Map<String, Integer> stops = new HashMap<>();
    private final Map<String, Long> unreleased = new HashMap<>(); // urgent until; by System.nanoTime
    private final ReconcileLoop loop = new ReconcileLoop("bowline-volumes-guard", this::round);
    private List<String> volumes = List.of();
    private @Nullable Disk measured;
    private long measureAt; // by System.nanoTime
    private @Nullable DiskReport published;
    private long warnAt = System.nanoTime();

    @Activate
    public DiskGuard(@Reference LocalVolumes local, @Reference ClaimRecords records, @Reference Presence presence) {
        this.local = local;
        this.records = records;
        this.presence = presence;
        loop.start();
    }

    /** Stopped pods stay stopped, and the next instance takes them over. */
    @Deactivate
    public void close() {
        loop.close();
    }

    private Duration round() {
        try {
            track(local.ids().stream().filter(local::isOpen).toList());
            if (volumes.isEmpty()) {
                publish(DiskReport.HEALTHY);
                return IDLE;
            }
            Disk disk = Disk.of(local.root());
            boolean measuring = isMeasurementDue(disk);
            if (measuring) {
                measure(disk);
                stopOffender(Disk.of(local.root()));
            }
            for (String id : List.copyOf(stoppedUntil.keySet())) {
                enforce(id, disk, measuring);
            }
            boolean low = limits.stream().anyMatch(limit -> limit.isNearlyLow(disk));
            publish(new DiskReport(low, List.copyOf(stoppedUntil.keySet())));
        } catch (IOException e) {
            warn("Cannot watch the disk of " + local.root(), e);
        }
        return POLL;
    }

    private void track(List<String> open) {
        if (open.equals(volumes)) {
            return;
        }
        for (String id : open) {
            if (!volumes.contains(id) && PodCgroups.isStopped(id)) {
                stop(id);
            }
        }
        stoppedUntil.keySet().retainAll(open); // the pods of a fenced volume are being deleted
        stops.keySet().retainAll(open);
        unreleased.keySet().retainAll(open);
        volumes = open;
        measured = null;
    }

    private boolean isMeasurementDue(Disk disk) {
        Disk last = measured;
        return last == null
                || hasPassed(measureAt)
                || limits.stream().anyMatch(limit -> limit.needsMeasurement(last, disk));
    }

    /** @param before the disk before the walk, so that what the walk misses causes another one */
    private void measure(Disk before) {
        long start = System.nanoTime();
        Map<String, Long> capacities = new HashMap<>();
        for (ClaimRecord record : records.all()) {
            if (record.capacity() > 0) {
                capacities.put(record.current().id(), record.capacity());
            }
        }
        samples.keySet().retainAll(volumes);
        for (String id : volumes) {
            try {
                samples.put(id, new Sample(DiskUsage.of(local.data(id)), capacities.getOrDefault(id, Long.MAX_VALUE)));
            } catch (IOException e) {
                warn("Cannot measure the volume " + id, e);
            }
        }
        measured = before;
        measureAt = start + MEASURE.toNanos() + IDLE_FACTOR * (System.nanoTime() - start);
    }

    private void stopOffender(Disk disk) {
        for (DiskLimit limit : limits) {
            Optional<String> offender = limit.findOffender(disk, samples);
            if (offender.isPresent()) {
                stop(offender.get());
                limits.forEach(each -> each.reset(disk, samples));
                return;
            }
        }
    }

    private void stop(String id) {
        unreleased.put(id, System.nanoTime() + URGENT.toNanos());
        if (!stoppedUntil.containsKey(id)) {
            int doublings = Math.min(stops.merge(id, 1, Integer::sum) - 1, MAX_DOUBLINGS);
            Duration delay = FIRST_STOP.multipliedBy(1L << doublings);
            stoppedUntil.put(id, System.nanoTime() + delay.toNanos());
            LOG.error(
                    "The volume {} is filling the disk. Its pods are stopped for at least {} minutes",
                    id,
                    delay.toMinutes());
        }
    }

    private void enforce(String id, Disk disk, boolean measuring) {
        Sample sample = samples.get(id);
        boolean canGrow = sample != null && limits.stream().allMatch(limit -> limit.canGrow(disk, sample));
        try {
            if (canGrow && hasPassed(Objects.requireNonNull(stoppedUntil.get(id)))) {
                PodCgroups.allow(id);
                stoppedUntil.remove(id);
                LOG.info("The volume {} has free space again, so its pods may start", id);
                return;
            }
            PodCgroups.stop(id);
            Long urgentUntil = unreleased.get(id); // each attempt walks the volume, and a failure may be permanent
            boolean releaseDue = urgentUntil != null && (measuring || !hasPassed(urgentUntil));
            if (!canGrow && releaseDue && Preallocation.release(local.data(id))) {
                unreleased.remove(id);
            }
        } catch (IOException e) {
            warn("Cannot limit the volume " + id, e);
        }
    }

    private void publish(DiskReport report) {
        if (!report.equals(published)) {
            presence.publish(
                    DiskReport.PRESENCE_KEY, report.equals(DiskReport.HEALTHY) ? new byte[0] : Json.bytes(report));
            published = report;
        }
    }

    /** Logs at most once a minute, because a failure repeats with each poll. */
    private void warn(String problem, IOException cause) {
        if (hasPassed(warnAt)) {
            LOG.warn("{}; will retry: {}", problem, cause.toString());
            warnAt = System.nanoTime() + MEASURE.toNanos();
        }
    }

    private static boolean hasPassed(long nanoTime) {
        return System.nanoTime() - nanoTime >= 0;
    }
}
