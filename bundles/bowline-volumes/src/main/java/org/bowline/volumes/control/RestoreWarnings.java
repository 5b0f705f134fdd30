package org.bowline.volumes.control;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.plan.Plan;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.Snapshot;

/** Adds to a plan what a restore loses. */
record RestoreWarnings(ClusterVolumes cluster, Instant now, Plan.Builder plan) {
    void describeLoss(Volume current, Snapshot snapshot) {
        String claim = current.source().claim();
        boolean sameVolume = snapshot.source().volume().equals(current.source().volume());
        Instant since = (sameVolume ? snapshot.time() : divergence(current, snapshot)).truncatedTo(ChronoUnit.SECONDS);
        plan.warning("The volume %s loses the changes since %s (%s ago)"
                .formatted(claim, since, Snapshot.describeAge(since, now)));
        if (!sameVolume) {
            plan.warning(
                    "The snapshot %s is of another volume of %s, on %s. Everything written to the current volume on %s is dropped"
                            .formatted(
                                    snapshot.name(),
                                    claim,
                                    cluster.name(snapshot.source().host()),
                                    cluster.name(current.source().host())));
        }
    }

    /**
     * Returns when the claim's data first differed from the snapshot. A returned host's snapshot is taken long after
     * its volume was replaced. A successor that has been erased since is known only from its snapshots.
     */
    private Instant divergence(Volume current, Snapshot snapshot) {
        String claim = current.source().claim();
        String origin = snapshot.source().volume();
        Instant created = cluster.volumes().find(origin).map(Volume::created).orElse(Instant.EPOCH);
        Stream<Instant> recorded = cluster.volumes().in(current.source().namespace()).stream()
                .filter(other -> other.source().claim().equals(claim) && other.use() != Use.UNRECORDED)
                .map(Volume::created);
        Stream<Instant> erased = cluster.snapshots().ofClaim(claim).stream()
                .filter(other -> !other.source().volume().equals(origin))
                .filter(other -> cluster.volumes().find(other.source().volume()).isEmpty())
                .map(Snapshot::time);
        boolean takenInUse = snapshot.trigger() != Snapshot.Trigger.RELEASED && !snapshot.isRecovered();
        Stream<Instant> successors =
                takenInUse ? Stream.empty() : Stream.concat(recorded, erased).filter(created::isBefore);
        return Stream.concat(successors, Stream.of(current.created(), snapshot.time()))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    void describeRecovered(Snapshot chosen) {
        String claim = chosen.source().claim();
        if (chosen.isRecovered()) {
            String holders = chosen.holders().keySet().stream()
                    .map(cluster::name)
                    .sorted()
                    .collect(Collectors.joining(", "));
            plan.warning("The snapshot of %s was recovered, so its origin is not verified. It is stored on %s"
                    .formatted(claim, holders));
        } else {
            Optional<Snapshot> newer = cluster.snapshots().ofClaim(claim).stream()
                    .filter(other -> other.isRecovered() && other.time().isAfter(chosen.time()))
                    .max(Comparator.comparing(Snapshot::time));
            newer.ifPresent(other -> plan.warning(
                    "The snapshot %s of %s is newer. To restore it, select it by name".formatted(other.name(), claim)));
        }
    }
}
