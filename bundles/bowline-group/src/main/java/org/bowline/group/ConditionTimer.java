package org.bowline.group;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Measures how long a condition has been true. One thread updates it; any thread may read it. */
final class ConditionTimer {
    private volatile @Nullable Long since; // nanoTime

    /** Records the current value of the condition. */
    void update(boolean holds) {
        if (!holds) {
            since = null;
        } else if (since == null) {
            since = System.nanoTime();
        }
    }

    /** Whether the condition has been true for longer than the given time. */
    boolean exceeds(Duration time) {
        return elapsed().filter(lasted -> lasted.compareTo(time) > 0).isPresent();
    }

    /** Returns how long the condition has been true, or empty if it is false. */
    Optional<Duration> elapsed() {
        Long begun = since;
        return begun == null ? Optional.empty() : Optional.of(Duration.ofNanos(System.nanoTime() - begun));
    }
}
