package org.bowline.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LogRateLimiterTest {
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1); // about to wrap around
    private final LogRateLimiter limiter = new LogRateLimiter(nanos::get);

    @Test
    void allowsOneWarningPerMinute() {
        assertThat(limiter.allows()).isTrue();
        assertThat(limiter.allows()).isFalse();

        nanos.addAndGet(Duration.ofSeconds(59).toNanos());
        assertThat(limiter.allows()).isFalse();
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(limiter.allows()).isTrue();
    }
}
