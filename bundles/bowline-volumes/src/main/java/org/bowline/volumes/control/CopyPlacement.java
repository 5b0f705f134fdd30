package org.bowline.volumes.control;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotRetention;

/**
 * Decides which hosts should store which snapshots. A pure function of its components.
 *
 * @param evict the hosts that each give up their oldest snapshot that is not essential
 */
record CopyPlacement(ClusterVolumes cluster, Set<HostId> evict) {
    /** Returns the holders of each snapshot, oldest first. A snapshot without holders is deleted. */
    Map<Snapshot, Set<HostId>> place() {

        Map<Snapshot, Set<HostId>> holders = new TreeMap<>(Comparator.comparingLong(Snapshot::number));
        Set<Snapshot> essential = new HashSet<>();
        for (String claim : cluster.snapshots().claims()) {
            List<Snapshot> snapshots = cluster.snapshots().ofClaim(claim).stream()
                    .filter(snapshot -> !snapshot.isRecovered())
                    .toList();
            SnapshotRetention retention = new SnapshotRetention(snapshots, cluster.copies());
            Set<Snapshot> kept = retention.kept(cluster.policy());
            essential.addAll(retention.essential());

            for (Snapshot snapshot : snapshots) {
                boolean replenish =
                        cluster.snapshots().newest(snapshot.source()).equals(Optional.of(snapshot));
                holders.put(snapshot, kept.contains(snapshot) ? holders(snapshot, replenish) : Set.of());
            }
        }
        for (Snapshot recovered : cluster.snapshots().find(Snapshot::isRecovered)) {
            holders.put(recovered, holders(recovered, false));
            essential.add(recovered);
        }
        // The controller leaves these alone while their job is running.
        cluster.snapshots().precopies().forEach(precopy -> holders.put(precopy, Set.of()));
        for (HostId host : evict) {
            evictOldest(host, holders, essential);
        }
        return holders;
    }

    private static void evictOldest(HostId host, Map<Snapshot, Set<HostId>> holders, Set<Snapshot> essential) {
        for (Map.Entry<Snapshot, Set<HostId>> placed : holders.entrySet()) {
            if (placed.getValue().contains(host) && !essential.contains(placed.getKey())) {
                placed.getValue().remove(host);
                return;
            }
        }
    }

    /** @param replenish whether to make up for lost or missing copies even if no holder leaves the cluster */
    private Set<HostId> holders(Snapshot snapshot, boolean replenish) {
        Set<HostId> hosts = new HashSet<>(snapshot.holders().keySet());
        List<HostId> complete = cluster.copies().of(snapshot);
        boolean holderLeaves = !hosts.stream().allMatch(cluster::isStaying);
        if (!complete.isEmpty() && (replenish || holderLeaves)) {
            hosts.addAll(additionalHolders(snapshot));
        }
        if (complete.stream().anyMatch(cluster::isStaying)) {
            boolean redundant = isProtectedByNodes(snapshot);
            hosts.removeIf(
                    host -> hasLeft(host) && (redundant || !cluster.names().containsKey(host)));
        }
        return hosts;
    }

    /** Until then, the hosts outside the cluster have the only copies that survive the loss of the volume's host. */
    private boolean isProtectedByNodes(Snapshot snapshot) {
        return cluster.policy().copies() == 0
                || (cluster.nodes().size() > 1
                        && cluster.copies().elsewhere(snapshot).stream().anyMatch(cluster::isStaying));
    }

    private List<HostId> additionalHolders(Snapshot snapshot) {
        Set<HostId> current = snapshot.holders().keySet();
        long working = current.stream()
                .filter(host -> cluster.isStaying(host) && !cluster.isGone(host))
                .count();
        long missing = 1 + cluster.policy().copies() - working; // the original and its copies
        if (missing <= 0) {
            return List.of();
        }
        List<HostId> targets = cluster.copyTargets(snapshot.source(), Integer.MAX_VALUE);
        if (targets.isEmpty()) { // at most the volume's own host is left, which may have given up its copy
            targets = cluster.available().map(Node::host).toList();
        }
        return targets.stream()
                .filter(host -> !current.contains(host))
                .limit(missing)
                .toList();
    }

    private boolean hasLeft(HostId host) {
        return !cluster.isStaying(host) && !cluster.leaving().contains(host);
    }
}
