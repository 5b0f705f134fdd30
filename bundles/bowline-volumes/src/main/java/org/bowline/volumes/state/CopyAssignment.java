package org.bowline.volumes.state;

import java.util.Objects;

/**
 * The change of the catalog that made a host store a snapshot.
 *
 * @param group the id of the group that made the change
 */
public record CopyAssignment(String group, long serial, Snapshot snapshot) {
    public CopyAssignment {
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(snapshot, "snapshot");
    }
}
