package org.bowline.volumes;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.state.Snapshot;

/**
 * The snapshot of one volume.
 *
 * @param name shared by the snapshots that were taken together in a namespace
 * @param claim as {@code namespace/name}
 * @param bytes the total size of the files
 * @param pauseMillis how long the pods were paused
 * @param copies the names of the reachable hosts that have the whole snapshot
 */
public record SnapshotRow(
        String name,
        String claim,
        Snapshot.Trigger trigger,
        Instant time,
        long bytes,
        long pauseMillis,
        List<String> copies) {
    static SnapshotRow of(Snapshot snapshot, List<HostId> holders, Function<HostId, String> names) {
        return new SnapshotRow(
                snapshot.name(),
                snapshot.source().claim(),
                snapshot.trigger(),
                snapshot.time().truncatedTo(ChronoUnit.SECONDS),
                snapshot.contents().bytes(),
                snapshot.contents().pauseMillis(),
                holders.stream().map(names).sorted().toList());
    }
}
