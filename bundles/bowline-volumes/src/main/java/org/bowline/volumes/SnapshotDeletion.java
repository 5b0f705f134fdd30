package org.bowline.volumes;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Plan;
import org.bowline.volumes.control.ClaimWarnings;
import org.bowline.volumes.control.ClusterVolumes;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.state.SnapshotRefusals;

/** The snapshots that a request deletes, and its description for the user. */
record SnapshotDeletion(List<Snapshot> snapshots, Plan plan) {
    /**
     * Plans a deletion. A pure function.
     *
     * @throws RefusedException {@code NOT_FOUND} unless the namespace has a snapshot with each name, or
     *     {@link SnapshotRefusals#AWAITS_BACKUP}
     */
    static SnapshotDeletion of(ClusterVolumes cluster, String namespace, List<String> names) throws RefusedException {
        SnapshotIndex index = cluster.snapshots();
        Copies copies = cluster.copies();
        List<Snapshot> deleted = index.inNamespace(namespace).stream()
                .filter(snapshot -> names.contains(snapshot.name()))
                .toList();
        Set<String> found = deleted.stream().map(Snapshot::name).collect(Collectors.toSet());
        if (deleted.isEmpty() || !found.containsAll(names)) {
            throw new RefusedException(
                    Refusal.NOT_FOUND, "The namespace has no snapshot with that name; see snapshot:list");
        }
        Plan.Builder plan = Plan.titled("Delete snapshots of " + namespace);
        Set<String> claims = new TreeSet<>();
        for (Snapshot snapshot : deleted) {
            String claim = snapshot.source().claim();
            // Only this snapshot keeps pods from mounting what the old site has left on the host.
            if (snapshot.trigger() == Snapshot.Trigger.BACKUP && cluster.awaitsBackup(snapshot.source())) {
                throw new RefusedException(
                        SnapshotRefusals.AWAITS_BACKUP, claim + " still needs the snapshot " + snapshot.name());
            }
            claims.add(claim);
            plan.change("", "The snapshot " + snapshot.name() + " of " + claim + " is deleted from all hosts");
            plan.basedOn(Long.toString(snapshot.number()));
        }
        ClaimWarnings warnings = new ClaimWarnings();
        for (String claim : claims) {
            List<Snapshot> remaining = index.ofClaim(claim).stream()
                    .filter(other -> !found.contains(other.name()) && copies.isAvailable(other))
                    .toList();
            if (remaining.isEmpty()) {
                warnings.add("No reachable snapshot of ", claim, " remains");
                plan.basedOn(claim);
            } else if (remaining.stream().allMatch(Snapshot::isRecovered)) {
                warnings.add("Only recovered snapshots of ", claim, " remain, which are never restored automatically");
                plan.basedOn("recovered " + claim);
            } else {
                for (String volume : volumesWithoutSnapshots(claim, deleted, remaining)) {
                    warnings.add("No reachable snapshot of ", "the volume " + volume + " of " + claim, " remains");
                    plan.basedOn(volume);
                }
            }
        }
        warnings.addTo(plan);
        warnOfRetakenSnapshots(plan, cluster, namespace, Set.copyOf(deleted));
        return new SnapshotDeletion(deleted, plan.build());
    }

    private static void warnOfRetakenSnapshots(
            Plan.Builder plan, ClusterVolumes before, String namespace, Set<Snapshot> deleted) {
        ClusterVolumes after = before.with(new SnapshotIndex(before.snapshots().find(one -> !deleted.contains(one))));
        for (Volume volume : before.volumes().in(namespace)) {
            if (!before.needsLastSnapshot(volume) && after.needsLastSnapshot(volume)) {
                Snapshot.Source source = volume.source();
                plan.warning(
                        "A volume of %s still exists on %s, so its last snapshot is taken again. To free the space, first run volume:delete %s"
                                .formatted(source.claim(), before.name(source.host()), source.volume()));
            }
        }
    }

    /** The snapshots of a claim's other volumes may contain entirely different data. */
    private static Set<String> volumesWithoutSnapshots(String claim, List<Snapshot> deleted, List<Snapshot> remaining) {
        Set<String> volumes = deleted.stream()
                .map(Snapshot::source)
                .filter(source -> source.claim().equals(claim))
                .map(Snapshot.Source::volume)
                .collect(Collectors.toCollection(TreeSet::new));
        remaining.forEach(snapshot -> volumes.remove(snapshot.source().volume()));
        return volumes;
    }
}
