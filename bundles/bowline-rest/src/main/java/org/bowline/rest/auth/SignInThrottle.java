package org.bowline.rest.auth;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Slows down password guessing. Once a key has reached a set number of failures, each further failure doubles the delay
 * before the next attempt, up to a limit. A key is never locked out permanently, and a success resets its count.
 * Thread-safe.
 */
final class SignInThrottle {
    private static final int MAX_KEYS = 4096; // the key with the oldest failure is evicted
    private static final Duration RESET_AFTER = Duration.ofMinutes(15);

    private record Failures(int count, long last) {}

    private final LongSupplier nanos;
    private final int free;
    private final Duration limit;
    private final Map<String, Failures> byKey = new LinkedHashMap<>(); // guarded by this

    /**
     * Creates a throttle.
     *
     * @param nanos the monotonic clock
     * @param free the number of failures after which delays begin
     * @param limit the maximum delay
     */
    SignInThrottle(LongSupplier nanos, int free, Duration limit) {
        this.nanos = nanos;
        this.free = free;
        this.limit = limit;
    }

    /**
     * Returns how long to wait before the next attempt. The result is zero or negative if an attempt is allowed now.
     */
    synchronized Duration wait(String key) {
        Failures failures = byKey.get(key);
        if (failures == null || failures.count() < free) {
            return Duration.ZERO;
        }
        int doublings = Math.min(failures.count() - free, 20);
        Duration wait = Duration.ofSeconds(1L << doublings);
        Duration bounded = wait.compareTo(limit) > 0 ? limit : wait;
        return bounded.minusNanos(nanos.getAsLong() - failures.last());
    }

    synchronized void failed(String key) {
        long now = nanos.getAsLong();
        Failures before = byKey.remove(key);
        int recent = before == null || now - before.last() > RESET_AFTER.toNanos() ? 0 : before.count();
        byKey.put(key, new Failures(recent + 1, now));
        if (byKey.size() > MAX_KEYS) {
            byKey.remove(byKey.keySet().iterator().next());
        }
    }

    synchronized void succeeded(String key) {
        byKey.remove(key);
    }
}
