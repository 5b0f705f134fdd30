package org.bowline.base.time;

import java.time.Duration;

/** Lets tests of packaged agents shorten long timers. {@code docs/testing.md} lists the timers. */
public final class Timers {
    private Timers() {}

    /**
     * Returns the duration that the system property {@code bowline.timer.<name>} specifies in seconds.
     *
     * @param defaultValue returned if the property is missing or is not an integer
     */
    public static Duration of(String name, Duration defaultValue) {
        Long seconds = Long.getLong("bowline.timer." + name);
        return seconds == null ? defaultValue : Duration.ofSeconds(seconds);
    }
}
