package org.bowline.api.content;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;
import org.bowline.api.UntrustedText;

/**
 * The state of one content bundle on one host.
 *
 * @param state how far it is
 * @param bytesLeft not yet held here
 * @param source name of the host it comes from now; empty if none
 * @param bytesPerSecond at which it comes now; 0 if it does not
 * @param reason why it is not there; empty if it is
 * @param fix what to do about it; empty if nothing is needed
 */
public record HostContentStatus(
        State state, int percent, long bytesLeft, String source, long bytesPerSecond, String reason, String fix) {
    /** All of it is here and verified. */
    public static final HostContentStatus SYNCED = new HostContentStatus(State.SYNCED, 100, 0, "", 0, "", "");

    public HostContentStatus {
        Objects.requireNonNull(state, "state");
        if (percent < 0 || percent > 100 || bytesLeft < 0 || bytesPerSecond < 0) {
            throw new IllegalArgumentException("invalid sync progress: " + percent + " percent, " + bytesLeft
                    + " bytes left, " + bytesPerSecond + " bytes/s");
        }
        source = UntrustedText.wellFormed(source);
        reason = UntrustedText.wellFormed(reason);
        fix = UntrustedText.wellFormed(fix);
    }

    /** Nothing of it is here yet, and nothing has gone wrong. */
    public static HostContentStatus notStarted(long size) {
        return new HostContentStatus(State.SYNCING, 0, size, "", 0, "", "");
    }

    /** How far a content bundle is on a host. */
    public enum State {
        /** All here and verified. */
        @JsonProperty("synced")
        SYNCED,
        /** On its way. */
        @JsonProperty("syncing")
        SYNCING,
        /** Not here, for a reason. */
        @JsonProperty("not-synced")
        NOT_SYNCED
    }
}
