package org.bowline.api;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Blocks a command or a request until the state of a module meets a condition. */
public final class ConditionWait {
    // Also poll, because no notification arrives for time-based changes or after the watched module is replaced.
    private static final long POLL_INTERVAL = 500; // milliseconds

    private ConditionWait() {}

    /**
     * Waits until the condition is true or the timeout expires.
     *
     * @param watch registers a change listener with the module
     * @param condition evaluated immediately and after each change; may print progress
     * @param timeout the maximum time to wait
     * @return true if the condition was met, false on timeout
     * @throws InterruptedException if the thread is interrupted, for example by Ctrl-C
     */
    public static boolean until(Function<Runnable, Subscription> watch, BooleanSupplier condition, Duration timeout)
            throws InterruptedException {
        Semaphore changes = new Semaphore(0);
        long deadline = System.nanoTime() + timeout.toNanos();
        try (Subscription subscription = watch.apply(changes::release)) {
            while (!condition.getAsBoolean()) {
                long remaining = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
                if (remaining <= 0) {
                    return false;
                }
                if (changes.tryAcquire(Math.min(remaining, POLL_INTERVAL), TimeUnit.MILLISECONDS)) {
                    changes.drainPermits();
                }
            }
            return true;
        }
    }
}
