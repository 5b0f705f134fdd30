package org.bowline.api.group;

import java.io.IOException;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;

/** An optimistic transaction, which reads the group's state and commits a change based on it. */
@FunctionalInterface
public interface Attempt<T> {
    /** The maximum number of attempts. */
    int MAX_ATTEMPTS = 10;

    T run() throws IOException;

    /**
     * Runs the attempt, and retries it from the start whenever it conflicts with a concurrent change.
     *
     * @throws RefusedException {@code STALE_REVISION} if every attempt conflicted, or any other refusal that an attempt
     *     throws
     */
    static <T> T retryOnConflict(Attempt<T> attempt) throws IOException {
        for (int attempts = 1; ; attempts++) {
            try {
                return attempt.run();
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.STALE_REVISION || attempts == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
