package org.bowline.rest;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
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

/** How {@code ?wait=30s} waits for a module. */
final class WaitParameter {

    /** Each of them holds a thread of the {@link HttpsListener}, which others need too. */
    static final int MOST_WAITING = 8;

    private static final Semaphore FREE = new Semaphore(MOST_WAITING);

    static final String DESCRIPTION =
            "How long to wait for the end, 0s to 60s. If 8 requests already wait, it returns at once.";

    private WaitParameter() {}

    /** How long the client asks to wait: zero to a minute. */
    static Duration of(Exchange exchange) throws RefusedException {
        String value = exchange.query("wait").orElse("0s");
        if (!value.matches("([0-5]?[0-9]|60)s?")) {
            throw Exchange.invalid("wait is " + value + ", expected 0s to 60s");
        }
        return Duration.ofSeconds(Integer.parseInt(value.replace("s", "")));
    }

    /**
     * Waits until it has ended or the time is over; answers it as it is then. While {@link #MOST_WAITING} others wait
     * it answers at once, as if the time were over.
     *
     * @param watch the module's own watch
     * @param look reads it as it is now; empty if that is not known any more, then the last value counts
     * @param first the value of a moment ago
     */
    static <T> T until(
            Predicate<T> ended,
            Function<Runnable, Subscription> watch,
            Supplier<Optional<T>> look,
            T first,
            Duration wait)
            throws IOException {
        if (wait.isZero() || !FREE.tryAcquire()) {
            return first;
        }
        AtomicReference<T> now = new AtomicReference<>(first);
        try {
            ConditionWait.until(
                    watch, () -> ended.test(now.updateAndGet(last -> look.get().orElse(last))), wait);
            return now.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a request waited");
        } finally {
            FREE.release();
        }
    }
}
