package org.bowline.api.group;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * Changes that only this host had accepted when it followed a takeover. They are stored in {@code group/aside/} and can
 * be listed, but are never merged.
 *
 * @param id the id of this record
 * @param group the id of the group in which the changes were made
 * @param generation the generation of that group
 * @param successor the id of the group that this host followed instead
 * @param time when the changes were set aside, according to this host's clock
 * @param items the changes that are missing from the successor group
 */
public record SetAsideChanges(
        String id, String group, long generation, String successor, Instant time, List<Item> items) {
    public SetAsideChanges {
        items = List.copyOf(items);
    }

    /** The type of a set-aside change. */
    public enum Type {
        /** A value was written. */
        @JsonProperty("put")
        PUT,
        /** A host was admitted, or its facts were updated. */
        @JsonProperty("admitted")
        ADMITTED,
        /** A host was removed from the group. */
        @JsonProperty("expelled")
        EXPELLED
    }

    /**
     * A single change that only this host accepted.
     *
     * @param slice the slice name, or {@link Precondition#MEMBERS} for a membership change
     * @param key the key within the slice, or the host id for a membership change
     * @param value the JSON value, or null if a host was removed
     * @param revision the revision of the commit
     * @param actor who requested the change, or null if unknown
     * @param host the host on which the change was requested, or null if unknown
     * @param time the commit time according to that host's clock, or null if unknown
     */
    public record Item(
            Type what,
            String slice,
            String key,
            byte @Nullable [] value,
            long revision,
            @Nullable Actor actor,
            @Nullable HostId host,
            @Nullable Instant time) {}
}
