package org.bowline.base.thread;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Tells whether nothing has happened for a while, so that a loop can poll less often. Safe for use by any thread. */
public final class IdleDetector {
    private final long after; // ns
    private final LongSupplier nanos;
    private final AtomicLong activeAt;

    /** It is not idle at first. */
    public IdleDetector(Duration after, LongSupplier nanos) {
        this.after = after.toNanos();
        this.nanos = nanos;
        activeAt = new AtomicLong(nanos.getAsLong());
    }

    /** Notes that something happened, and answers whether it was idle until now. */
    public boolean touch() {
        long now = nanos.getAsLong();
        return now - activeAt.getAndSet(now) >= after;
    }

    public boolean isIdle() {
        return nanos.getAsLong() - activeAt.get() >= after;
    }
}
