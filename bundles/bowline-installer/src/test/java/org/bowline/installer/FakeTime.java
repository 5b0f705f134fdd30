package org.bowline.installer;

import java.time.Duration;
import java.time.Instant;

/** A clock that advances only when {@code pause} is called or the test moves it forward. */
final class FakeTime implements InstallerClock {
    private Duration passed = Duration.ofDays(1);

    /** Runs before each pause to simulate concurrent events. */
    Runnable onPause = () -> {};

    void pass(int seconds) {
        passed = passed.plusSeconds(seconds);
    }

    @Override
    public Instant now() {
        return Instant.EPOCH.plus(passed);
    }

    @Override
    public Duration elapsed() {
        return passed;
    }

    @Override
    public void pause(Duration pause) {
        onPause.run();
        passed = passed.plus(pause);
    }
}
