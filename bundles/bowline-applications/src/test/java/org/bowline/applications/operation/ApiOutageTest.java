package org.bowline.applications.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ApiOutageTest {
    private final ApiOutage outage = new ApiOutage();

    private Duration report(boolean healthy, int second) {
        return outage.remainingGrace(healthy, Duration.ofSeconds(second).toNanos());
    }

    @Test
    void aServerThatWasNeverHealthyGetsNoGrace() {
        assertThat(report(false, 0)).isZero();
    }

    @Test
    void theGraceStartsWithTheFirstFailureOfEachOutage() {
        assertThat(report(true, 0)).isPositive();
        assertThat(report(false, 100)).isEqualTo(ApiOutage.GRACE);
        assertThat(report(false, 105)).isEqualTo(ApiOutage.GRACE.minusSeconds(5));
        assertThat(report(false, 200)).isZero();
        assertThat(report(true, 201)).isPositive();
        assertThat(report(false, 202)).isEqualTo(ApiOutage.GRACE);
    }
}
