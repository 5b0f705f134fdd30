package org.bowline.base.operation;

import java.io.IOException;
import org.bowline.api.RefusalType;

/**
 * Describes one kind of operation. All methods except {@link #onFinished} are pure functions, which are called on any
 * host and thread.
 *
 * @param <T> see {@link Run#state}
 */
public interface OperationType<T> {
    /** Returns the kind that clients see, such as {@code volume}. */
    String kind();

    /** Returns a title such as "Restore shop/data". */
    String title(Run<T> run);

    /** Returns the rules for the current step. Never called for a finished operation. */
    Step<T> step(Run<T> run);

    /** Returns the refusal for a request that conflicts with a running operation. */
    RefusalType busy();

    /** Returns the refusal whose code and fix are shown with a failure. */
    RefusalType failed();

    /** Returns whether a retry cannot help after the given error. */
    default boolean isPermanent(IOException error) {
        return false;
    }

    /** Returns whether an error only means that the step has to wait, so that only its deadline limits the retries. */
    default boolean isWaiting(IOException error) {
        return false;
    }

    /**
     * Called on the host that recorded the end of an operation, for example to audit it. A crash can skip this call, so
     * necessary work belongs in a step.
     */
    default void onFinished(Run<T> run) {}
}
