package org.bowline.base.thread;

import java.io.Closeable;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a reconciliation function repeatedly on a dedicated thread. A round runs after each wake-up, or when the delay
 * returned by the previous round has elapsed. Wake-ups during a round trigger one more round. A failed round is logged
 * and retried after ten seconds.
 *
 * <p>Thread-safe. The owner must close the loop.
 */
public final class ReconcileLoop implements Closeable {
    /** The delay that a round should return when no work is pending. */
    public static final Duration IDLE = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(ReconcileLoop.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private final Supplier<Duration> round;
    private final Thread thread;
    // Guarded by this.
    private boolean woken;
    private boolean closed;

    /**
     * Creates the loop without starting it.
     *
     * @param round performs the work that is due, and returns the delay until the next round
     */
    public ReconcileLoop(String threadName, Supplier<Duration> round) {
        this.round = round;
        this.thread = new NamedThreads(threadName, 0).newThread(this::run);
    }

    /** Returns the shorter of two delays. */
    public static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Starts the loop, and runs the first round immediately. Has no effect if the loop is already running. */
    public void start() {
        if (!thread.isAlive()) {
            thread.start();
        }
    }

    /** Requests another round. Does not block. */
    public synchronized void wake() {
        woken = true;
        notifyAll();
    }

    private void run() {
        boolean running = true;
        while (running) {
            Duration delay;
            try {
                delay = round.get();
            } catch (RuntimeException | Error e) { // includes a temporary failure to create a thread
                LOG.error("Reconciliation failed; retrying in {} s", RETRY_DELAY.toSeconds(), e);
                delay = RETRY_DELAY;
            }
            running = awaitNextRound(delay);
        }
    }

    /** Waits for a wake-up or for the delay to elapse. Returns false if the loop has been closed. */
    private synchronized boolean awaitNextRound(Duration delay) {
        long deadline = System.nanoTime() + delay.toNanos();
        try {
            for (long remaining = delay.toNanos();
                    remaining > 0 && !woken && !closed;
                    remaining = deadline - System.nanoTime()) {
                wait(remaining / 1_000_000 + 1);
            }
        } catch (InterruptedException e) {
            closed = true;
        }
        woken = false;
        return !closed;
    }

    /** Stops the loop and waits up to two seconds for the current round to finish. */
    @Override
    public void close() {
        close(Duration.ofSeconds(2));
    }

    /** Stops the loop, and waits up to the timeout for the current round to finish. */
    public void close(Duration timeout) {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        NamedThreads.join(thread, timeout);
    }
}
