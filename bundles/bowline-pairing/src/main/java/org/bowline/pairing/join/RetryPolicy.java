package org.bowline.pairing.join;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.pairing.state.PairingServices;

/** Retries an interrupted exchange once a second, and gives up before the leader's confirmation timeout expires. */
final class RetryPolicy {
    private static final Duration LIMIT = Duration.ofSeconds(50);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final PairingServices services;
    private final CountDownLatch closed;
    private final long deadline;

    /** @param closed a latch that cancels further retries when it is counted down */
    RetryPolicy(PairingServices services, CountDownLatch closed) {
        this.services = services;
        this.closed = closed;
        this.deadline = services.nanos().getAsLong() + LIMIT.toNanos();
    }

    /** Blocks until the next attempt is due. Returns false if there should be no more attempts. */
    boolean awaitNextAttempt() {
        try {
            return services.nanos().getAsLong() <= deadline && !closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    static RefusedException interrupted(IOException cause) {
        String message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return new RefusedException(Refusal.PAIRING_INTERRUPTED, message, cause);
    }
}
