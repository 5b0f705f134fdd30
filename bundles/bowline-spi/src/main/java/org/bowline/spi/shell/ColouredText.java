package org.bowline.spi.shell;

/**
 * A value in a colour, which is left out where nobody would see it. {@link CommandOutput} adds the colour after it took
 * all control characters out of the value, so that a name from another host cannot bring its own.
 *
 * @param value of any type that {@link CommandOutput#text} takes
 * @param colour the control sequence that turns it on
 */
public record ColouredText(Object value, String colour) {
    static final String RED = "\u001B[31m";
    private static final String GREEN = "\u001B[32m";
    private static final String YELLOW = "\u001B[33m";
    private static final String BOLD = "\u001B[1m";

    /** A state: green is good, yellow is on its way, red needs somebody. */
    public static ColouredText state(Object value, boolean good, boolean moving) {
        return new ColouredText(value, good ? GREEN : moving ? YELLOW : RED);
    }

    /** Text that stands out. */
    public static ColouredText strong(String text) {
        return new ColouredText(text, BOLD);
    }
}
