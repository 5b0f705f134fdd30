package org.bowline.snapshots.state;

import java.util.List;
import java.util.Map;
import org.bowline.api.identity.HostId;

/**
 * Which hosts have which snapshots at one moment.
 *
 * @param reports the reports of the reachable hosts
 */
public record Copies(Map<HostId, HolderReport> reports) {
    /** Returns the reachable hosts that have the whole snapshot on disk, sorted by id. */
    public List<HostId> of(Snapshot snapshot) {
        return snapshot.holders().entrySet().stream()
                .filter(holder -> isReachable(holder.getKey())
                        && reports.get(holder.getKey()).hasCompleted(holder.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Like {@link #of}, but without the volume's own host. */
    public List<HostId> elsewhere(Snapshot snapshot) {
        return of(snapshot).stream()
                .filter(host -> !host.equals(snapshot.source().host()))
                .toList();
    }

    public boolean isReachable(HostId host) {
        return reports.containsKey(host);
    }

    public boolean isFull(HostId host) {
        return isReachable(host) && reports.get(host).full();
    }

    /** Returns why a host cannot copy snapshots, or an empty string. */
    public String problem(HostId host) {
        return isReachable(host) ? reports.get(host).problem() : "it is unreachable";
    }
}
