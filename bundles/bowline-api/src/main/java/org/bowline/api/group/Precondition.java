package org.bowline.api.group;

import java.util.Objects;

/**
 * A condition that must hold when a log entry is applied. Otherwise, none of the entry's changes are applied.
 *
 * @param slice the slice name, which may belong to another module. Use {@link #MEMBERS} with a host id as the key to
 *     check a member's link number
 * @param key the key within the slice
 * @param revision the revision that the value must have, or {@link #ABSENT} if the key must not exist
 */
public record Precondition(String slice, String key, long revision) {
    /** A special revision that requires the key to be absent. */
    public static final long ABSENT = 0;

    /** The name of the built-in slice of members. It can be used only in preconditions. */
    public static final String MEMBERS = "members";

    public Precondition {
        Objects.requireNonNull(slice, "slice");
        Objects.requireNonNull(key, "key");
        if (revision < 0) {
            throw new IllegalArgumentException("the revision must not be negative, but is " + revision);
        }
    }
}
