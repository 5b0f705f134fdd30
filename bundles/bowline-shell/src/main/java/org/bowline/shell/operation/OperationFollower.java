package org.bowline.shell.operation;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;

/** Follows one operation, and keeps its last known state while the module that runs it is being replaced. */
final class OperationFollower {
    private static final Duration MISSING_TIMEOUT = Duration.ofMinutes(1); // ample time to replace a module

    private final OperationLookup lookup;
    private final String id;
    private final LongSupplier nanoTime;
    private Operation current;
    private long lastSeen; // nanoTime

    OperationFollower(OperationLookup lookup, String id, LongSupplier nanoTime) throws RefusedException {
        this.lookup = lookup;
        this.id = id;
        this.nanoTime = nanoTime;
        this.current = lookup.find(id).operation();
        this.lastSeen = nanoTime.getAsLong();
    }

    /** Reads the current state of the operation. */
    Operation refresh() {
        lookup.known(id).ifPresent(found -> {
            current = found.operation();
            lastSeen = nanoTime.getAsLong();
        });
        return current;
    }

    /** Whether to stop waiting: the operation has finished, needs a decision, or no longer exists. */
    boolean isSettled() {
        return current.finished() || current.status() == Status.PAUSED || isMissing();
    }

    private boolean isMissing() {
        return nanoTime.getAsLong() - lastSeen > MISSING_TIMEOUT.toNanos();
    }

    /** Returns the last known state. Throws if no module has reported the operation within the timeout. */
    Operation last() throws RefusedException {
        if (isMissing()) {
            throw new RefusedException(
                    Refusal.NOT_FOUND, "The operation " + id + " no longer exists on this host; see op:list");
        }
        return current;
    }
}
