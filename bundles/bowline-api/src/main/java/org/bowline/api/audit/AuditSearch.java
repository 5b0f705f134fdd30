package org.bowline.api.audit;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.api.identity.HostId;

/**
 * A filter for the audit log. An empty field matches every line.
 *
 * @param all true to search the logs of all hosts, false to search only the local log
 * @param host the host that wrote the lines
 * @param action a full action name or a module name; {@code link} matches all actions that start with {@code link.}
 * @param actor the name of the actor
 * @param outcome the outcome of the action
 */
public record AuditSearch(
        boolean all,
        Optional<HostId> host,
        Optional<String> action,
        Optional<String> actor,
        Optional<AuditEvent.Outcome> outcome) {
    /** The maximum number of lines that {@link Audit} returns in one call. */
    public static final int MAX_PAGE_SIZE = 1000;

    private static final int MAX_LOCAL_PAGES = 20;
    private static final int MAX_MERGED_PAGES = 4; // lower, because each page queries every host

    /**
     * The result of a search.
     *
     * @param items the matching lines, newest first
     * @param next the cursor for the next page; empty if there are no more lines
     * @param missing the hosts whose lines could not be read, each with the reason
     */
    public record Result(List<AuditLine> items, Optional<Instant> next, Map<HostId, String> missing) {}

    /** Returns whether the line matches this filter. */
    public boolean matches(AuditLine line) {
        AuditEvent event = line.event();
        return action.stream().allMatch(word -> (event.action() + ".").startsWith(word + "."))
                && host.stream().allMatch(line.host()::equals)
                && actor.stream().allMatch(event.actor().name()::equals)
                && outcome.stream().allMatch(event.outcome()::equals);
    }

    /** Reads one page without filtering its lines. Only the list of missing hosts is filtered by {@link #host}. */
    public AuditPage read(Audit audit, int count, Optional<Instant> before) throws IOException {
        AuditPage page = all ? audit.mergedPage(count, before) : audit.localPage(count, before);
        Map<HostId, String> missing = new TreeMap<>(page.missing());
        host.ifPresent(id -> missing.keySet().retainAll(Set.of(id)));
        return new AuditPage(page.lines(), page.before(), missing);
    }

    /**
     * Returns up to {@code limit} matching lines. The search scans a limited number of pages, so a result may have
     * fewer lines and still have a cursor for the next page.
     */
    public Result find(Audit audit, int limit, Optional<Instant> before) throws IOException {
        boolean unfiltered = host.isEmpty() && action.isEmpty() && actor.isEmpty() && outcome.isEmpty();
        List<AuditLine> found = new ArrayList<>();
        Map<HostId, String> missing = new TreeMap<>();
        Optional<Instant> next = before;
        for (int left = all ? MAX_MERGED_PAGES : MAX_LOCAL_PAGES; left > 0; left--) {
            AuditPage page = read(audit, unfiltered ? limit : MAX_PAGE_SIZE, next);
            missing.putAll(page.missing());
            page.lines().stream().filter(this::matches).forEach(found::add);
            if (found.size() > limit) {
                int pageEnd = pageEnd(found, limit);
                return new Result(
                        found.subList(0, pageEnd),
                        Optional.of(found.get(pageEnd - 1).time()),
                        missing);
            }
            next = page.before();
            if (found.size() == limit || next.isEmpty()) {
                break;
            }
        }
        return new Result(found, next, missing);
    }

    /**
     * Returns an end index that keeps lines with the same timestamp on one page. The next page starts strictly before
     * the last timestamp, so splitting such lines would cause some to be skipped.
     */
    private static int pageEnd(List<AuditLine> found, int limit) {
        Instant firstExcluded = found.get(limit).time();
        int pageEnd = limit;
        while (pageEnd > 0 && found.get(pageEnd - 1).time().equals(firstExcluded)) {
            pageEnd--;
        }
        return pageEnd > 0 ? pageEnd : limit;
    }
}
