package org.bowline.base.operation;

import java.time.Instant;
import org.bowline.api.identity.HostId;

/**
 * The runner's part of a {@link Run}.
 *
 * @param owner the only node that may work on the operation
 * @param step the number of steps that have ended
 * @param changed when the current step began or the operation ended, by the clock of the node that recorded it
 * @param attempts how often the current step has been started on any node, including a running attempt
 * @param waits how many of those attempts only had to wait, and so do not count towards {@link Step#maxAttempts}
 * @param lastError why the current step last had to be retried; empty if it has had no error
 * @param failure why the operation has failed or is being undone; empty otherwise
 */
public record Progress(
        HostId owner,
        int step,
        Instant changed,
        int attempts,
        int waits,
        String lastError,
        String failure,
        boolean finished) {
    Progress withOwner(HostId next) {
        return new Progress(next, step, changed, attempts, waits, lastError, failure, finished);
    }

    Progress withNextAttempt() {
        return new Progress(owner, step, changed, attempts + 1, waits, lastError, failure, finished);
    }

    Progress withError(String error) {
        return new Progress(owner, step, changed, attempts, waits, error, failure, finished);
    }

    Progress withWait() {
        return new Progress(owner, step, changed, attempts, waits + 1, lastError, failure, finished);
    }

    int countedAttempts() {
        return attempts - waits;
    }
}
