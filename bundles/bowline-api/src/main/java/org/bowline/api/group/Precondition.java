package org.bowline.api.group;

import java.util.Objects;

/**
 * What must hold at the moment an entry is applied, or the whole entry has no effect.
 *
 * @param slice may be another module's; {@link #MEMBERS} with a host id as key asks for the member's link number
 * @param key within the slice
 * @param revision the revision that the entry at that key must have; {@link #ABSENT} if there must be none
 */
public record Precondition(String slice, String key, long revision) {
    /** There must be no entry. */
    public static final long ABSENT = 0;

    /** The group's own slice of members; only preconditions may name it. */
    public static final String MEMBERS = "members";

    public Precondition {
        Objects.requireNonNull(slice, "slice");
        Objects.requireNonNull(key, "key");
        if (revision < 0) {
            throw new IllegalArgumentException("the revision must not be negative, but is " + revision);
        }
    }
}
