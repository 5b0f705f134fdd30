package org.bowline.driver.kubernetes.check;

import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The last targets that a node has received. They outlast a brief failure of the API, but expire before a Service that
 * has changed since could cause a repair. Not thread-safe.
 */
final class KnownTargets {
    private final LongSupplier nanos;
    private Optional<CheckTargets> targets = Optional.empty();
    private long received;

    /** @param nanos a monotonic clock */
    KnownTargets(LongSupplier nanos) {
        this.nanos = nanos;
    }

    void update(CheckTargets latest) {
        targets = Optional.of(latest);
        received = nanos.getAsLong();
    }

    Optional<CheckTargets> current() {
        return nanos.getAsLong() - received < CheckHistory.REPAIR_AFTER.toNanos() ? targets : Optional.empty();
    }
}
