package org.bowline.applications.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bowline.applications.Fixtures;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.testkit.TestIdentity;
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

    @Test
    void onlyTheNodesOwnServerCounts() {
        Node failed = new Node("a", Fixtures.HOST, "a", "192.0.2.1", false, false, true);
        Node working = new Node("b", new TestIdentity().id(), "b", "192.0.2.2", false, true, true);

        assertThat(ApplicationController.servesApi(failed.host(), List.of(failed, working)))
                .isFalse();
        assertThat(ApplicationController.servesApi(working.host(), List.of(failed, working)))
                .isTrue();
    }
}
