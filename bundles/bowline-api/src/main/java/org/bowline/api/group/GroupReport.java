package org.bowline.api.group;

import java.util.Objects;

/**
 * The group that a host is in, as it reports it in presence under {@link #KEY}, as JSON. After a takeover, members may
 * be in different groups.
 *
 * @param revision the newest entry that the host has applied; up to a second old
 */
public record GroupReport(String id, long generation, long revision) {
    /** The key in presence. */
    public static final String KEY = "group";

    /** A host has this key in presence while it waits to rejoin after a restore, or after its Raft log was damaged. */
    public static final String RESTORED = "restored";

    public GroupReport {
        Objects.requireNonNull(id, "id");
    }
}
