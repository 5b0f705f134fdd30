package org.bowline.audit.wire;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.audit.AuditPage;
import org.bowline.api.identity.HostId;

/**
 * Merges lines from many hosts as they arrive, keeping at most the requested number of lines and
 * {@value #MAX_CHARACTERS} characters. If a host's response was truncated, the page ends at that point, so that the
 * next page does not skip any lines. Thread-safe.
 */
public final class PageMerge {
    static final long MAX_CHARACTERS = 4 << 20;
    private static final int FRAME = 256; // per-line overhead in characters, excluding free-text fields

    private final int maxLines;
    private final TreeSet<AuditLine> lines = new TreeSet<>(PagePosition.NEWEST_FIRST); // guarded by this
    private final Map<HostId, String> missing = new TreeMap<>(); // guarded by this
    private boolean more; // guarded by this
    private long characters; // guarded by this
    private Instant horizon = Instant.MIN; // lines before this time may be incomplete; guarded by this

    public PageMerge(int maxLines) {
        this.maxLines = maxLines;
    }

    /**
     * Adds the lines of one host, newest first.
     *
     * @param hasMore whether the host has older lines
     * @param cut whether the response omitted older lines that belong on this page
     */
    public synchronized void add(List<AuditLine> hostLines, boolean hasMore, boolean cut) {
        if (cut && !hostLines.isEmpty()) {
            end(PagePosition.of(hostLines.get(hostLines.size() - 1)));
        }
        more |= hasMore || cut;
        for (AuditLine line : hostLines) {
            if (lines.add(line)) {
                characters += characters(line);
                trim();
            }
        }
        trim();
    }

    private void trim() {
        while (lines.size() > maxLines
                || characters > MAX_CHARACTERS
                || (!lines.isEmpty() && PagePosition.of(lines.last()).isBefore(horizon))) {
            AuditLine oldest = lines.last();
            lines.remove(oldest);
            characters -= characters(oldest);
            more = true;
            if (lines.size() < maxLines) { // the page ends here, so reject older lines that arrive later
                end(PagePosition.of(oldest).plusNanos(1));
            }
        }
    }

    private void end(Instant at) {
        horizon = at.isAfter(horizon) ? at : horizon;
    }

    private static long characters(AuditLine line) {
        AuditEvent event = line.event();
        return (long) FRAME
                + event.actor().name().length()
                + event.actor().via().length()
                + event.subject().length()
                + event.cause().length()
                + event.detail().length();
    }

    /** Records that a host's lines are missing from the page. */
    public synchronized void missing(HostId host, String cause) {
        missing.put(host, cause);
    }

    /** Returns the timestamp of the oldest line that is still needed, or empty if the page is not full yet. */
    public synchronized Optional<Instant> oldestNeeded() {
        return lines.size() < maxLines
                ? Optional.empty()
                : Optional.of(lines.last().time());
    }

    /** Returns a snapshot of the page. Lines that arrive later are not included. */
    public synchronized AuditPage page() {
        Optional<Instant> before =
                more && !lines.isEmpty() ? Optional.of(PagePosition.of(lines.last())) : Optional.empty();
        return new AuditPage(List.copyOf(lines), before, missing);
    }
}
