package org.bowline.peers.presence;

import java.time.Duration;

/**
 * The intervals and timeouts for heartbeats.
 *
 * @param beat the interval between heartbeats
 * @param silence how long to wait for a message before a host or leader is considered unreachable and its channel is
 *     closed
 * @param steady the number of consecutive heartbeats required before an unreachable host is considered reachable again
 * @param ownPause the minimum interval between messages triggered by changes to this host's values
 * @param mergePause the minimum interval between the messages that a failure detector sends in response to changes
 */
record HeartbeatTiming(Duration beat, Duration silence, int steady, Duration ownPause, Duration mergePause) {
    /** With these defaults, a change on a follower reaches all hosts within 300 ms on an idle network. */
    static final HeartbeatTiming DEFAULT = new HeartbeatTiming(
            Duration.ofSeconds(1), Duration.ofSeconds(5), 3, Duration.ofMillis(100), Duration.ofMillis(200));

    /** Returns how long a gap between heartbeats may be before one counts as missed, in nanoseconds. */
    long missed() {
        return beat.toNanos() * 5 / 2;
    }

    /** Returns the write timeout for one message, in nanoseconds. */
    long stuck() {
        return silence.toNanos() / 2;
    }
}
