package org.bowline.api.update;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Optional;
import org.bowline.api.identity.HostId;

/**
 * One host's progress in a rollout.
 *
 * @param host the host id
 * @param name the host name
 * @param wave 0 for the canary; hosts in the same wave are updated concurrently
 * @param state the current state
 * @param reason why the host is blocked or has rolled back; empty if there is no problem
 * @param since when the host reached this state, according to the clock of the leader that recorded it
 */
public record HostRollout(HostId host, String name, int wave, State state, Optional<String> reason, Instant since) {
    /** The state of a host in a rollout. */
    public enum State {
        /** The host's wave has not started yet. */
        @JsonProperty("waiting")
        WAITING,
        /** The host is unreachable. It installs the group's release when it is back online. */
        @JsonProperty("away")
        AWAY,
        /** The host is fetching, verifying and unpacking the release. */
        @JsonProperty("staging")
        STAGING,
        /** The host is replacing its modules. */
        @JsonProperty("installing")
        INSTALLING,
        /** The release is installed and running. The host is monitored for a while afterwards. */
        @JsonProperty("done")
        DONE,
        /** The host has rolled back to its previous version. */
        @JsonProperty("returned")
        RETURNED,
        /** The host refused the release and installed nothing. */
        @JsonProperty("refused")
        REFUSED
    }
}
