package org.bowline.base.thread;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Detects a period of inactivity, so that a loop can poll less often. Thread-safe. */
public final class IdleDetector {
    private final long idleAfter; // ns
    private final LongSupplier nanos;
    private final AtomicLong activeAt;

    /** Creates a detector that is initially active. */
    public IdleDetector(Duration idleAfter, LongSupplier nanos) {
        this.idleAfter = idleAfter.toNanos();
        this.nanos = nanos;
        activeAt = new AtomicLong(nanos.getAsLong());
    }

    /** Records activity, and returns whether the detector was idle before this call. */
    public boolean touch() {
        long now = nanos.getAsLong();
        return now - activeAt.getAndSet(now) >= idleAfter;
    }

    public boolean isIdle() {
        return nanos.getAsLong() - activeAt.get() >= idleAfter;
    }
}
