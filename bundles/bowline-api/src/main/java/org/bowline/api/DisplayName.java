package org.bowline.api;

import java.util.OptionalInt;

/**
 * Validates the names that users give to hosts, content, tags, users and API tokens. A valid name has no invisible
 * characters, so that it can be read, retyped and distinguished from other names.
 *
 * @since 1.2
 */
public final class DisplayName {
    /** Characters that Unicode classifies as letters, marks or symbols even though they render as blank space. */
    private static final String BLANK_CHARACTERS = "\u034F\u115F\u1160\u17B4\u17B5\u2800\u3164\uFFA0";

    private DisplayName() {}

    /**
     * Checks that a name is valid.
     *
     * @param maxLength the maximum number of characters
     * @throws IllegalArgumentException if the name is blank, is too long or contains an invisible character
     */
    public static void require(String name, int maxLength) {
        if (isBlank(name) || name.length() > maxLength) {
            throw new IllegalArgumentException(
                    "the name has " + name.length() + " characters, expected 1 to " + maxLength);
        }
        OptionalInt unseen = firstInvisible(name);
        if (unseen.isPresent()) {
            throw new IllegalArgumentException(
                    "the name contains the invisible character U+%04X; remove it".formatted(unseen.getAsInt()));
        }
    }

    /** Returns the code point of the first invisible character in the text, or empty if there is none. */
    public static OptionalInt firstInvisible(String text) {
        return text.codePoints().filter(codePoint -> !isVisible(codePoint)).findFirst();
    }

    /** Returns whether {@link #require} would accept the name. */
    public static boolean isValid(String name, int maxLength) {
        return !isBlank(name)
                && name.length() <= maxLength
                && firstInvisible(name).isEmpty();
    }

    /**
     * Sanitises an untrusted name for display. The name is truncated, and each invisible character is replaced with a
     * question mark. A blank name becomes a single question mark.
     */
    public static String sanitise(String name, int maxLength) {
        if (isValid(name, maxLength)) {
            return name;
        }
        StringBuilder shown = new StringBuilder();
        name.codePoints()
                .limit(maxLength)
                .map(codePoint -> isVisible(codePoint) ? codePoint : '?')
                .takeWhile(codePoint -> shown.length() + Character.charCount(codePoint) <= maxLength)
                .forEach(shown::appendCodePoint);
        return isBlank(shown.toString()) ? "?" : shown.toString();
    }

    /** Unlike {@link String#isBlank}, this also treats non-breaking spaces as blank. */
    private static boolean isBlank(String name) {
        return name.codePoints().allMatch(Character::isSpaceChar);
    }

    /** Returns false for control, zero-width and bidirectional formatting characters, and for unpaired surrogates. */
    private static boolean isVisible(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED -> false;
            default -> BLANK_CHARACTERS.indexOf(codePoint) < 0;
        };
    }
}
