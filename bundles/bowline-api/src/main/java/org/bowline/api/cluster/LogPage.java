package org.bowline.api.cluster;

import java.util.List;
import java.util.regex.Pattern;
import org.bowline.api.UntrustedText;

/**
 * Lines that the programs of one node have written.
 *
 * @param lines the oldest first, without colours and other control characters, and cut to {@link #MAX_LINE}
 * @param cursor asks for the lines that follow these; only the driver knows what it means
 */
public record LogPage(List<String> lines, String cursor) {
    /** Lines that one page may have. */
    public static final int MAX_LINES = 1000;

    /** Characters that one line may have. */
    public static final int MAX_LINE = 1000;

    private static final Pattern CONTROLS = Pattern.compile("\\e\\[[0-9;]{0,20}m|[\\p{Cc}&&[^\\t]]");

    /** Nothing was written. */
    public static final LogPage EMPTY = new LogPage(List.of(), "");

    public LogPage {
        lines = lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()).stream()
                .map(line -> CONTROLS.matcher(line).replaceAll(""))
                .map(line -> line.length() <= MAX_LINE ? line : line.substring(0, MAX_LINE - 1) + "…")
                .map(UntrustedText::wellFormed)
                .toList();
    }
}
