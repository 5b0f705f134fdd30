package org.bowline.group;

import java.io.Closeable;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.bowline.api.ChangeListeners;
import org.bowline.api.Subscription;
import org.bowline.base.thread.ReconcileLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells that something of the group changed: to threads of this module that wait for it, and to watchers of other
 * modules. Those are called on a thread of their own, {@code bowline-group-watch}, so that a slow one delays neither
 * consensus nor feed.
 */
final class ChangeSignal implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeSignal.class);
    private static final long RECHECK = 20; // ms: not all that is waited for says that it changed

    private final Runnable reconcile;
    private final ChangeListeners watchers = new ChangeListeners();
    private final ReconcileLoop calls = new ReconcileLoop("bowline-group-watch", this::callWatchers);

    /** @param reconcile called after each change; must not block */
    ChangeSignal(Runnable reconcile) {
        this.reconcile = reconcile;
    }

    /** Begins to call the watchers. */
    void start() {
        calls.start();
    }

    /** Something changed. */
    void wake() {
        synchronized (this) {
            notifyAll();
        }
        reconcile.run();
        calls.wake();
    }

    /** Waits for the next change, but not long. */
    synchronized void pause(Duration limit) {
        try {
            wait(Math.max(1, Math.min(limit.toMillis(), RECHECK)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until the condition holds; false if it does not in time. */
    boolean await(BooleanSupplier condition, Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            Duration left = Duration.ofNanos(deadline - System.nanoTime());
            if (left.toMillis() <= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            pause(left);
        }
        return true;
    }

    Subscription watch(Runnable changed) {
        return watchers.watch(() -> {
            try {
                changed.run();
            } catch (RuntimeException e) {
                LOG.warn("A watcher of the group failed; it is told of the next change", e);
            }
        });
    }

    private Duration callWatchers() {
        watchers.wake();
        return ReconcileLoop.IDLE;
    }

    /** Ends the thread; no watcher is called any more. */
    @Override
    public void close() {
        calls.close(Duration.ofSeconds(5));
    }
}
