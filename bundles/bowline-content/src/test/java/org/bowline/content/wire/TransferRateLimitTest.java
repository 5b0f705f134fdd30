package org.bowline.content.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TransferRateLimitTest {
    private static final int MIB = 1 << 20;

    private final AtomicLong now = new AtomicLong(7);

    private static long millis(long nanos) {
        return Duration.ofNanos(nanos).toMillis();
    }

    @Test
    void concurrentTransfersShareOneRate() {
        TransferRateLimit rate = new TransferRateLimit(4, now::get);

        assertThat(millis(rate.reserve(MIB))).isEqualTo(250);
        assertThat(millis(rate.reserve(MIB))).isEqualTo(500);
        now.addAndGet(Duration.ofMillis(500).toNanos());
        assertThat(millis(rate.reserve(MIB))).isEqualTo(250);
    }

    @Test
    void idleTimeDoesNotAllowALaterBurst() {
        TransferRateLimit rate = new TransferRateLimit(1, now::get);
        now.addAndGet(Duration.ofHours(1).toNanos());

        assertThat(millis(rate.reserve(MIB))).isEqualTo(1000);
    }

    @Test
    void thereIsNoDelayWithoutALimit() {
        assertThat(new TransferRateLimit(0, now::get).reserve(Integer.MAX_VALUE))
                .isZero();
    }
}
