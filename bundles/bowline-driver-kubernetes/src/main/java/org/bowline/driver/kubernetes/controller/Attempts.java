package org.bowline.driver.kubernetes.controller;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs steps that a later round retries, and logs each different error once. Thread-safe. */
public final class Attempts {
    private static final Logger LOG = LoggerFactory.getLogger(Attempts.class);
    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_DELAY = Duration.ofSeconds(15);

    private final Map<String, String> lastErrors = new ConcurrentHashMap<>();
    private final Map<String, Backoff> backoffs = new HashMap<>(); // guarded by this

    /** An idempotent step. */
    public interface Step {
        void run() throws IOException;
    }

    /**
     * Returns whether the step succeeded.
     *
     * @param action completes the sentence "Cannot …"; one of a fixed set
     */
    public boolean run(String action, Step step) {
        try {
            step.run();
            lastErrors.remove(action);
            return true;
        } catch (IOException e) {
            String error = e.toString();
            String previous = lastErrors.put(action, error);
            if (e instanceof RefusedException refused && refused.reason().is(Refusal.CONTENT_NOT_HERE)) {
                LOG.debug("Waiting for content to {}: {}", action, error); // normal after an upload
            } else if (e instanceof NotReadyException) {
                LOG.debug("Waiting to {}: {}", action, error);
            } else if (!error.equals(previous)) {
                LOG.warn("Cannot {}; will retry: {}", action, error);
            }
            return false;
        }
    }

    /**
     * Like {@link #run}, but returns false without running a step that failed recently. Other steps are not delayed.
     */
    public synchronized boolean runWithBackoff(String action, Step step) {
        Backoff backoff =
                backoffs.computeIfAbsent(action, key -> new Backoff(System::nanoTime, FIRST_DELAY, MAX_DELAY));
        if (!backoff.isDue()) {
            return false;
        }
        boolean succeeded = run(action, step);
        if (succeeded) {
            backoff.reset();
        } else {
            backoff.recordFailure();
        }
        return succeeded;
    }

    /** Runs all steps, so that one object or host cannot block the others, and then throws the first failure. */
    public static void runAll(List<Step> steps) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (Step step : steps) {
            try {
                step.run();
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }
}
