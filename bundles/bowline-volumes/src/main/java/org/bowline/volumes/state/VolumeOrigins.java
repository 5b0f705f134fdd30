package org.bowline.volumes.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Slice;
import org.bowline.volumes.api.Origin;

/** The {@link Origin} of each volume's data, in the group's state. Thread-safe. Only {@link #set} blocks. */
public final class VolumeOrigins {
    private final Group group;
    private final Slice<Origin> slice;
    private final Supplier<SnapshotIndex> snapshots;

    VolumeOrigins(Group group, Supplier<SnapshotIndex> snapshots) {
        this.group = group;
        this.snapshots = snapshots;
        slice = group.slice("volume-origins", Origin.class);
    }

    public Optional<Origin> of(String volume) {
        return slice.get(volume).map(Entry::value);
    }

    Change put(String volume, Origin origin) {
        return slice.put(volume, origin);
    }

    /**
     * Sets the origin of at least one volume.
     *
     * @param exists selects the other volumes whose entries are kept
     */
    public void set(Set<String> volumes, Origin origin, Predicate<String> exists) throws IOException {
        List<Change> changes = new ArrayList<>();
        for (String volume : slice.all().keySet()) {
            // The new volume of a restore or a move has a snapshot before it is recorded.
            if (!exists.test(volume) && snapshots.get().ofVolume(volume).isEmpty()) {
                changes.add(slice.remove(volume));
            }
        }
        volumes.forEach(volume -> changes.add(put(volume, origin)));
        group.commit(new Commit(changes, List.of(), Actor.SYSTEM));
    }
}
