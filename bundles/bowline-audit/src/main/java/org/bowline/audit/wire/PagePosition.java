package org.bowline.audit.wire;

import java.time.Instant;
import java.util.Comparator;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.identity.HostId;

/**
 * Orders the lines of all hosts. Timestamps have millisecond precision, so the nanosecond part is derived from the host
 * ID. This orders lines that different hosts wrote in the same millisecond, and lets a page end between them.
 */
public final class PagePosition {
    /** Orders lines from newest to oldest. */
    public static final Comparator<AuditLine> NEWEST_FIRST = Comparator.comparing(PagePosition::of)
            .thenComparing(AuditLine::host)
            .thenComparingLong(AuditLine::number)
            .reversed();

    private static final int NANOS_PER_MS = 1_000_000;

    private static final Instant EARLIEST = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

    private PagePosition() {}

    /** Returns the line's timestamp plus its host's nanosecond offset. */
    public static Instant of(AuditLine line) {
        return line.time().plusNanos(nanos(line.host()));
    }

    /** Converts a page position to the exclusive upper bound, in milliseconds, for the given host's lines. */
    public static long before(HostId host, Instant limit) {
        if (limit.isAfter(LATEST)) {
            return Long.MAX_VALUE;
        }
        if (limit.isBefore(EARLIEST)) {
            return Long.MIN_VALUE;
        }
        Instant own = limit.minusNanos(nanos(host));
        long millis = own.toEpochMilli();
        return own.equals(Instant.ofEpochMilli(millis)) ? millis : millis + 1;
    }

    private static int nanos(HostId host) {
        return Math.floorMod(host.value().hashCode(), NANOS_PER_MS - 1) + 1;
    }
}
