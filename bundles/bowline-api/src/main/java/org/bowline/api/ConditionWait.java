package org.bowline.api;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Lets a command or a request wait until the state of a module meets a condition. */
public final class ConditionWait {
    // No watch reports what changes with time alone, or in a module that has replaced the watched one.
    private static final long LOOK_AGAIN = 500; // milliseconds

    private ConditionWait() {}

    /**
     * Waits until it is done.
     *
     * @param watch the module's own watch
     * @param done asked at once and after each change; may print
     * @param limit how long at most
     * @return whether it is done
     * @throws InterruptedException if the thread is interrupted, as by Ctrl-C
     */
    public static boolean until(Function<Runnable, Subscription> watch, BooleanSupplier done, Duration limit)
            throws InterruptedException {
        Semaphore changes = new Semaphore(0);
        long end = System.nanoTime() + limit.toNanos();
        try (Subscription subscription = watch.apply(changes::release)) {
            while (!done.getAsBoolean()) {
                long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
                if (left <= 0) {
                    return false;
                }
                if (changes.tryAcquire(Math.min(left, LOOK_AGAIN), TimeUnit.MILLISECONDS)) {
                    changes.drainPermits();
                }
            }
            return true;
        }
    }
}
