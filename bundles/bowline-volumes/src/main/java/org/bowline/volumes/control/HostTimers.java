package org.bowline.volumes.control;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.ReconcileLoop;

/** Measures for how long a condition has held on each host without interruption. Not thread-safe. */
final class HostTimers {
    private final LongSupplier nanoTime;
    private final Map<HostId, Long> since = new HashMap<>();

    /**
     * @param expired the hosts on which the condition has held for the whole delay
     * @param next the time until that is true of another host
     */
    record Reading(Set<HostId> expired, Duration next) {}

    HostTimers(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** @param hosts those on which the condition holds now */
    Reading update(Set<HostId> hosts, Duration delay) {
        long now = nanoTime.getAsLong();
        since.keySet().retainAll(hosts);
        Set<HostId> expired = new HashSet<>();
        Duration next = ReconcileLoop.IDLE;
        for (HostId host : hosts) {
            Duration remaining = delay.minusNanos(now - since.computeIfAbsent(host, key -> now));
            if (remaining.compareTo(Duration.ZERO) <= 0) {
                expired.add(host);
            } else {
                next = ReconcileLoop.min(next, remaining);
            }
        }
        return new Reading(expired, next);
    }

    void restart(Set<HostId> hosts) {
        hosts.forEach(host -> since.put(host, nanoTime.getAsLong()));
    }

    void clear() {
        since.clear();
    }
}
