package org.bowline.spi.shell;

import java.util.regex.Pattern;

/**
 * Removes control characters from text before a terminal shows it. Other hosts choose the names of hosts, content and
 * groups.
 */
public final class TerminalSanitizer {
    /** ESC and all else of C0 and C1, ends of lines, and what turns the direction of writing. */
    private static final String STEERING = "\\p{Cc}\\u2028\\u2029\\u202A-\\u202E\\u2066-\\u2069";

    private static final Pattern IN_LINE = Pattern.compile("[" + STEERING + "]");
    private static final Pattern IN_TEXT = Pattern.compile("[" + STEERING + "&&[^\n\t]]");

    private TerminalSanitizer() {}

    /** The same with a question mark for each of those, but for tabs and new lines. */
    public static String text(String text) {
        return IN_TEXT.matcher(text).replaceAll("?");
    }

    /** The same for what stands in a line with other things, which it must not end. */
    static String cell(String text) {
        return IN_LINE.matcher(text).replaceAll("?");
    }

    /** Whether the Tab key may offer this word: it can be shown and typed as it is. */
    static boolean isHarmless(String word) {
        return word.equals(cell(word));
    }

    /** JSON or YAML, in whose quotes an escape says the same and steers nothing. */
    static String quoted(String written) {
        return IN_TEXT.matcher(written)
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
