package org.bowline.installer;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** The installer's source of time, which tests can replace. */
interface InstallerClock {
    /** Returns the wall-clock time. Use it for display only, because host clocks may be years off and may jump. */
    Instant now();

    /** Returns a monotonic time. */
    Duration elapsed();

    void pause(Duration pause) throws InterruptedException;

    InstallerClock SYSTEM = new InstallerClock() {
        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public Duration elapsed() {
            return Duration.ofNanos(System.nanoTime());
        }

        @Override
        public void pause(Duration pause) throws InterruptedException {
            TimeUnit.NANOSECONDS.sleep(pause.toNanos());
        }
    };
}
