package org.bowline.pairing.join;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.pairing.state.PairingServices;

/** How often something is tried again that broke off: once a second, for less than a leader waits for a host. */
final class RetryPolicy {
    private static final Duration LIMIT = Duration.ofSeconds(50);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final PairingServices services;
    private final CountDownLatch closed;
    private final long end;

    /** @param closed counted down when nothing is to be tried any more */
    RetryPolicy(PairingServices services, CountDownLatch closed) {
        this.services = services;
        this.closed = closed;
        this.end = services.nanos().getAsLong() + LIMIT.toNanos();
    }

    /** Waits until the next try; false if there is to be none. */
    boolean isNextDue() {
        try {
            return services.nanos().getAsLong() <= end && !closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    static RefusedException interrupted(IOException cause) {
        String why = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return new RefusedException(Refusal.PAIRING_INTERRUPTED, why, cause);
    }
}
