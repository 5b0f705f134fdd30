package org.bowline.peers.presence;

import java.time.Duration;

/**
 * The intervals and timeouts for heartbeats.
 *
 * @param beat the interval between heartbeats
 * @param silence the time without a message after which a host or leader is unreachable and its channel is closed
 * @param steady the number of consecutive heartbeats that make an unreachable host reachable again
 * @param ownPause the minimum interval between messages triggered by changes to this host's values
 * @param mergePause the minimum interval between a failure detector's messages triggered by any change
 */
record HeartbeatTiming(Duration beat, Duration silence, int steady, Duration ownPause, Duration mergePause) {
    /** With these defaults, a change on a follower reaches all hosts within 300 ms on an idle network. */
    static final HeartbeatTiming DEFAULT = new HeartbeatTiming(
            Duration.ofSeconds(1), Duration.ofSeconds(5), 3, Duration.ofMillis(100), Duration.ofMillis(200));

    /** Returns the gap, in nanoseconds, beyond which a heartbeat counts as missed. */
    long missed() {
        return beat.toNanos() * 5 / 2;
    }

    /** Returns the write timeout for one message, in nanoseconds. */
    long stuck() {
        return silence.toNanos() / 2;
    }
}
