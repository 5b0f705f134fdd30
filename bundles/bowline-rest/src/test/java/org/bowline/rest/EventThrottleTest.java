package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EventThrottleTest {
    private static final long START = Long.MAX_VALUE - ms(1); // about to wrap around

    private final AtomicInteger wakeUps = new AtomicInteger();
    private final EventThrottle throttle = new EventThrottle(wakeUps::incrementAndGet, START);

    @Test
    void aChangeIsReadImmediatelyAndOnlyOnce() {
        assertThat(throttle.take(START)).isTrue();
        throttle.done(START, START, 0);
        assertThat(throttle.take(START + ms(1000))).isFalse();

        throttle.changed();

        assertThat(wakeUps).hasValue(1);
        assertThat(throttle.take(START + ms(1000))).isTrue();
        assertThat(throttle.take(START + ms(1000))).isFalse();
    }

    @Test
    void constantChangesAreReadForATenthOfTheTime() {
        throttle.take(START);
        throttle.done(START, START + ms(10), 0);
        throttle.changed();

        assertThat(throttle.untilDue(START + ms(10))).isEqualTo(ms(90));
        assertThat(throttle.take(START + ms(99))).isFalse();
        assertThat(throttle.take(START + ms(100))).isTrue();
        throttle.done(START + ms(100), START + ms(100), 0);
        throttle.changed();
        assertThat(throttle.untilDue(START + ms(100))).isEqualTo(ms(20));
    }

    @Test
    void thePauseAfterASlowReadIsCapped() {
        throttle.take(START);
        throttle.done(START, START + ms(1000), 0);
        throttle.changed();

        assertThat(throttle.untilDue(START + ms(1000))).isEqualTo(ms(250));
    }

    @Test
    void aDelayedEventTriggersAnotherRead() {
        throttle.take(START);
        throttle.done(START, START, ms(200));

        assertThat(throttle.untilDue(START + ms(50))).isEqualTo(ms(150));
        assertThat(throttle.take(START + ms(199))).isFalse();
        assertThat(throttle.take(START + ms(200))).isTrue();
        assertThat(throttle.take(START + ms(200))).isFalse();
    }

    private static long ms(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}
