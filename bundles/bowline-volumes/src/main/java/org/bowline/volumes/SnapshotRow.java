package org.bowline.volumes;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.Snapshot;

/**
 * The snapshot of one volume.
 *
 * @param name shared by the snapshots that were taken together in a namespace
 * @param label why the snapshot was taken, for users, such as "Before a change, at version 1.2.0"
 * @param claim as {@code namespace/name}
 * @param volume the id of the volume, which may since have been replaced or erased
 * @param application the application, version and revision that wrote the data, if known
 * @param bytes the total size of the files
 * @param pauseMillis how long the pods were paused
 * @param copies the names of the reachable hosts that have the whole snapshot; empty if none has its key
 * @param keyHolders the names of the reachable hosts that can decrypt the snapshot
 * @param verified when the least recently verified copy was last read back from disk; empty if one has not been read
 *     back since the snapshot was taken
 */
public record SnapshotRow(
        String name,
        String label,
        String claim,
        String volume,
        Optional<String> application,
        Snapshot.Trigger trigger,
        Instant time,
        long bytes,
        long pauseMillis,
        List<String> copies,
        List<String> keyHolders,
        Optional<Instant> verified) {
    static SnapshotRow of(Snapshot snapshot, List<HostId> holders, Copies copies, Function<HostId, String> names) {
        return new SnapshotRow(
                snapshot.name(),
                label(snapshot.trigger(), snapshot.origin()),
                snapshot.source().claim(),
                snapshot.source().volume(),
                snapshot.origin().map(Origin::describe),
                snapshot.trigger(),
                snapshot.time().truncatedTo(ChronoUnit.SECONDS),
                snapshot.contents().bytes(),
                snapshot.contents().pauseMillis(),
                copies.hasKey(snapshot) ? holders.stream().map(names).sorted().toList() : List.of(),
                copies.reachableKeyHolders(snapshot).stream()
                        .map(names)
                        .sorted()
                        .toList(),
                copies.verified(snapshot));
    }

    static String label(Snapshot.Trigger trigger, Optional<Origin> origin) {
        return switch (trigger) {
            case SCHEDULED -> "Scheduled";
            case MANUAL -> "Manual";
            case BEFORE_UPGRADE ->
                origin.map(one -> "Before a change, at version " + one.version())
                        .orElse("Before a change");
            case TRANSFER -> "For a restore, move or backup";
            case PRECOPY -> "First copy for a move";
            case BACKUP -> "From a site backup";
            case RELEASED -> "Last state of a volume";
            case RECOVERED -> "Recovered after a takeover";
        };
    }
}
