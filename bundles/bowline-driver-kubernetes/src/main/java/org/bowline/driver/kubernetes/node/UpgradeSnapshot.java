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

    /** @param wait how long {@link #require} blocks */
    UpgradeSnapshot(EtcdSnapshots snapshots, Duration wait) {
        this.snapshots = snapshots;
        this.wait = wait;
    }

    /**
     * Returns once the snapshot exists. Starts the save if necessary.
     *
     * @throws NotReadyException if the save is still running
     * @throws IOException if the save has failed; the next call starts another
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
            throw new NotReadyException("The upgrade is waiting for an etcd snapshot");
        } catch (ExecutionException e) {
            save = null;
            Throwable cause = e.getCause();
            throw new IOException("The upgrade needs an etcd snapshot: " + (cause == null ? e : cause).getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for the etcd snapshot");
        }
    }

    /** Forgets the save, so that a later upgrade takes its own snapshot. A running save continues. */
    void reset() {
        save = null;
    }
}
