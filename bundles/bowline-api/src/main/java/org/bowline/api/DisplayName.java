package org.bowline.api;

import java.util.OptionalInt;

/**
 * The one rule for what people call things: hosts, content, tags, users, API tokens. A name can be read, typed again,
 * and told from others by looking at it.
 *
 * @since 1.2
 */
public final class DisplayName {
    /** Letters and signs that have a width, and nothing to see. */
    private static final String BLANK_SIGNS = "\u034F\u115F\u1160\u17B4\u17B5\u2800\u3164\uFFA0";

    private DisplayName() {}

    /**
     * Refuses what nothing may be called.
     *
     * @param most characters
     * @throws IllegalArgumentException if it is blank, too long, or has a character that cannot be seen; the message
     *     says which
     */
    public static void require(String name, int most) {
        if (isBlank(name) || name.length() > most) {
            throw new IllegalArgumentException("the name has " + name.length() + " characters, expected 1 to " + most);
        }
        OptionalInt unseen = unseen(name);
        if (unseen.isPresent()) {
            throw new IllegalArgumentException(
                    "the name contains the invisible character U+%04X; remove it".formatted(unseen.getAsInt()));
        }
    }

    /** The first character of any text that cannot be seen; empty if there is none. */
    public static OptionalInt unseen(String text) {
        return text.codePoints().filter(sign -> !isVisible(sign)).findFirst();
    }

    /** Whether {@link #require} takes it. */
    public static boolean isValid(String name, int most) {
        return !isBlank(name) && name.length() <= most && unseen(name).isEmpty();
    }

    /**
     * A name that came from elsewhere, fit to be shown: cut, with a question mark for each character that cannot be
     * seen, and for nothing at all.
     */
    public static String shown(String name, int most) {
        if (isValid(name, most)) {
            return name;
        }
        StringBuilder shown = new StringBuilder();
        name.codePoints()
                .limit(most)
                .map(sign -> isVisible(sign) ? sign : '?')
                .takeWhile(sign -> shown.length() + Character.charCount(sign) <= most)
                .forEach(shown::appendCodePoint);
        return isBlank(shown.toString()) ? "?" : shown.toString();
    }

    /** Also of blanks that do not break a line. */
    private static boolean isBlank(String name) {
        return name.codePoints().allMatch(Character::isSpaceChar);
    }

    /** Control and zero-width characters, those that turn the direction of writing, halves. */
    private static boolean isVisible(int sign) {
        return switch (Character.getType(sign)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED -> false;
            default -> BLANK_SIGNS.indexOf(sign) < 0;
        };
    }
}
