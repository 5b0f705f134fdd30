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
 * Which lines of the audit are wanted. An empty field stands for all.
 *
 * @param all whether the logs of all hosts are read, or only that of this host
 * @param host only the lines of this host, among all
 * @param action the whole action, or its module: {@code link} means every {@code link.…}
 * @param actor who asked for it
 * @param outcome how it ended
 */
public record AuditSearch(
        boolean all,
        Optional<HostId> host,
        Optional<String> action,
        Optional<String> actor,
        Optional<AuditEvent.Outcome> outcome) {
    /** The most lines that {@link Audit} gives at once. */
    public static final int PAGE = 1000;

    private static final int OWN_PAGES = 20;
    private static final int MERGED_PAGES = 4; // fewer, since all hosts are asked for each

    /**
     * What was found.
     *
     * @param items the newest first
     * @param next ask for lines before this time to go on; empty if there are no more
     * @param missing the hosts whose lines are not in it, each with the cause
     */
    public record Result(List<AuditLine> items, Optional<Instant> next, Map<HostId, String> missing) {}

    /** Whether that line is wanted. */
    public boolean fits(AuditLine line) {
        AuditEvent event = line.event();
        return action.stream().allMatch(word -> (event.action() + ".").startsWith(word + "."))
                && host.stream().allMatch(line.host()::equals)
                && actor.stream().allMatch(event.actor().name()::equals)
                && outcome.stream().allMatch(event.outcome()::equals);
    }

    /** Reads one page of the log, with all its lines. Of the missing hosts it names only those that are wanted. */
    public AuditPage read(Audit audit, int count, Optional<Instant> before) throws IOException {
        AuditPage page = all ? audit.merged(count, before) : audit.own(count, before);
        Map<HostId, String> missing = new TreeMap<>(page.missing());
        host.ifPresent(id -> missing.keySet().retainAll(Set.of(id)));
        return new AuditPage(page.lines(), page.before(), missing);
    }

    /**
     * Finds at most so many lines. It reads a limited number of pages, so it may find fewer and still have a next time.
     */
    public Result find(Audit audit, int most, Optional<Instant> before) throws IOException {
        boolean unfiltered = host.isEmpty() && action.isEmpty() && actor.isEmpty() && outcome.isEmpty();
        List<AuditLine> found = new ArrayList<>();
        Map<HostId, String> missing = new TreeMap<>();
        Optional<Instant> next = before;
        for (int left = all ? MERGED_PAGES : OWN_PAGES; left > 0; left--) {
            AuditPage page = read(audit, unfiltered ? most : PAGE, next);
            missing.putAll(page.missing());
            page.lines().stream().filter(this::fits).forEach(found::add);
            if (found.size() > most) {
                int cut = cut(found, most);
                return new Result(
                        found.subList(0, cut), Optional.of(found.get(cut - 1).time()), missing);
            }
            next = page.before();
            if (found.size() == most || next.isEmpty()) {
                break;
            }
        }
        return new Result(found, next, missing);
    }

    /** Where to cut, so that lines of one time stay together: the next page begins before that time. */
    private static int cut(List<AuditLine> found, int most) {
        Instant behind = found.get(most).time();
        int cut = most;
        while (cut > 0 && found.get(cut - 1).time().equals(behind)) {
            cut--;
        }
        return cut > 0 ? cut : most;
    }
}
