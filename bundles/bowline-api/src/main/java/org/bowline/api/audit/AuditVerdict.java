package org.bowline.api.audit;

import java.util.List;
import org.bowline.api.identity.HostId;

/**
 * The result of verifying a host's audit log. A log is intact if every line contains the hash of the previous line, and
 * if the log still contains every head (latest line hash) that this host has recorded for it.
 *
 * <p>This host records the latest head and a limited number of older ones, for all members and some former members. It
 * cannot detect tampering with lines that were written after the latest recorded head.
 *
 * @param host the host whose log was verified
 * @param first the number of the oldest retained line
 * @param last the number of the newest line, or 0 if the log is empty
 * @param head the hex-encoded hash of the newest line; empty if the log is empty
 * @param faults one sentence for each problem found; empty if the log is intact
 */
public record AuditVerdict(HostId host, long first, long last, String head, List<String> faults) {
    public AuditVerdict {
        faults = List.copyOf(faults);
    }
}
