package org.bowline.group;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.bowline.base.thread.IdleDetector;
import org.bowline.base.thread.ReconcileLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a reconciliation round after each change, and once a second to check timers. Rounds become less frequent while
 * the group is idle. Owns the {@code bowline-group} thread.
 */
final class GroupReconciler implements Closeable {
    /** One reconciliation round. A failed round is retried. */
    interface Round {
        void run() throws IOException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(GroupReconciler.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration IDLE_TICK = Duration.ofSeconds(5);
    private static final long RETRY = 500; // ms

    private final Round round;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-group", this::next);
    private final IdleDetector activity = new IdleDetector(Duration.ofSeconds(15), System::nanoTime);
    private volatile boolean closed;
    private String lastError = ""; // accessed only by the loop thread

    GroupReconciler(Round round) {
        this.round = round;
    }

    void start() {
        loop.start();
    }

    /** Requests another round after a change. Does not block. */
    void wake() {
        activity.touch();
        loop.wake();
    }

    /** Goes back to running one round per second. Use this for non-urgent changes. Does not block. */
    void endIdling() {
        if (activity.touch()) {
            loop.wake();
        }
    }

    private Duration next() {
        try {
            round.run();
            lastError = "";
            return activity.isIdle() ? IDLE_TICK : TICK;
        } catch (IOException | RuntimeException | Error e) { // for example, if thread creation fails
            if (!closed && !lastError.equals(String.valueOf(e))) {
                lastError = String.valueOf(e);
                LOG.warn("Cannot reconcile this host with the group state; retrying", e);
            }
        }
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY); // ignore wake-ups, because a failing round may trigger them itself
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Duration.ZERO;
    }

    /**
     * Stops the thread after the current round. The thread is not interrupted, because an interrupt would close its
     * open files.
     */
    @Override
    public void close() {
        closed = true;
        loop.close(Duration.ofSeconds(5));
    }
}
