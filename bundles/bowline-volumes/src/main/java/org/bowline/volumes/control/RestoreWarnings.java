package org.bowline.volumes.control;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.Snapshot;

/** Describes what a restore loses. */
record RestoreWarnings(ClusterVolumes cluster, Instant now, ClaimWarnings warnings) {
    void describeLoss(Volume current, Snapshot snapshot) {
        String claim = current.source().claim();
        boolean sameVolume = snapshot.source().volume().equals(current.source().volume());
        Instant since = (sameVolume ? snapshot.time() : divergence(current, snapshot)).truncatedTo(ChronoUnit.SECONDS);
        String age = Snapshot.describeAge(since, now);
        warnings.add("Restoring ", claim, " loses the changes since %s (%s ago)".formatted(since, age));
        if (!sameVolume) {
            warnings.add(
                    "The snapshot " + snapshot.name() + " is of another volume of ",
                    claim,
                    ", on %s. Everything written to the current volume on %s is dropped"
                            .formatted(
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
            warnings.add(
                    "The snapshot of ",
                    claim,
                    " was recovered, so its origin is not verified. It is stored on " + holders);
        } else {
            Optional<Snapshot> newer = cluster.snapshots().ofClaim(claim).stream()
                    .filter(other -> other.isRecovered() && other.time().isAfter(chosen.time()))
                    .max(Comparator.comparing(Snapshot::time));
            newer.ifPresent(other -> warnings.add(
                    "The snapshot " + other.name() + " of ", claim, " is newer. To restore it, select it by name"));
        }
    }
}
