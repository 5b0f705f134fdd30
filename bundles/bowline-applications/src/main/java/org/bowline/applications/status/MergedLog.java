package org.bowline.applications.status;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bowline.api.cluster.LogPage;
import org.bowline.applications.status.LogQuery.Source;

/**
 * Merges the logs of several containers into one page, in the order of their timestamps. The cursor has a position for
 * each container, because the clocks of their hosts can differ. It also lists the page's remarks, so that a follower
 * sees each one when it starts to apply, and not on every page. Not thread-safe; use it for one page.
 */
final class MergedLog {
    private static final String CURSOR_START = "at"; // makes the cursor of an empty log differ from none
    private static final String SELF = "bowline"; // labels the remarks that concern no single container

    private record Line(Instant time, String text) {}

    private final LogQuery query;
    private final int limit;
    private final Map<String, Instant> before = new HashMap<>();
    private final Map<String, Instant> after = new TreeMap<>();
    private final Set<String> notedBefore = new HashSet<>();
    private final Set<String> noted = new TreeSet<>();
    private final List<Line> lines = new ArrayList<>();

    /** @param cursor that of the previous page; empty for the first. Malformed positions are ignored */
    MergedLog(LogQuery query, int limit, String cursor) {
        this.query = query;
        this.limit = limit;
        for (String position : cursor.split(",", -1)) {
            String[] parts = position.split("_", 2);
            if (parts.length == 2) {
                timestamp(parts[1]).ifPresent(time -> before.put(parts[0], time));
            } else {
                notedBefore.add(position);
            }
        }
    }

    /** Returns the time of the last line that earlier pages have read from a container. */
    Optional<Instant> position(Source source) {
        return Optional.ofNullable(before.get(key(source)));
    }

    /**
     * Adds the lines after a container's position. The API server filters only by whole seconds.
     *
     * @param text lines that start with a timestamp, and contain no secrets
     */
    void add(Source source, String text) {
        Instant since = position(source).orElse(Instant.MIN);
        keepPosition(source);
        for (String line : split(text)) {
            String[] parts = line.split(" ", 2);
            Optional<Instant> time = timestamp(parts[0]);
            if (time.isEmpty()) {
                note("kubelet " + key(source), source.label(), line);
            } else if (time.get().isAfter(since)) {
                after.merge(key(source), time.get(), (one, other) -> one.isAfter(other) ? one : other);
                String message = parts.length == 2 ? parts[1] : "";
                if (query.matches(message)) {
                    lines.add(new Line(time.get(), format(source.label(), message)));
                }
            }
        }
        trim();
    }

    /** Reports why a container's log cannot be read, and keeps its position for the next page. */
    void addUnavailable(Source source, String reason) {
        keepPosition(source);
        note("unavailable " + key(source), source.label(), reason);
    }

    /** Reports why no log can be read, and keeps all positions for the next page. */
    void addUnavailable(String reason) {
        after.putAll(before);
        note("unavailable", SELF, reason);
    }

    /** Reports that only the first containers are read. */
    void addOmitted(int shown, int all) {
        note("omitted", SELF, "Only %d of %d containers are shown. Select a pod.".formatted(shown, all));
    }

    /** Ends the page with a remark, unless the previous page had one on the same topic. */
    private void note(String topic, String label, String text) {
        String key = hash(topic);
        noted.add(key);
        if (!notedBefore.contains(key)) {
            lines.add(new Line(Instant.MAX, format(label, text)));
        }
    }

    LogPage page() {
        trim();
        List<String> cursor = new ArrayList<>(List.of(CURSOR_START));
        after.forEach((key, time) -> cursor.add(key + "_" + time));
        cursor.addAll(noted);
        return new LogPage(lines.stream().map(Line::text).toList(), String.join(",", cursor));
    }

    private void keepPosition(Source source) {
        position(source).ifPresent(time -> after.put(key(source), time));
    }

    private void trim() {
        lines.sort(Comparator.comparing(Line::time));
        lines.subList(0, Math.max(0, lines.size() - limit)).clear();
    }

    /** Bounds the heap that a page needs. The page itself marks the line as shortened. */
    private static String format(String label, String message) {
        return "[" + label + "] " + message.substring(0, Math.min(message.length(), LogPage.MAX_LINE));
    }

    private static String key(Source source) {
        return hash(source.pod().namespace() + "/" + source.label());
    }

    /** Is short, because the cursor is part of a URL. */
    private static String hash(String text) {
        return Integer.toHexString(text.hashCode());
    }

    /** Unlike {@link String#lines}, keeps a line with a carriage return together, because it has one timestamp. */
    static List<String> split(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split("\n", 0));
    }

    /** Returns whether a query selects a line of a container's log. A remark without a timestamp is always selected. */
    static boolean selects(LogQuery query, String line) {
        String[] parts = line.split(" ", 2);
        return timestamp(parts[0]).isEmpty() || query.matches(parts.length == 2 ? parts[1] : "");
    }

    private static Optional<Instant> timestamp(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
