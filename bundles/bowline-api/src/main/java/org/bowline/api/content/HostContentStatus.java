package org.bowline.api.content;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;
import org.bowline.api.UntrustedText;

/**
 * The sync status of one content item on one host.
 *
 * @param state the sync state
 * @param bytesLeft the number of bytes that remain to be transferred
 * @param source the name of the host that the item is being fetched from; empty if there is none
 * @param bytesPerSecond the current transfer rate, or 0 if there is no transfer
 * @param reason why the item is not synced; empty if it is
 * @param fix the suggested fix; empty if no action is needed
 */
public record HostContentStatus(
        State state, int percent, long bytesLeft, String source, long bytesPerSecond, String reason, String fix) {
    /** The status of an item that is complete and verified. */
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

    /** Returns the status of an item whose transfer has not started yet. */
    public static HostContentStatus notStarted(long size) {
        return new HostContentStatus(State.SYNCING, 0, size, "", 0, "", "");
    }

    /** The sync state of a content item on a host. */
    public enum State {
        /** The item is complete and verified. */
        @JsonProperty("synced")
        SYNCED,
        /** The item is being transferred, or is queued for transfer. */
        @JsonProperty("syncing")
        SYNCING,
        /** The item could not be synced; see the {@code reason} field for details. */
        @JsonProperty("not-synced")
        NOT_SYNCED
    }
}
