package org.bowline.api.peers;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.Objects;
import org.bowline.api.UntrustedText;

/**
 * The combined result of a host's {@link HealthCheck}s. It is published in presence as JSON under {@link #KEY}, for
 * example {@code {"state":"unhealthy","reason":"…","fix":"…"}}.
 *
 * @param state healthy if all checks pass
 * @param reason a human-readable description of the problem; empty if healthy
 * @param fix the suggested fix; empty if healthy
 */
@JsonPropertyOrder({"state", "reason", "fix"})
public record HealthReport(State state, String reason, String fix) {
    /** The presence key of the report. */
    public static final String KEY = "health";

    /** The report of a host whose checks all pass. */
    public static final HealthReport HEALTHY = new HealthReport(State.HEALTHY, "", "");

    public HealthReport {
        Objects.requireNonNull(state, "state");
        reason = UntrustedText.wellFormed(reason);
        fix = UntrustedText.wellFormed(fix);
    }

    /** A host's self-reported health. Reachability is determined by other hosts. */
    public enum State {
        /** All checks pass. */
        @JsonProperty("healthy")
        HEALTHY,
        /** At least one check fails. */
        @JsonProperty("unhealthy")
        UNHEALTHY
    }
}
