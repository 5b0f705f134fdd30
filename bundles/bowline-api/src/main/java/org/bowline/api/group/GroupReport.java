package org.bowline.api.group;

import java.util.Objects;

/**
 * The group that a host belongs to, published in presence as JSON under {@link #KEY}. After a takeover, members may be
 * in different groups.
 *
 * @param revision the latest revision that the host has applied; may be up to a second out of date
 */
public record GroupReport(String id, long generation, long revision) {
    /** The presence key of the report. */
    public static final String KEY = "group";

    /**
     * The presence key that a host sets while it waits to rejoin after a restore, or after its Raft log was damaged.
     */
    public static final String RESTORED = "restored";

    public GroupReport {
        Objects.requireNonNull(id, "id");
    }
}
