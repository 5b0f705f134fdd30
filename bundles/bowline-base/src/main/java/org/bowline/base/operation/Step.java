package org.bowline.base.operation;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The rules for one step. The step is given up at its deadline, after its last attempt, after a permanent error, or
 * when it is cancelled. The operation then fails.
 *
 * @param title what the step does, such as "Stopping the pods"
 * @param deadline the time for all attempts together. It is measured with the owner's monotonic clock, so it starts
 *     again when the operation resumes after a restart, a lost quorum or a takeover
 * @param maxAttempts includes interrupted attempts, so it also ends a step that crashes its agent. It excludes those
 *     that end because the node is no longer ready, or with an error that {@link OperationType#isWaiting} accepts
 * @param mandatory see {@link #neverGiveUp}
 * @param undo the state in which the operation continues if the step is given up; null to end it at once
 * @param cancelling what cancelling does, as a sentence for the user; null if the step cannot be cancelled
 */
public record Step<T>(
        String title,
        Duration deadline,
        int maxAttempts,
        boolean mandatory,
        @Nullable T undo,
        @Nullable String cancelling) {
    public Step {
        if (deadline.isNegative() || deadline.isZero() || maxAttempts < 1) {
            throw new IllegalArgumentException("the step \"" + title + "\" needs time for at least one attempt");
        }
    }

    /** Creates a step that is retried until its deadline, cannot be cancelled, and has nothing to undo. */
    public Step(String title, Duration deadline) {
        this(title, deadline, Integer.MAX_VALUE, false, null, null);
    }

    /** Returns a copy that is started at most the given number of times. */
    public Step<T> withMaxAttempts(int limit) {
        return new Step<>(title, deadline, limit, mandatory, undo, cancelling);
    }

    /**
     * Returns a copy that is retried after every error, because giving up would do harm. Its deadline ends only the
     * current attempt, and is reported as the last error.
     */
    public Step<T> neverGiveUp() {
        return new Step<>(title, deadline, maxAttempts, true, undo, cancelling);
    }

    /** Returns a copy that continues in the given state after a failure or a cancellation. */
    public Step<T> onFailure(T state) {
        return new Step<>(title, deadline, maxAttempts, mandatory, state, cancelling);
    }

    /** Returns a copy that a user can cancel, with the described effect. */
    public Step<T> cancellable(String effect) {
        return new Step<>(title, deadline, maxAttempts, mandatory, undo, effect);
    }
}
