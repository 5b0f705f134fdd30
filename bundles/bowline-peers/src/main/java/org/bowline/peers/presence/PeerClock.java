package org.bowline.peers.presence;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the offset of a peer's wall clock. Each side sends its own time and echoes the last timestamp it received,
 * so that network latency can be subtracted. Guarded by the {@link PresenceTable}.
 */
final class PeerClock {
    /** The longest round trip that still gives a reliable estimate. */
    private static final long MAX_ROUND_TRIP = 1000; // ms

    private long peerTime; // ms, according to the peer's clock
    private long receivedAt; // nanoTime
    private @Nullable Long ahead; // ms

    /**
     * Updates the estimate from the timestamps in a message.
     *
     * @param wall this host's wall clock time, in ms
     * @param now the current {@code nanoTime}
     */
    void update(PresenceMessage message, long wall, long now) {
        if (message.time() == 0) {
            return; // older releases do not send a timestamp
        }
        peerTime = message.time();
        receivedAt = now;
        long roundTrip = wall - message.echo() - message.held();
        if (message.echo() != 0 && roundTrip >= 0 && roundTrip <= MAX_ROUND_TRIP) {
            ahead = message.time() + roundTrip / 2 - wall;
        }
    }

    /** Returns a copy of the message with this host's time and an echo of the peer's last timestamp. */
    PresenceMessage stamp(PresenceMessage message, long wall, long now) {
        long held = peerTime == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(now - receivedAt);
        return message.at(wall, peerTime, held);
    }

    /** Returns the peer's clock offset in ms (positive if it is ahead), or empty if the offset is not known yet. */
    Optional<Long> ahead() {
        return Optional.ofNullable(ahead);
    }
}
