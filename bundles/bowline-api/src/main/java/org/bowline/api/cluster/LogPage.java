package org.bowline.api.cluster;

import java.util.List;
import java.util.regex.Pattern;
import org.bowline.api.UntrustedText;

/**
 * A page of log output from the programs on one node.
 *
 * @param lines the lines, oldest first, stripped of colours and control characters and truncated to {@link #MAX_LINE}
 * @param cursor an opaque, driver-specific value for requesting subsequent lines
 */
public record LogPage(List<String> lines, String cursor) {
    /** The maximum number of lines in a page. */
    public static final int MAX_LINES = 1000;

    /** The maximum length of a line in characters. */
    public static final int MAX_LINE = 1000;

    private static final Pattern CONTROLS = Pattern.compile("\\e\\[[0-9;]{0,20}m|[\\p{Cc}&&[^\\t]]");

    /** A page with no output. */
    public static final LogPage EMPTY = new LogPage(List.of(), "");

    public LogPage {
        lines = lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()).stream()
                .map(line -> CONTROLS.matcher(line).replaceAll(""))
                .map(line -> line.length() <= MAX_LINE ? line : line.substring(0, MAX_LINE - 1) + "…")
                .map(UntrustedText::wellFormed)
                .toList();
    }
}
