package org.bowline.api.cluster;

import java.util.List;
import org.bowline.api.UntrustedText;

/**
 * Lines that the programs of one node have written.
 *
 * @param lines the oldest first; longer ones are cut to {@link #MAX_LINE} characters
 * @param cursor asks for the lines that follow these; only the driver knows what it means
 */
public record LogPage(List<String> lines, String cursor) {
    /** Lines that one page may have. */
    public static final int MAX_LINES = 1000;

    /** Characters that one line may have. */
    public static final int MAX_LINE = 1000;

    /** Nothing was written. */
    public static final LogPage EMPTY = new LogPage(List.of(), "");

    public LogPage {
        lines = lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()).stream()
                .map(line -> line.length() <= MAX_LINE ? line : line.substring(0, MAX_LINE - 1) + "…")
                .map(UntrustedText::wellFormed)
                .toList();
    }
}
