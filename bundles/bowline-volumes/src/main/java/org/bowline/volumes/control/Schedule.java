package org.bowline.volumes.control;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.control.VolumeIndex.Fault;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;

/** Decides which snapshots and restores are due without a request. A pure function of its components. */
record Schedule(ClusterVolumes cluster, Instant now) {
    private static final Duration FIRST_SNAPSHOT = Duration.ofMinutes(1); // lets a new database initialise itself

    /** Volumes of one namespace that are snapshotted together. */
    record Task(List<Source> volumes, Trigger trigger) {
        String namespace() {
            return volumes.get(0).namespace();
        }

        /**
         * A host takes one snapshot at a time, and a namespace has one reported failure. A host can invent an
         * unrecorded volume in any namespace, so that must not delay other hosts.
         */
        boolean conflictsWith(Task other) {
            boolean recorded = trigger != Trigger.RECOVERED && other.trigger != Trigger.RECOVERED;
            return (recorded && namespace().equals(other.namespace())) || hosts().equals(other.hosts());
        }

        private Set<HostId> hosts() {
            return volumes.stream().map(Source::host).collect(Collectors.toSet());
        }
    }

    /** @param delay the time until the task is due; negative if it is overdue */
    record Upcoming(Task task, Duration delay) {
        boolean isDue() {
            return delay.compareTo(Duration.ZERO) <= 0;
        }
    }

    /** Returns the next snapshots, with the most overdue one first. */
    List<Upcoming> snapshots() {
        List<Upcoming> upcoming = new ArrayList<>();
        for (String namespace : cluster.volumes().namespaces()) {
            if (!cluster.policy().excludes(namespace)) {
                nextPeriodic(namespace).ifPresent(upcoming::add);
            }
        }
        for (Volume volume : cluster.volumes().all()) {
            if (isReadable(volume) && cluster.needsLastSnapshot(volume)) {
                Trigger trigger = volume.use() == Use.UNRECORDED ? Trigger.RECOVERED : Trigger.RELEASED;
                // A new volume is unused until its claim has been bound.
                boolean mayBeBinding =
                        volume.use() == Use.UNUSED && !cluster.nodes().isEmpty();
                Duration delay = mayBeBinding ? untilFirst(volume) : Duration.ZERO;
                upcoming.add(new Upcoming(
                        new Task(List.of(volume.source()), trigger), delay.isNegative() ? Duration.ZERO : delay));
            }
        }
        upcoming.sort(Comparator.comparing(Upcoming::delay));
        return upcoming;
    }

    /** All volumes of a namespace are snapshotted as soon as one is due, so that they can be restored together. */
    private Optional<Upcoming> nextPeriodic(String namespace) {
        List<Volume> volumes = cluster.volumes().in(namespace).stream()
                .filter(volume -> volume.isBound() && isReadable(volume) && !cluster.awaitsBackup(volume.source()))
                .toList();
        Task task = new Task(volumes.stream().map(Volume::source).toList(), Trigger.SCHEDULED);
        Optional<Duration> earliest = volumes.stream().map(this::untilDue).min(Comparator.naturalOrder());
        return earliest.map(delay -> new Upcoming(task, delay));
    }

    private Duration untilDue(Volume volume) {
        Optional<Snapshot> newest = cluster.snapshots().newest(volume.source());
        if (newest.isEmpty()) {
            return untilFirst(volume);
        }

        return cluster.policy().interval().minus(newest.get().age(now));
    }

    private Duration untilFirst(Volume volume) {
        return FIRST_SNAPSHOT.minus(Duration.between(volume.created(), now).abs());
    }

    private boolean isReadable(Volume volume) {
        return volume.fault() == Fault.NONE
                && cluster.copies().isReachable(volume.source().host());
    }

    /**
     * Returns the hosts with volumes that are lost or removed, and whose agents are unreachable. A host that Bowline is
     * rebooting does not count.
     */
    Set<HostId> lostHosts() {
        return cluster.volumes().all().stream()
                .map(volume -> volume.source().host())
                .filter(host -> cluster.isGone(host) && !cluster.copies().isReachable(host))
                .filter(host -> !cluster.isRebooting(host))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the volumes of a namespace to restore now.
     *
     * @param lost the hosts that have been lost for the policy's delay
     */
    List<Source> restores(String namespace, Set<HostId> lost) {
        boolean automatic = cluster.policy().autoRestore().contains(namespace);
        List<Source> due = new ArrayList<>();
        for (Volume volume : cluster.volumes().in(namespace)) {
            Source source = volume.source();
            // The snapshots of a superseded volume are older than the data that a user has to choose from.
            boolean restorable = volume.isBound()
                    && volume.fault() != Fault.SUPERSEDED
                    && cluster.snapshots().newest(source).isPresent();
            if (cluster.awaitsBackup(source) || (automatic && restorable && lost.contains(source.host()))) {
                due.add(source);
            }
        }
        return due;
    }
}
