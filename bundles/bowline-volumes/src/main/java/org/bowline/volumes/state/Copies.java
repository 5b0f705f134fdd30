package org.bowline.volumes.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.identity.HostId;

/**
 * Which hosts have which snapshots at one moment.
 *
 * @param reports the reports of the reachable hosts
 * @param keys the ids of the master keys that each linked host has
 * @param backedUp the ids of the master keys in the last site backup
 */
public record Copies(Map<HostId, HolderReport> reports, Map<HostId, Set<String>> keys, Set<String> backedUp) {
    /** Returns the reachable hosts that have the whole snapshot on disk, sorted by id. */
    public List<HostId> of(Snapshot snapshot) {
        return snapshot.holders().entrySet().stream()
                .filter(holder -> hasCompleted(holder.getKey(), holder.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private boolean hasCompleted(HostId host, long serial) {
        HolderReport report = reports.get(host);
        return report != null && report.hasCompleted(serial);
    }

    /** Like {@link #of}, but without the volume's own host. */
    public List<HostId> elsewhere(Snapshot snapshot) {
        return of(snapshot).stream()
                .filter(host -> !host.equals(snapshot.source().host()))
                .toList();
    }

    /** Returns whether reachable hosts have the whole snapshot and its key. */
    public boolean isAvailable(Snapshot snapshot) {
        return !of(snapshot).isEmpty() && hasKey(snapshot);
    }

    /** Like {@link #isAvailable}, but ignores the copy on the volume's own host. */
    public boolean isAvailableElsewhere(Snapshot snapshot) {
        return !elsewhere(snapshot).isEmpty() && hasKey(snapshot);
    }

    /** Returns whether a reachable host can decrypt the snapshot. */
    public boolean hasKey(Snapshot snapshot) {
        return !reachableKeyHolders(snapshot).isEmpty();
    }

    /** Returns whether a linked host can decrypt the snapshot, even if it is unreachable now. */
    public boolean hasLinkedKeyHolder(Snapshot snapshot) {
        return !keyHolders(snapshot).isEmpty();
    }

    /** Returns whether a site backup can decrypt the snapshot, provided that the user still has that file. */
    public boolean hasBackedUpKey(Snapshot snapshot) {
        return backedUp.contains(snapshot.key().master());
    }

    public List<HostId> reachableKeyHolders(Snapshot snapshot) {
        return keyHolders(snapshot).stream().filter(this::isReachable).toList();
    }

    /** Returns the linked hosts that can decrypt the snapshot, including unreachable ones. */
    public List<HostId> keyHolders(Snapshot snapshot) {
        return keys.entrySet().stream()
                .filter(holder -> holder.getValue().contains(snapshot.key().master()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns when the least recently verified of a snapshot's reachable copies was read back, or empty if one has not
     * been read back since the snapshot was taken. Such a copy's chunks were hashed only when they were stored.
     */
    public Optional<Instant> verified(Snapshot snapshot) {
        List<Instant> times = new ArrayList<>();
        for (HostId host : of(snapshot)) {
            HolderReport report = reports.get(host);
            if (report == null || report.verified() == null || report.verified().isBefore(snapshot.time())) {
                return Optional.empty();
            }
            times.add(report.verified());
        }
        return times.stream().min(Comparator.naturalOrder());
    }

    /** Returns whether each holder has its copy, has reported a problem, or is unreachable. */
    public boolean isSettled(Snapshot snapshot) {
        List<HostId> complete = of(snapshot);
        return snapshot.holders().keySet().stream()
                .allMatch(host -> complete.contains(host) || !problem(host).isEmpty());
    }

    public boolean isReachable(HostId host) {
        return reports.containsKey(host);
    }

    public boolean isFull(HostId host) {
        HolderReport report = reports.get(host);
        return report != null && report.full();
    }

    /** Returns why a host cannot copy snapshots, or an empty string. */
    public String problem(HostId host) {
        HolderReport report = reports.get(host);
        return report != null ? report.problem() : "it is unreachable";
    }
}
