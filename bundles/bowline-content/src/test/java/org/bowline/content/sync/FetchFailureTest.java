package org.bowline.content.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.bowline.api.content.HostContentStatus;
import org.junit.jupiter.api.Test;

class FetchFailureTest {
    private static final HostContentStatus NOTHING = HostContentStatus.notStarted(100);

    private static FetchFailure withoutSource(boolean moved, int attempts) {
        FetchProgress progress = new FetchProgress(100);
        progress.received(moved ? 1 : 0);
        FetchFailure failure = null;
        for (int i = 0; i < attempts; i++) {
            failure = FetchFailure.of(new ContentFetch.NoSourceException(), progress, 1, failure);
        }
        return failure;
    }

    private static Duration later(FetchFailure failure) {
        return Duration.ofNanos(failure.searchAt() - failure.retryAt());
    }

    @Test
    void retriesBackOffWhileNoHostHasTheItem() {
        assertThat(later(withoutSource(false, 1))).isLessThan(Duration.ofSeconds(1));
        assertThat(later(withoutSource(false, 9))).isGreaterThan(Duration.ofSeconds(50));
        assertThat(later(withoutSource(true, 9))).isZero();
    }

    @Test
    void anItemIsRetriedAsSoonAsAHostHasItAgain() {
        long now = System.nanoTime();
        FetchFailure failure =
                new FetchFailure(NOTHING, 0, now, now + Duration.ofMinutes(1).toNanos(), 9);

        assertThat(failure.isWaitingForHolder()).isTrue();
        assertThat(failure.isDue(() -> 0, false)).isFalse();
        assertThat(failure.isDue(() -> 0, true)).isTrue();
    }
}
