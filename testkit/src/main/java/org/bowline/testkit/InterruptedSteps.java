package org.bowline.testkit;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAction;
import org.bowline.base.operation.StepAttempt;
import org.bowline.base.operation.Timing;

/**
 * Proves that the steps of an operation can be repeated. Each step is performed three times: it is stopped at one of
 * its checks, then runs to its end but loses its outcome, and then runs normally.
 *
 * @param check the call of {@link StepAttempt#check} that stops the first attempt, counted from 1
 */
public record InterruptedSteps<T>(StepAction<T> steps, int check) implements StepAction<T> {
    /** Short delays for a runner in a test. */
    public static final Timing FAST = new Timing(
            System::nanoTime,
            Duration.ofMillis(10),
            Duration.ofMillis(100),
            Duration.ofMillis(300),
            Duration.ofMillis(300));

    @Override
    public Outcome<T> perform(Run<T> run, StepAttempt attempt) throws IOException {
        int number = run.progress().attempts();
        AtomicInteger checks = new AtomicInteger();
        Outcome<T> outcome = steps.perform(run, () -> {
            attempt.check();
            if (number == 1 && checks.incrementAndGet() >= check) {
                throw new InterruptedIOException("The test stopped the step");
            }
        });
        if (number <= 2) {
            throw new InterruptedIOException("The test discarded the step's outcome");
        }
        return outcome;
    }
}
