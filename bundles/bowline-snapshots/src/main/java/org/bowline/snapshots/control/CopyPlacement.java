package org.bowline.snapshots.control;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.identity.HostId;
import org.bowline.snapshots.state.Policy;
import org.bowline.snapshots.state.Retention;
import org.bowline.snapshots.state.Snapshot;

/**
 * Decides which hosts should store which snapshots. Does not block.
 *
 * @param evict the hosts that each give up their oldest snapshot that is not essential
 */
record CopyPlacement(ClusterVolumes cluster, Policy policy, Set<HostId> evict) {
    /**
     * Returns the holders of each snapshot. A snapshot without holders is deleted.
     *
     * @param snapshots newest first
     */
    Map<Snapshot, Set<HostId>> place(List<Snapshot> snapshots) {
        Set<String> replaced =
                cluster.replaced().stream().map(Snapshot.Source::volume).collect(Collectors.toSet());
        Map<Snapshot, Set<HostId>> holders = new TreeMap<>(Comparator.comparing(Snapshot::number));
        Set<Snapshot> essential = new HashSet<>();
        for (List<Snapshot> ofClaim : snapshots.stream()
                .collect(Collectors.groupingBy(one -> one.source().claim()))
                .values()) {
            Retention retention = new Retention(ofClaim, replaced, cluster.copies());
            Set<Snapshot> kept = retention.kept(policy);
            essential.addAll(retention.essential());
            Optional<Snapshot> newest = ofClaim.stream()
                    .filter(one -> one.trigger() != Snapshot.Trigger.RELEASED)
                    .findFirst();
            ofClaim.forEach(one -> holders.put(
                    one, kept.contains(one) ? holders(one, newest.equals(Optional.of(one))) : new HashSet<>()));
        }
        Set<HostId> evicted = new HashSet<>();
        holders.forEach((snapshot, hosts) ->
                hosts.removeIf(host -> evict.contains(host) && !essential.contains(snapshot) && evicted.add(host)));
        return holders;
    }

    /** The newest snapshot is copied again when a holder is lost; the others only when it leaves the cluster. */
    private Set<HostId> holders(Snapshot snapshot, boolean newest) {
        Set<HostId> hosts = new HashSet<>(snapshot.holders().keySet());
        List<HostId> complete = cluster.copies().of(snapshot);
        if (!complete.isEmpty() && (newest || !hosts.stream().allMatch(cluster::isStaying))) {
            for (HostId candidate : cluster.copyTargets(snapshot.source(), Integer.MAX_VALUE)) {
                if (hosts.stream()
                                .filter(host -> cluster.isStaying(host) && !cluster.isGone(host))
                                .count()
                        <= policy.copies()) {
                    hosts.add(candidate);
                }
            }
        }
        if (complete.stream().anyMatch(cluster::isStaying)) {
            hosts.removeIf(
                    host -> !cluster.isStaying(host) && !cluster.leaving().contains(host));
        }
        return hosts;
    }
}
