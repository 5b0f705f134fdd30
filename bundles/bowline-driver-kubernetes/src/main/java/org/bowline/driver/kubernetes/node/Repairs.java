package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.base.thread.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the rate of this node's automatic repairs, and records them in the audit log. Thread-safe. */
public final class Repairs {
    static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
    static final Duration MAX_PAUSE = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(Repairs.class);

    private final Audit audit;
    private final LongSupplier nanos;

    // Guarded by this; by component.
    private final Map<String, Backoff> pauses = new HashMap<>();
    private final Map<String, Long> lastAttempts = new HashMap<>();

    /** @param nanos a monotonic clock */
    public Repairs(Audit audit, LongSupplier nanos) {
        this.audit = audit;
        this.nanos = nanos;
    }

    /**
     * Returns whether a repair of the component may be attempted now, and counts the attempt. The pause doubles each
     * time, because a repair that is needed again has not helped. It is reset after twice the longest pause.
     */
    synchronized boolean tryBegin(String component) {
        Backoff pause = pauses.computeIfAbsent(component, key -> new Backoff(nanos, FIRST_PAUSE, MAX_PAUSE));
        if (!pause.isDue()) {
            return false;
        }
        Long previous = lastAttempts.put(component, nanos.getAsLong());
        if (previous != null && nanos.getAsLong() - previous > 2 * MAX_PAUSE.toNanos()) {
            pause.reset();
        }
        pause.recordFailure();
        return true;
    }

    /** @param detail what was done and why, as a sentence */
    void record(String component, String detail) {
        LOG.warn("{}", detail);
        audit.record(AuditEvent.done(Actor.SYSTEM, "kubernetes.repair", component, detail));
    }

    /** Records a repair that has failed. */
    void recordFailure(String component, IOException failure) {
        audit.record(AuditEvent.failed(Actor.SYSTEM, "kubernetes.repair", component, failure));
    }
}
