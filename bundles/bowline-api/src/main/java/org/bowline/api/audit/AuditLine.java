package org.bowline.api.audit;

import java.time.Instant;
import org.bowline.api.identity.HostId;

/**
 * One line of a host's audit log.
 *
 * @param host the host that wrote the line
 * @param number the line number in that host's log; starts at 1 and has no gaps
 * @param time the time according to that host's clock, which may be wrong by years
 * @param event the recorded event
 * @param hash the hex-encoded SHA-256 hash of the line as stored; the next line includes this hash
 */
public record AuditLine(HostId host, long number, Instant time, AuditEvent event, String hash) {}
