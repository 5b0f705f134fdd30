package org.bowline.api.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;
import org.bowline.api.UntrustedText;

/**
 * Whether a cluster works for its users, according to its driver.
 *
 * @param reason the root cause; empty if the cluster is healthy
 * @since 4.0
 */
public record ClusterHealth(State state, String reason) {
    public ClusterHealth {
        Objects.requireNonNull(state, "state");
        reason = UntrustedText.wellFormed(reason);
    }

    /** The overall state. */
    public enum State {
        @JsonProperty("healthy")
        HEALTHY,
        /** The cluster accepts changes, but there are problems. */
        @JsonProperty("degraded")
        DEGRADED,
        /** The cluster's API is unavailable. Workloads that are already running may still be serving. */
        @JsonProperty("down")
        DOWN
    }
}
