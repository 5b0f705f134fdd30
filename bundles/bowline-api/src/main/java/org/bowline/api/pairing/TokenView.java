package org.bowline.api.pairing;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A leader's current pairing token. The token is secret: it is never logged, and {@link #toString} omits it.
 *
 * @param text the base64 text that the user pastes
 * @param addresses the IP addresses in the token
 * @param expiresAt the expiry time according to this host's wall clock; for display only
 * @param left the time until the token expires, according to this host's monotonic clock
 */
public record TokenView(
        String text,
        List<String> addresses,
        Instant expiresAt,
        @JsonIgnore Duration left) {
    public TokenView {
        addresses = List.copyOf(addresses);
    }

    /** Returns the number of seconds until the token expires. */
    @JsonProperty
    public double leftSeconds() {
        return left.toMillis() / 1000.0;
    }

    @Override
    public String toString() {
        return "token[hidden, left=" + left + "]";
    }
}
