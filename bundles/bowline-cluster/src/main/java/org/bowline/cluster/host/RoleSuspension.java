package org.bowline.cluster.host;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.RoleState;
import org.jspecify.annotations.Nullable;

/**
 * Passes a request to {@linkplain Clusters#suspendRole suspend the role} to the reconcile thread, which is the only
 * thread that may stop a driver. The request is kept in memory, so that it never outlives the agent. Thread-safe.
 */
final class RoleSuspension {
    /** Stops the role. */
    interface Stop {
        void run() throws IOException;
    }

    private final LongSupplier nanos;
    // Guarded by this.
    private @Nullable CompletableFuture<Boolean> stopped; // null if the role is not suspended
    private long since;

    RoleSuspension(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Begins or extends the suspension, wakes the reconcile thread, and waits until it has stopped the role. */
    void request(Runnable wake) throws IOException {
        CompletableFuture<Boolean> result = begin();
        wake.run();
        try {
            result.get(Clusters.STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNull(e.getCause()).getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("The role is still stopping after " + Clusters.STOP_TIMEOUT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the role to stop");
        }
    }

    private synchronized CompletableFuture<Boolean> begin() {
        since = nanos.getAsLong();
        if (stopped == null || stopped.isCompletedExceptionally()) {
            stopped = new CompletableFuture<>();
        }
        return stopped;
    }

    synchronized void cancel() {
        if (stopped != null) {
            stopped.completeExceptionally(new IOException("The shutdown was cancelled"));
            stopped = null;
        }
    }

    /** Stops the role if that was requested. Returns whether the role is suspended. Called by the reconcile thread. */
    boolean apply(Stop stop) {
        CompletableFuture<Boolean> result = current();
        if (result != null && !result.isDone()) {
            try {
                stop.run();
                result.complete(true);
            } catch (IOException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        }
        return result != null;
    }

    /** Stops the role, if there is one, and reports the progress. */
    static void stop(Optional<AssignedRole> role, RoleDrivers drivers, BiConsumer<AssignedRole, RoleState> report)
            throws IOException {
        if (role.isEmpty()) {
            return;
        }
        String next = "The role starts again with the host, or within " + Clusters.SUSPENSION.toMinutes()
                + " minutes if the host stays on";
        report.accept(role.get(), RoleState.starting("Stopping for a shutdown or reboot"));
        try {
            drivers.get(role.get().driver()).stop(false);
        } catch (IOException | RuntimeException e) {
            report.accept(role.get(), RoleState.failed("Cannot stop the role: " + e.getMessage(), next + "."));
            throw e;
        }
        report.accept(role.get(), RoleState.starting("Stopped for a shutdown or reboot. " + next));
    }

    private synchronized @Nullable CompletableFuture<Boolean> current() {
        if (Duration.ofNanos(nanos.getAsLong() - since).compareTo(Clusters.SUSPENSION) >= 0) {
            cancel();
        }
        return stopped;
    }
}
