package org.bowline.api.peers;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * The offset of a host's clock from the leader's. The host measures the offset and publishes it in presence under
 * {@link #KEY}, in seconds. Offsets smaller than {@link #MIN_REPORTED_SECONDS} are not published.
 *
 * @param seconds positive if the host's clock is ahead, negative if it is behind
 */
public record ClockDifference(long seconds) {
    /** The presence key of the offset. */
    public static final String KEY = "clock";

    /** The smallest offset that is reported, in seconds. */
    public static final long MIN_REPORTED_SECONDS = 5;

    private static final String[] UNITS = {"year", "day", "hour", "minute", "second"};
    private static final long[] SECONDS = {365 * 86_400L, 86_400, 3600, 60, 1};

    /** Returns the offset in a host's presence, or empty if the host does not report one. */
    public static Optional<ClockDifference> of(PresenceReport report) {
        return report.text(KEY)
                .filter(text -> text.matches("-?[0-9]{1,15}"))
                .map(text -> new ClockDifference(Long.parseLong(text)));
    }

    /** Returns a human-readable description, such as {@code 3 hours ahead}. */
    @JsonProperty
    public String text() {
        long magnitude = Math.abs(seconds);
        int unit = 0;
        while (unit < UNITS.length - 1 && magnitude < SECONDS[unit]) {
            unit++;
        }
        long count = Math.round((double) magnitude / SECONDS[unit]);
        String plural = count == 1 ? "" : "s";
        return count + " " + UNITS[unit] + plural + (seconds < 0 ? " behind" : " ahead");
    }
}
