package org.bowline.spi.shell;

/**
 * A value that is coloured when shown in a terminal. {@link CommandOutput} strips control characters from the value
 * before it adds the colour, so a name from another host cannot inject escape sequences.
 *
 * @param value any value that {@link CommandOutput#text} accepts
 * @param colour the escape sequence that selects the colour
 */
public record ColouredText(Object value, String colour) {
    static final String RED = "\u001B[31m";
    private static final String GREEN = "\u001B[32m";
    private static final String YELLOW = "\u001B[33m";
    private static final String BOLD = "\u001B[1m";

    /** Colours a state: green if it is good, yellow if it is in progress, and red if it needs attention. */
    public static ColouredText state(Object value, boolean good, boolean moving) {
        return new ColouredText(value, good ? GREEN : moving ? YELLOW : RED);
    }

    /** Returns bold text. */
    public static ColouredText strong(String text) {
        return new ColouredText(text, BOLD);
    }
}
