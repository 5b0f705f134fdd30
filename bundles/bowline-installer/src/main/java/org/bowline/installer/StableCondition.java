package org.bowline.installer;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Tracks whether a condition has been continuously true for a given duration. */
final class StableCondition {
    private @Nullable Duration since;

    /** Records an observation and returns whether the condition has been true for the required duration. */
    boolean holds(boolean now, Duration elapsed, Duration needed) {
        if (!now) {
            since = null;
            return false;
        }
        if (since == null) {
            since = elapsed;
        }
        return elapsed.minus(since).compareTo(needed) >= 0;
    }
}
