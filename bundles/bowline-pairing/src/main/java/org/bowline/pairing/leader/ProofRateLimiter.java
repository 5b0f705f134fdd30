package org.bowline.pairing.leader;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.bowline.api.identity.HostId;

/**
 * Limits failed proofs to 5 per minute for each address and 30 per minute in total, without locking out legitimate
 * hosts. Attempts from an address with no failures are always allowed. From a throttled address, a key with no failures
 * is still allowed until the total limit is reached. Successful proofs are not counted.
 *
 * <p>Thread-safe and non-blocking.
 */
final class ProofRateLimiter {
    static final int PER_SOURCE = 5;
    static final int TOTAL = 30;

    private static final long WINDOW = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_FAILURES = 10_000;

    private record Failure(String address, HostId key, long at) {}

    private final LongSupplier nanos;
    private final Deque<Failure> failures = new ArrayDeque<>(); // guarded by this, as are the maps below
    private final Map<String, Integer> byAddress = new HashMap<>();
    private final Map<HostId, Integer> byKey = new HashMap<>();

    ProofRateLimiter(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Whether the host may attempt a proof from the given address now. */
    synchronized boolean allows(String address, HostId key) {
        expireOldFailures();
        int fromAddress = byAddress.getOrDefault(address, 0);
        boolean throttled = fromAddress >= PER_SOURCE && byKey.containsKey(key);
        return fromAddress == 0 || (!throttled && failures.size() < TOTAL);
    }

    /** Counts a failed proof. */
    synchronized void failed(String address, HostId key) {
        failures.add(new Failure(address, key, nanos.getAsLong()));
        byAddress.merge(address, 1, Integer::sum);
        byKey.merge(key, 1, Integer::sum);
        expireOldFailures();
    }

    private void expireOldFailures() {
        long now = nanos.getAsLong();
        while (!failures.isEmpty() && (now - failures.peek().at() > WINDOW || failures.size() > MAX_FAILURES)) {
            Failure old = failures.remove();
            byAddress.computeIfPresent(old.address(), (key, n) -> n == 1 ? null : n - 1);
            byKey.computeIfPresent(old.key(), (key, n) -> n == 1 ? null : n - 1);
        }
    }
}
