package org.bowline.base.connection;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Allows one warning per minute, so that other hosts cannot flood the log. Thread-safe. */
public final class LogRateLimiter {
    private static final long INTERVAL = Duration.ofMinutes(1).toNanos();

    private final LongSupplier nanos;
    private final AtomicLong last;

    public LogRateLimiter() {
        this(System::nanoTime);
    }

    LogRateLimiter(LongSupplier nanos) {
        this.nanos = nanos;
        this.last = new AtomicLong(nanos.getAsLong() - INTERVAL);
    }

    /** Returns whether a warning may be logged now. If threads call this concurrently, only one is allowed to log. */
    public boolean allows() {
        long now = nanos.getAsLong();
        long before = last.get();
        return now - before >= INTERVAL && last.compareAndSet(before, now);
    }
}
