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

        /** A host takes one snapshot at a time, and a namespace names one at a time. */
        boolean conflictsWith(Task other) {
            return namespace().equals(other.namespace()) || hosts().equals(other.hosts());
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
            if (needsLastSnapshot(volume)) {
                upcoming.add(new Upcoming(new Task(List.of(volume.source()), Trigger.RELEASED), Duration.ZERO));
            }
        }
        upcoming.sort(Comparator.comparing(Upcoming::delay));
        return upcoming;
    }

    /** All volumes of a namespace are snapshotted as soon as one is due, so that they can be restored together. */
    private Optional<Upcoming> nextPeriodic(String namespace) {
        List<Volume> volumes = cluster.volumes().in(namespace).stream()
                .filter(volume -> volume.isBound() && isReachable(volume) && !awaitsBackup(volume.source()))
                .toList();
        Task task = new Task(volumes.stream().map(Volume::source).toList(), Trigger.SCHEDULED);
        Optional<Duration> earliest = volumes.stream().map(this::untilDue).min(Comparator.naturalOrder());
        return earliest.map(delay -> new Upcoming(task, delay));
    }

    private Duration untilDue(Volume volume) {
        Optional<Snapshot> newest = cluster.snapshots().newest(volume.source());
        if (newest.isPresent()) {
            return cluster.policy().interval().minus(newest.get().age(now));
        }
        return FIRST_SNAPSHOT.minus(Duration.between(volume.created(), now).abs());
    }

    private boolean needsLastSnapshot(Volume volume) {
        return volume.use() == VolumeIndex.Use.REPLACED
                && volume.hasFiles()
                && isReachable(volume)
                && !cluster.snapshots().newestIs(volume.source(), Trigger.RELEASED);
    }

    private boolean isReachable(Volume volume) {
        return cluster.copies().isReachable(volume.source().host());
    }

    private boolean awaitsBackup(Source volume) {
        return cluster.snapshots().newestIs(volume, Trigger.BACKUP);
    }

    /** Returns the hosts with volumes that are lost or removed, and whose agents are unreachable. */
    Set<HostId> lostHosts() {
        return cluster.volumes().all().stream()
                .map(volume -> volume.source().host())
                .filter(host -> cluster.isGone(host) && !cluster.copies().isReachable(host))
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
        for (Source volume : cluster.volumes().bound(namespace)) {
            boolean hasSnapshot = cluster.snapshots().newest(volume).isPresent();
            if (awaitsBackup(volume) || (automatic && hasSnapshot && lost.contains(volume.host()))) {
                due.add(volume);
            }
        }
        return due;
    }
}
