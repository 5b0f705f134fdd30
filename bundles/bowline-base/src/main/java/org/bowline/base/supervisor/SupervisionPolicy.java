package org.bowline.base.supervisor;

import java.time.Duration;

/**
 * How often a process is checked, and how soon it is restarted.
 *
 * @param pollInterval the interval between checks
 * @param pause the initial restart delay, which doubles after each failure
 * @param maxPause the maximum restart delay
 * @param steady how long a process must run before its restart delay is reset
 * @param log the maximum size in bytes of the log, and of its rotated copy
 */
public record SupervisionPolicy(Duration pollInterval, Duration pause, Duration maxPause, Duration steady, long log) {
    public static final SupervisionPolicy DEFAULT = new SupervisionPolicy(
            Duration.ofMillis(500), Duration.ofSeconds(1), Duration.ofMinutes(1), Duration.ofMinutes(1), 8 << 20);
}
