package org.bowline.driver.kubernetes.node;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.bowline.base.thread.Backoff;

/**
 * Notices that a running kubelet has lost its Node object, which it creates only when it starts. A user may have
 * deleted the object, or a takeover may have forgotten the node's removal. Not thread-safe.
 */
final class Registration {
    /** A kubelet that has just started usually needs a few seconds, and retries at least every 7 s. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Backoff timeout;

    /** @param nanos a monotonic clock */
    Registration(LongSupplier nanos) {
        timeout = new Backoff(nanos, TIMEOUT, TIMEOUT);
        restartTimeout();
    }

    /** @param leaving whether the node is being removed, which deletes its object */
    void observe(NodeReadiness readiness, boolean leaving) {
        if (leaving || !readiness.equals(NodeReadiness.UNREGISTERED)) {
            restartTimeout();
        }
    }

    /** Returns whether the object has been missing for so long that the kubelet needs a restart. */
    boolean isOverdue() {
        return timeout.isDue();
    }

    void restartTimeout() {
        timeout.pauseFor(TIMEOUT);
    }
}
