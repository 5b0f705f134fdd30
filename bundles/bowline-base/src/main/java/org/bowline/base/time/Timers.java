package org.bowline.base.time;

import java.time.Duration;

/** Lets tests of packaged agents shorten long timers. {@code docs/testing.md} lists the timers. */
public final class Timers {
    private Timers() {}

    /**
     * Returns the seconds in the system property {@code bowline.timer.<name>}.
     *
     * @param usual returned if the property is missing or is not a whole number
     */
    public static Duration of(String name, Duration usual) {
        Long seconds = Long.getLong("bowline.timer." + name);
        return seconds == null ? usual : Duration.ofSeconds(seconds);
    }
}
