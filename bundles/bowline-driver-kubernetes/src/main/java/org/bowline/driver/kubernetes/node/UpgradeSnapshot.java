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
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the etcd snapshot that precedes an upgrade. A large database takes minutes, so the save has its own thread, and
 * the node continues to report its state. Confined to the reconcile thread.
 */
final class UpgradeSnapshot {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeSnapshot.class);
    private static final Duration BROKEN_AFTER = Duration.ofSeconds(30);

    private final EtcdSnapshots snapshots;
    private final Duration wait;
    private @Nullable Future<?> save;
    private @Nullable IOException lastFailure;
    private @Nullable Long noQuorumSince; // nanoseconds

    /** @param wait how long {@link #require} blocks */
    UpgradeSnapshot(EtcdSnapshots snapshots, Duration wait) {
        this.snapshots = snapshots;
        this.wait = wait;
    }

    /**
     * Returns false if etcd is broken, so that another version can still replace it.
     *
     * @param now from {@link System#nanoTime}
     * @throws NotReadyException while an election or a slow disk could explain that etcd has no quorum
     */
    boolean isRequired(EtcdState etcd, long now) throws NotReadyException {
        if (etcd.hasQuorum()) {
            noQuorumSince = null;
            return true;
        }
        if (noQuorumSince == null) {
            noQuorumSince = now;
        }
        if (save != null) { // the save itself can delay the probe
            return true;
        }
        if (now - noQuorumSince < BROKEN_AFTER.toNanos()) {
            throw new NotReadyException("The upgrade is waiting for etcd, which has no quorum or does not respond");
        }
        LOG.warn("Replacing etcd without a snapshot, because it has had no quorum for {} s", BROKEN_AFTER.toSeconds());
        return false;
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

    /** Cancels or forgets the save, so that a later attempt takes its own snapshot. Does not block. */
    void reset() {
        if (save != null) {
            save.cancel(true);
        }
        save = null;
        lastFailure = null;
        noQuorumSince = null;
    }
}
