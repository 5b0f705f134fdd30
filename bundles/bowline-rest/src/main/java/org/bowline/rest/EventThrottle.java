package org.bowline.rest;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides when to read an event source. A source is normally read as soon as it changes. If it changes constantly,
 * reads are throttled so that they use about 10% of the thread's time. Not thread-safe, except for {@link #changed}.
 */
final class EventThrottle {
    private static final long MIN_PAUSE = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_PAUSE = TimeUnit.MILLISECONDS.toNanos(250);

    private final AtomicBoolean changed = new AtomicBoolean(true);
    private final Runnable wakeUp;
    private long pauseEnds; // nanoTime
    private boolean delayed;
    private long delayEnds; // nanoTime

    /**
     * Creates a throttle.
     *
     * @param wakeUp wakes the reading thread
     * @param now the current {@link System#nanoTime}
     */
    EventThrottle(Runnable wakeUp, long now) {
        this.wakeUp = wakeUp;
        pauseEnds = now;
    }

    /** Signals that the source has changed. */
    void changed() {
        changed.set(true);
        wakeUp.run();
    }

    /** Returns whether the source should be read now. If so, marks all pending changes as read. */
    boolean take(long now) {
        if (untilDue(now) > 0) {
            return false;
        }
        boolean due = changed.getAndSet(false) || delayed;
        delayed = false;
        return due;
    }

    /**
     * Records that the source was read.
     *
     * @param delay if an event was rate-limited, the time in nanoseconds until the source must be read again; otherwise
     *     0
     */
    void done(long began, long now, long delay) {
        pauseEnds = now + Math.min(MAX_PAUSE, Math.max(MIN_PAUSE, 9 * (now - began)));
        delayed = delay > 0;
        delayEnds = now + delay;
    }

    /** Returns the time in nanoseconds until the next read is due, assuming no further changes. */
    long untilDue(long now) {
        long pause = pauseEnds - now;
        if (changed.get()) {
            return pause;
        }
        return delayed ? Math.max(pause, delayEnds - now) : Long.MAX_VALUE;
    }
}
