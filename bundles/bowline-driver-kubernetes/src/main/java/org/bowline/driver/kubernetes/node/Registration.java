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

    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    private final Backoff restarts;

    /** @param nanos a monotonic clock */
    Registration(LongSupplier nanos) {
        restarts = new Backoff(nanos, TIMEOUT, MAX_TIMEOUT);
        restarts.pauseFor(TIMEOUT);
    }

    /** @param leaving whether the node is being removed, which deletes its object */
    void observe(NodeReadiness readiness, boolean leaving) {
        if (readiness.leaseRenewed()) {
            restarts.reset();
        }
        if (leaving || !readiness.equals(NodeReadiness.UNREGISTERED)) {
            restarts.pauseFor(restarts.nextDelay());
        }
    }

    /** Returns whether the object has been missing for so long that the kubelet needs a restart. */
    boolean isOverdue() {
        return restarts.isDue();
    }

    /** Doubles the timeout, because a restart does not help if the API server refuses the object. */
    void recordRestart() {
        restarts.recordFailure();
        restarts.pauseFor(restarts.nextDelay());
    }
}
