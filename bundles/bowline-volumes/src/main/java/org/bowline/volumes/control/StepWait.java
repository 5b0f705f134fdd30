package org.bowline.volumes.control;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAttempt;

/** Waits within a step. A long wait ends the attempt once, because only an error lets the operation show a reason. */
final class StepWait {
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    /** Returns what the step is still waiting for, as clauses. */
    interface Reasons {
        List<String> get() throws IOException;
    }

    private StepWait() {}

    static void untilNone(Run<?> run, StepAttempt attempt, Reasons reasons) throws IOException {
        untilNone(run.progress().lastError(), PATIENCE, attempt, reasons);
    }

    static void untilNone(String shown, Duration patience, StepAttempt attempt, Reasons reasons) throws IOException {
        long start = System.nanoTime();
        attempt.await(() -> {
            List<String> remaining = reasons.get();
            if (!remaining.isEmpty() && System.nanoTime() - start >= patience.toNanos() && !remaining.contains(shown)) {
                throw new IOException(remaining.get(0));
            }
            return remaining.isEmpty();
        });
    }
}
