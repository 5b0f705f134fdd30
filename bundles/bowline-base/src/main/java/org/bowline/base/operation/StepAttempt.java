package org.bowline.base.operation;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Lets a step find out whether it may continue. Thread-safe. */
@FunctionalInterface
public interface StepAttempt {
    /** What a step waits for. It is evaluated five times a second. */
    @FunctionalInterface
    interface Condition {
        /** Returns whether the wait is over. An exception also ends it. */
        boolean holds() throws IOException;
    }

    /**
     * Call this before each side effect, and at least once a second while waiting. Does not block. The thread of a step
     * that does not stop is interrupted.
     *
     * @throws IOException if the deadline has passed, the operation was cancelled or taken over, this node may no
     *     longer act, or the module is stopping. All later calls then throw too
     */
    void check() throws IOException;

    /** Blocks until the condition holds or {@link #check} throws. */
    default void await(Condition condition) throws IOException {
        check();
        while (!condition.holds()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            check();
        }
    }
}
