package org.bowline.rest;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.bowline.api.ConditionWait;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.rest.http.HttpsListener;
import org.bowline.spi.rest.Exchange;

/** Implements long polling for the {@code wait} query parameter, as in {@code ?wait=30s}. */
final class WaitParameter {

    /** The maximum number of waiting requests. Each one occupies a thread of the {@link HttpsListener}. */
    static final int MAX_WAITING = 8;

    private static final Semaphore PERMITS = new Semaphore(MAX_WAITING);

    static final String DESCRIPTION = "How long to wait for completion, from 0s to 60s."
            + " If 8 requests are already waiting, the request returns immediately.";

    private WaitParameter() {}

    /** Returns the requested wait time, between zero and one minute. */
    static Duration of(Exchange exchange) throws RefusedException {
        String value = exchange.query("wait").orElse("0s");
        if (!value.matches("([0-5]?[0-9]|60)s?")) {
            throw Exchange.invalid("The 'wait' parameter must be between 0s and 60s, but is " + value);
        }
        return Duration.ofSeconds(Integer.parseInt(value.replace("s", "")));
    }

    /**
     * Waits until the value reaches a final state or the timeout expires, and returns the latest value. Returns
     * immediately if {@link #MAX_WAITING} other requests are already waiting.
     *
     * @param watch subscribes to the module's changes
     * @param current reads the current value; if it returns empty, the previous value is used
     * @param initial the value that the caller has just read
     */
    static <T> T until(
            Predicate<T> isFinal,
            Function<Runnable, Subscription> watch,
            Supplier<Optional<T>> current,
            T initial,
            Duration wait)
            throws IOException {
        if (wait.isZero() || !PERMITS.tryAcquire()) {
            return initial;
        }
        AtomicReference<T> latest = new AtomicReference<>(initial);
        try {
            ConditionWait.until(
                    watch,
                    () -> isFinal.test(latest.updateAndGet(last -> current.get().orElse(last))),
                    wait);
            return Objects.requireNonNull(latest.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for an operation to complete");
        } finally {
            PERMITS.release();
        }
    }
}
