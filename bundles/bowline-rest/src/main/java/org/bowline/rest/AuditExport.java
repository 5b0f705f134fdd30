package org.bowline.rest;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.Refusal;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.audit.AuditPage;
import org.bowline.api.audit.AuditSearch;
import org.bowline.api.identity.HostId;
import org.bowline.rest.http.Problem;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Exchange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports the audit log as JSON Lines, one record per line, newest first. The HTTP status cannot change once the
 * response has started, so the last line is always an {@link End} marker. If reading fails, an error object precedes
 * the marker. A file without the marker has been truncated.
 *
 * @param audit the audit log to read
 * @param query selects the records; without a limit, all matching records are exported
 */
record AuditExport(Audit audit, AuditQuery query) {
    private static final Logger LOG = LoggerFactory.getLogger(AuditExport.class);

    /** The maximum number of pages in one export. Each page queries every host, which can be slow. */
    static final int MAX_PAGES = 500;

    /**
     * The last line of an export.
     *
     * @param missing the hosts whose records are incomplete, each with the most recent reason
     * @param next the {@code before} value to pass to continue the export, or empty if there are no more records
     */
    private record End(Map<HostId, String> missing, Optional<Instant> next) {}

    void respond(Exchange exchange) throws IOException {
        AuditPage page = query.search().read(audit, AuditSearch.MAX_PAGE_SIZE, query.before());
        exchange.setHeader("Content-Disposition", "attachment; filename=\"audit.jsonl\"");
        exchange.stream("application/jsonl", out -> send(page, out));
    }

    void send(AuditPage first, OutputStream out) throws IOException {
        Map<HostId, String> missing = new TreeMap<>();
        long remaining = query.limit().map(Long::valueOf).orElse(Long.MAX_VALUE);
        Optional<AuditPage> page = Optional.of(first);
        Optional<Instant> next = query.before();
        for (int pages = 1; page.isPresent(); pages++) {
            page.get().missing().forEach(missing::putIfAbsent);
            Optional<Instant> earlier = next;
            next = page.get().before();
            for (AuditLine line : page.get().lines()) {
                if (remaining == 0) {
                    break;
                }
                if (query.search().matches(line)) {
                    line(out, line);
                    remaining--;
                    next = remaining == 0 ? Optional.of(line.time()) : next;
                }
            }
            boolean older = next.isPresent() && !next.equals(earlier);
            page = older && remaining > 0 && pages < MAX_PAGES ? read(next, out) : Optional.empty();
        }
        line(out, new End(missing, next));
    }

    /** Reads the next page. If that fails, writes an error object to the output and returns empty. */
    private Optional<AuditPage> read(Optional<Instant> earlier, OutputStream out) throws IOException {
        try {
            return Optional.of(query.search().read(audit, AuditSearch.MAX_PAGE_SIZE, earlier));
        } catch (IOException e) {
            LOG.error("Cannot read the rest of the audit log", e);
            line(out, Problem.of(Refusal.INTERNAL, "The rest of the audit log could not be read"));
            return Optional.empty();
        }
    }

    private static void line(OutputStream out, Object value) throws IOException {
        out.write(ApiJson.bytes(value));
        out.write('\n');
    }
}
