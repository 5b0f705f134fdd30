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
 * Runs rounds after each change and then once a second, for the timers that a change starts. After a while without a
 * change they run less often. Owns the thread {@code bowline-group}.
 */
final class GroupReconciler implements Closeable {
    /** One round; a failed one is tried again. */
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
    private String lastError = ""; // the loop's thread alone

    GroupReconciler(Round round) {
        this.round = round;
    }

    void start() {
        loop.start();
    }

    /** Something changed: another round is due. Does not wait. */
    void wake() {
        activity.touch();
        loop.wake();
    }

    /** Something changed that can wait a second: rounds run once a second again. Does not wait. */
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
        } catch (IOException | RuntimeException | Error e) { // such as that no thread can be made
            if (!closed && !lastError.equals(String.valueOf(e))) {
                lastError = String.valueOf(e);
                LOG.warn("Cannot do what the group says; tried again until it works", e);
            }
        }
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY); // whatever changes: a round that fails may wake the next
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Duration.ZERO;
    }

    /** Ends the thread after the round it is in. Not by interrupt: that would close open files. */
    @Override
    public void close() {
        closed = true;
        loop.close(Duration.ofSeconds(5));
    }
}
