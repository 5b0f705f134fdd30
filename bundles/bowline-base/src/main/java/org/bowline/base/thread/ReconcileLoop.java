package org.bowline.base.thread;

import java.io.Closeable;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings this host round to what is wanted, again and again on a thread of its own: after each wake-up, and at the
 * latest after the pause that the last round asked for. Wake-ups during a round lead to one more round. A round that
 * fails is logged, and tried again in ten seconds.
 *
 * <p>Whoever makes it closes it. Safe for use by any thread.
 */
public final class ReconcileLoop implements Closeable {
    /** The pause when nothing is pending. */
    public static final Duration IDLE = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(ReconcileLoop.class);
    private static final Duration AFTER_A_FAULT = Duration.ofSeconds(10);

    private final Supplier<Duration> round;
    private final Thread thread;
    // Guarded by this.
    private boolean woken;
    private boolean closed;

    /**
     * Wiring only.
     *
     * @param round does what is due and answers the time until the next is
     */
    public ReconcileLoop(String threadName, Supplier<Duration> round) {
        this.round = round;
        this.thread = new Thread(this::run, threadName);
        thread.setDaemon(true);
    }

    /** The shorter of two pauses. */
    public static Duration sooner(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Begins with a round at once; no effect if it has begun. */
    public void start() {
        if (!thread.isAlive()) {
            thread.start();
        }
    }

    /** Something changed: another round is due. Does not wait. */
    public synchronized void wake() {
        woken = true;
        notifyAll();
    }

    private void run() {
        boolean more = true;
        while (more) {
            Duration pause;
            try {
                pause = round.get();
            } catch (RuntimeException | Error e) { // or no thread can be made for a moment
                LOG.error("Reconciliation failed; retrying in {} s", AFTER_A_FAULT.toSeconds(), e);
                pause = AFTER_A_FAULT;
            }
            more = rest(pause);
        }
    }

    /** Waits for a wake-up or the end of the pause; whether there is to be another round. */
    private synchronized boolean rest(Duration pause) {
        long end = System.nanoTime() + pause.toNanos();
        try {
            for (long left = pause.toNanos(); left > 0 && !woken && !closed; left = end - System.nanoTime()) {
                wait(left / 1_000_000 + 1);
            }
        } catch (InterruptedException e) {
            closed = true;
        }
        woken = false;
        return !closed;
    }

    /** Ends the thread, after the round that runs; waits 2 s for it at most. */
    @Override
    public void close() {
        close(Duration.ofSeconds(2));
    }

    /** Ends the thread, after the round that runs; waits so long for it at most. */
    public void close(Duration limit) {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        NamedThreads.join(thread, limit);
    }
}
