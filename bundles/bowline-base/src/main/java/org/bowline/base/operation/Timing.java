package org.bowline.base.operation;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The clock and the delays of an {@link OperationRunner}.
 *
 * @param nanoTime a monotonic clock
 * @param firstRetry the delay after a step's first error. It doubles up to {@code maxRetry}
 * @param takeover how long an owner must not be ready before it loses its operations
 * @param stop how long a step may take to stop before its thread is interrupted
 */
public record Timing(LongSupplier nanoTime, Duration firstRetry, Duration maxRetry, Duration takeover, Duration stop) {
    /**
     * An isolated owner is reported as unreachable after 5 s, and stops once it has had no quorum for 8 s. The takeover
     * delay covers the difference, and most module updates.
     */
    public static final Timing DEFAULT = new Timing(
            System::nanoTime,
            Duration.ofSeconds(1),
            Duration.ofSeconds(10),
            Duration.ofSeconds(10),
            Duration.ofSeconds(2));

    Duration since(long nanos) {
        return Duration.ofNanos(nanoTime.getAsLong() - nanos);
    }
}
