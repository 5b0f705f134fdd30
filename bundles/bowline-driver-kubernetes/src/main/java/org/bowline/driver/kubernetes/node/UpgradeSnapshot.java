package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bowline.base.thread.NamedThreads;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.jspecify.annotations.Nullable;

/**
 * Saves the etcd snapshot that precedes an upgrade. A large database takes minutes, so the save has its own thread, and
 * the node continues to report its state. Confined to the reconcile thread.
 */
final class UpgradeSnapshot {
    private final EtcdSnapshots snapshots;
    private final Duration wait;
    private @Nullable Future<?> save;
    private @Nullable IOException lastFailure;

    /** @param wait how long {@link #require} blocks */
    UpgradeSnapshot(EtcdSnapshots snapshots, Duration wait) {
        this.snapshots = snapshots;
        this.wait = wait;
    }

    /**
     * Returns once the snapshot exists. Starts the save if necessary.
     *
     * @throws NotReadyException if the first save is still running
     * @throws IOException if a save has failed, until another has succeeded; the next call starts it
     */
    void require() throws IOException {
        if (save == null) {
            FutureTask<?> task = new FutureTask<>(() -> snapshots.take("before-upgrade"));
            NamedThreads.start("bowline-kubernetes-upgrade-snapshot", task);
            save = task;
        }
        try {
            save.get(wait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw lastFailure == null
                    ? new NotReadyException("The upgrade is waiting for an etcd snapshot")
                    : lastFailure;
        } catch (ExecutionException e) {
            save = null;
            Throwable cause = e.getCause();
            lastFailure = new IOException(
                    "The upgrade needs an etcd snapshot: " + (cause == null ? e : cause).getMessage(), e);
            throw lastFailure;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for the etcd snapshot");
        }
    }

    /** Returns whether a save is running or has succeeded. */
    boolean isStarted() {
        return save != null;
    }

    /** Cancels or forgets the save, so that a later attempt takes its own snapshot. Does not block. */
    void reset() {
        if (save != null) {
            save.cancel(true);
        }
        save = null;
        lastFailure = null;
    }
}
