package org.bowline.base.operation;

import java.io.IOException;

/** Does the work of an operation. Operations on different subjects call it concurrently. */
@FunctionalInterface
public interface StepAction<T> {
    /**
     * Performs the step that {@link Run#state} names, and blocks until it has ended. Every step must be repeatable on
     * any node, even after it has succeeded, because a crash can lose its outcome.
     *
     * @throws IOException to have the step retried. Every user can read the message, so it must not contain secrets
     */
    Outcome<T> perform(Run<T> run, StepAttempt attempt) throws IOException;
}
