package org.bowline.api.audit;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.identity.HostId;

/**
 * A page of audit lines from one or more hosts, newest first.
 *
 * @param lines the lines, up to the requested limit
 * @param before the cursor for the next page; empty if there are no more lines
 * @param missing the hosts whose lines could not be read, each with the reason
 */
public record AuditPage(List<AuditLine> lines, Optional<Instant> before, Map<HostId, String> missing) {
    public AuditPage {
        lines = List.copyOf(lines);
        missing = Map.copyOf(missing);
    }
}
