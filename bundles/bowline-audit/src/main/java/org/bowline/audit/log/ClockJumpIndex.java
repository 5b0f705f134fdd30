package org.bowline.audit.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Indexes the positions in a log file at which the clock was set back. These positions divide the file into runs, each
 * of which is in timestamp order. The file is scanned incrementally. Thread-safe.
 */
final class ClockJumpIndex {
    private static final String MARK = "\"time\":\"";
    private static final int HEAD = 64; // the timestamp is within this many bytes of the start of a line

    private static final int LENGTH = 24; // the length of a timestamp

    private final List<Span> spans = new ArrayList<>(); // guarded by this
    private List<Run> runs = List.of(); // guarded by this
    private long scanned; // guarded by this

    /** A run whose timestamps are kept as strings. The strings sort chronologically, so they need not be parsed. */
    private record Span(long start, long end, String oldest, String newest) {
        Run run() {
            return new Run(start, end, millis(oldest).orElse(0), millis(newest).orElse(0));
        }
    }

    /**
     * A sequence of lines with non-decreasing timestamps.
     *
     * @param start the offset of the first line
     * @param end the offset after the last line
     * @param oldest the timestamp of the first line, in milliseconds
     * @param newest the timestamp of the last line, in milliseconds
     */
    record Run(long start, long end, long oldest, long newest) {}

    /** Returns the runs of the file, in file order. */
    synchronized List<Run> of(LogFileSnapshot extent) throws IOException {
        if (scanned < extent.length()) {
            try (LineReader lines = new LineReader(extent, scanned)) {
                for (byte[] line = lines.next(); line != null; line = lines.next()) {
                    add(line, scanned, lines.position());
                    scanned = lines.position();
                }
            }
            runs = spans.stream().map(Span::run).toList();
        }
        return runs;
    }

    private void add(byte[] line, long start, long end) {
        Span last = spans.isEmpty() ? null : spans.get(spans.size() - 1);
        String text = text(line);
        String time = text.length() == LENGTH || last == null ? text : last.newest;
        if (last != null && time.compareTo(last.newest) >= 0) {
            spans.set(spans.size() - 1, new Span(last.start, end, last.oldest, time));
        } else {
            spans.add(new Span(start, end, time, time));
        }
    }

    /** Returns a line's timestamp in milliseconds without parsing the whole line, or empty if it is invalid. */
    static OptionalLong time(byte[] line) {
        return millis(text(line));
    }

    private static String text(byte[] line) {
        String head = new String(line, 0, Math.min(HEAD, line.length), StandardCharsets.ISO_8859_1);
        int from = head.indexOf(MARK) + MARK.length();
        int to = head.indexOf('"', from);
        return from < MARK.length() || to < 0 ? "" : head.substring(from, to);
    }

    private static OptionalLong millis(String time) {
        try {
            return OptionalLong.of(Instant.parse(time).toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            return OptionalLong.empty(); // a malformed line, which verification reports
        }
    }
}
