package org.bowline.time;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;
import org.bowline.api.UntrustedText;

/**
 * Where a host's time comes from. Each host publishes this in presence, as JSON under {@link #KEY}.
 *
 * @param detail a human-readable explanation, with the fix if there is a problem
 */
public record TimeSource(Kind kind, String detail) {
    static final String KEY = "time";

    private static final int MAX_DETAIL = 250; // characters; the source must fit in a presence value

    /** The kinds of sources. */
    public enum Kind {
        /** An NTP daemon has synchronised the clock. */
        @JsonProperty("ntp")
        NTP,
        /** The clock agrees with the leaders' time, and Bowline keeps it so. */
        @JsonProperty("leaders")
        LEADERS,
        /** Nothing is adjusting the clock. */
        @JsonProperty("own-clock")
        OWN_CLOCK,
        /** The host is unreachable, or has not reported yet. */
        @JsonProperty("unknown")
        UNKNOWN
    }

    public TimeSource {
        Objects.requireNonNull(kind, "kind");
        detail = UntrustedText.wellFormed(detail);
        detail = UntrustedText.wellFormed(detail.substring(0, Math.min(detail.length(), MAX_DETAIL)));
    }
}
