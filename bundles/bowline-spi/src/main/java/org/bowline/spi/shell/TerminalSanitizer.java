package org.bowline.spi.shell;

import java.util.regex.Pattern;

/**
 * Removes control characters from text before a terminal shows it. The names of hosts, content and groups come from
 * other hosts and cannot be trusted.
 */
public final class TerminalSanitizer {
    /** The C0 and C1 control characters (including ESC), line separators, and bidirectional controls. */
    private static final String CONTROLS = "\\p{Cc}\\u2028\\u2029\\u202A-\\u202E\\u2066-\\u2069";

    private static final Pattern IN_LINE = Pattern.compile("[" + CONTROLS + "]");
    private static final Pattern IN_TEXT = Pattern.compile("[" + CONTROLS + "&&[^\n\t]]");

    private TerminalSanitizer() {}

    /** Replaces each control character, except tabs and newlines, with a question mark. */
    public static String text(String text) {
        return IN_TEXT.matcher(text).replaceAll("?");
    }

    /** Replaces every control character with a question mark, for text that must stay on one line. */
    static String cell(String text) {
        return IN_LINE.matcher(text).replaceAll("?");
    }

    /** Whether the word has no control characters, so that it is safe to offer as a completion. */
    static boolean isSafe(String word) {
        return word.equals(cell(word));
    }

    /** Replaces control characters in JSON or YAML with equivalent Unicode escapes. */
    static String quoted(String written) {
        return IN_TEXT.matcher(written)
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
