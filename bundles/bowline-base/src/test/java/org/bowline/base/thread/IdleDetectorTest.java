package org.bowline.base.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class IdleDetectorTest {
    @Test
    void isIdleOnlyAfterAWholeQuietPeriod() {
        AtomicLong now = new AtomicLong();
        IdleDetector detector = new IdleDetector(Duration.ofNanos(10), now::get);

        now.set(9);
        assertThat(detector.touch()).isFalse();
        now.set(18);
        assertThat(detector.isIdle()).isFalse();
        now.set(19);
        assertThat(detector.isIdle()).isTrue();
        assertThat(detector.touch()).isTrue();
        assertThat(detector.isIdle()).isFalse();
    }
}
