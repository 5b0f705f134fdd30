package org.bowline.base.time;

import java.time.Duration;

/** Allows long timers to be shortened when testing a packaged agent. See {@code docs/testing.md} for the list. */
public final class Timers {
    private Timers() {}

    /**
     * Reads a duration, in seconds, from the system property {@code bowline.timer.<name>}.
     *
     * @param defaultValue returned if the property is missing or is not an integer
     */
    public static Duration of(String name, Duration defaultValue) {
        Long seconds = Long.getLong("bowline.timer." + name);
        return seconds == null ? defaultValue : Duration.ofSeconds(seconds);
    }
}
