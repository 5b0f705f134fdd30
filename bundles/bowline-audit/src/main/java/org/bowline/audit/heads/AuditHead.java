package org.bowline.audit.heads;

import java.time.Instant;
import java.util.Objects;

/**
 * The newest line of a host's audit log, as published by that host.
 *
 * @param number the line number
 * @param hash the hash of the line, in hexadecimal
 * @param heard the local time at which this host first received the head
 * @param missed whether verification failed to find the line; such heads are retained
 */
public record AuditHead(long number, String hash, Instant heard, boolean missed) {
    private static final String HASH = "[0-9a-f]{64}";

    public AuditHead {
        Objects.requireNonNull(heard, "heard");
        if (number < 1 || !hash.matches(HASH)) {
            throw new IllegalArgumentException("Invalid audit log head: " + number + " " + hash);
        }
    }

    boolean sameLine(AuditHead other) {
        return number == other.number && hash.equals(other.hash);
    }

    AuditHead asMissed() {
        return new AuditHead(number, hash, heard, true);
    }
}
