package org.bowline.driver.kubernetes.controller;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs steps that a later round retries, and logs each different error once. Thread-safe. */
public final class Attempts {
    private static final Logger LOG = LoggerFactory.getLogger(Attempts.class);

    private final Map<String, String> lastErrors = new ConcurrentHashMap<>();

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
            if (!error.equals(previous)) {
                LOG.warn("Cannot {}; will retry: {}", action, error);
            }
            return false;
        }
    }

    /** Runs all steps, so that one object or host cannot block the others, and then throws the first failure. */
    static void runAll(List<Step> steps) throws IOException {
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
