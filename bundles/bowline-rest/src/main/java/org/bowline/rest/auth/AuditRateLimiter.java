package org.bowline.rest.auth;

import java.time.Clock;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the number of audit records per minute for each kind of refusal and each source, and counts the suppressed
 * records. This prevents an attacker from flooding the log with refusals to fill the disk or to hide another client's
 * attempts. Thread-safe.
 */
final class AuditRateLimiter {
    /** The number of sources that are tracked separately in one minute. Any further sources share one allowance. */
    static final int MAX_SOURCES = 256;

    private static final long MINUTE = 60_000; // ms

    private record Kind(String action, String cause) {}

    private record Key(Kind kind, String source) {}

    private final Clock clock;
    private final int limit;

    private long minute; // since the epoch; guarded by this
    private final Map<Key, Integer> counts = new HashMap<>(); // in the current minute; guarded by this
    private final Map<Kind, Integer> suppressed = new HashMap<>(); // since the last record; guarded by this

    /**
     * Creates a limiter.
     *
     * @param clock the clock; if it jumps, at most one extra minute's worth of records is allowed
     * @param limit the number of records per minute for each kind and source
     */
    AuditRateLimiter(Clock clock, int limit) {
        this.clock = clock;
        this.limit = limit;
    }

    /**
     * Counts a refusal. Returns a negative number if it should be suppressed. Otherwise, returns how many refusals of
     * the same kind, from any source, were suppressed since the last record.
     *
     * @param action the audited action; like {@code cause}, it must come from a small fixed set
     * @param source the user name or client address
     */
    synchronized int pass(String action, String cause, String source) {
        long now = clock.millis() / MINUTE;
        if (now != minute) {
            minute = now;
            counts.clear();
        }
        Kind kind = new Kind(action, cause);
        Key key = new Key(kind, source);
        boolean limited = !counts.containsKey(key) && counts.size() >= MAX_SOURCES;
        if (counts.merge(limited ? new Key(kind, "") : key, 1, Integer::sum) > limit) {
            suppressed.merge(kind, 1, Integer::sum);
            return -1;
        }
        Integer before = suppressed.remove(kind);
        return before == null ? 0 : before;
    }
}
