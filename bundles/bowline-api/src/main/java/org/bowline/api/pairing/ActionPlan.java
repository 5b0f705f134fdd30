package org.bowline.api.pairing;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;

/**
 * The result of a dry run of an action, shown before the user confirms it.
 *
 * @param action the planned action
 * @param changes the changes on each host, starting with the host that performs the action
 * @param stays descriptions of what remains unchanged, one per line
 * @param refused why the action is not allowed now; empty if it is allowed
 */
public record ActionPlan(Action action, List<Change> changes, List<String> stays, Optional<Reason> refused) {
    public ActionPlan {
        changes = List.copyOf(changes);
        stays = List.copyOf(stays);
    }

    /** An action that can be planned. */
    public enum Action {
        /** Unlinks a follower, or this host if no host is specified. */
        @JsonProperty("unlink")
        UNLINK,
        /** Removes a host that will not return. */
        @JsonProperty("forget")
        FORGET,
        /** Makes this host the leader of a group whose leader was lost. */
        @JsonProperty("take-over")
        TAKE_OVER,
        /** Makes this leader step down and follow the host that took over. */
        @JsonProperty("yield")
        YIELD,
        /** Stops token generation on this host. */
        @JsonProperty("stop-leading")
        STOP_LEADING,
        /** Gives this host a new key because it is a clone of another host. */
        @JsonProperty("new-identity")
        NEW_IDENTITY
    }

    /**
     * A change on one host.
     *
     * @param host the host name
     * @param what a human-readable description of the change
     */
    public record Change(String host, String what) {}
}
