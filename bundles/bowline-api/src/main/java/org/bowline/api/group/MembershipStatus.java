package org.bowline.api.group;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A host's membership status in a group. Every host reports this to any authenticated peer that asks.
 *
 * @param state the membership state
 * @param groupId the id of the responding host's group
 * @param generation the generation of that group
 * @param revision the link number of a member, or the revision at which the host stopped being a member
 * @param successor the takeover that the responding host follows, or null if the requested group was not taken over
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MembershipStatus(
        State state,
        String groupId,
        long generation,
        long revision,
        @Nullable Takeover successor) {
    /** The possible membership states. */
    public enum State {
        /** The host is a member. */
        MEMBER,
        /** The host is not a member, or is no longer one. */
        OUT,
        /** The requested group was taken over, and the responding host follows the takeover. */
        RETIRED,
        /** The responding host has never belonged to the requested group. */
        OTHER_GROUP
    }
}
