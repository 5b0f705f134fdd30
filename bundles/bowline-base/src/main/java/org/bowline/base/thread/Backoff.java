package org.bowline.base.thread;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Exponential backoff: the delay between retries doubles after each failure, up to a limit. Not thread-safe. */
public final class Backoff {
    private final LongSupplier nanos;
    private final Duration initialDelay;
    private final Duration maxDelay;
    private Duration delay;
    private long dueAt;
    private int failures;

    /** @param nanos a monotonic clock */
    public Backoff(LongSupplier nanos, Duration initialDelay, Duration maxDelay) {
        this.nanos = nanos;
        this.initialDelay = initialDelay;
        this.maxDelay = maxDelay;
        reset();
    }

    /** Returns the time until the next attempt, or zero if it is due. */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, dueAt - nanos.getAsLong()));
    }

    public boolean isDue() {
        return remaining().isZero();
    }

    /** Records a failed attempt, and returns the delay before the next one. */
    public Duration recordFailure() {
        Duration current = delay;
        Duration doubled = delay.multipliedBy(2);
        delay = doubled.compareTo(maxDelay) > 0 ? maxDelay : doubled;
        failures++;
        return pauseFor(current);
    }

    /** Postpones the next attempt by the given delay, and returns that delay. */
    public Duration pauseFor(Duration time) {
        dueAt = nanos.getAsLong() + time.toNanos();
        return time;
    }

    /** Returns the delay that would follow the next failure. */
    public Duration nextDelay() {
        return delay;
    }

    /** Returns the number of failed attempts since the last {@link #reset}. */
    public int failures() {
        return failures;
    }

    /** Makes the next attempt due immediately, and restores the initial delay. */
    public void reset() {
        delay = initialDelay;
        dueAt = nanos.getAsLong();
        failures = 0;
    }
}
