package org.bowline.base.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private long now;
    private final Backoff backoff = new Backoff(() -> now, Duration.ofSeconds(1), Duration.ofSeconds(3));

    @Test
    void theDelayDoublesUpToTheLimitUntilReset() {
        assertThat(backoff.isDue()).isTrue();
        assertThat(backoff.recordFailure()).isEqualTo(Duration.ofSeconds(1));
        assertThat(backoff.recordFailure()).isEqualTo(Duration.ofSeconds(2));
        assertThat(backoff.recordFailure()).isEqualTo(Duration.ofSeconds(3));
        assertThat(backoff.failures()).isEqualTo(3);

        now = Duration.ofSeconds(2).toNanos();

        assertThat(backoff.remaining()).isEqualTo(Duration.ofSeconds(1));
        backoff.reset();
        assertThat(backoff.isDue()).isTrue();
        assertThat(backoff.recordFailure()).isEqualTo(Duration.ofSeconds(1));
    }
}
