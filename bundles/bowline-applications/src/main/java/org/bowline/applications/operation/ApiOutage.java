package org.bowline.applications.operation;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long a node keeps its operations while its API server is unhealthy. A busy server can fail one health
 * check, and killing Helm for that would abort and repeat a hook such as a database migration. Not thread-safe.
 */
final class ApiOutage {
    static final Duration GRACE = Duration.ofSeconds(15);

    private boolean wasHealthy;
    private @Nullable Long since;

    /** Records the server's health at the given {@link System#nanoTime}, and returns zero if the node must not act. */
    Duration remainingGrace(boolean healthy, long now) {
        if (healthy || wasHealthy) {
            since = now;
        }
        wasHealthy = healthy;
        Duration remaining = since == null ? Duration.ZERO : GRACE.minusNanos(now - since);
        return remaining.isNegative() ? Duration.ZERO : remaining;
    }
}
