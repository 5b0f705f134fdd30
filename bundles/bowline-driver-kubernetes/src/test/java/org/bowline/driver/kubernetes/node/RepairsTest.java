package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;

import java.time.Duration;
import org.bowline.testkit.MemoryAudit;
import org.junit.jupiter.api.Test;

class RepairsTest {
    private long now;
    private final Repairs repairs = new Repairs(new MemoryAudit(FIRST.host()), () -> now);

    private boolean tryAfter(Duration delay) {
        now += delay.toNanos();
        return repairs.tryBegin("kube-proxy");
    }

    @Test
    void aRepairThatIsNeededAgainWaitsLongerUntilItHasHelped() {
        assertThat(tryAfter(Duration.ZERO)).isTrue();
        assertThat(tryAfter(Duration.ZERO)).isFalse();
        assertThat(repairs.tryBegin("etcd member")).isTrue();
        assertThat(tryAfter(Repairs.FIRST_PAUSE)).isTrue();
        assertThat(tryAfter(Repairs.FIRST_PAUSE)).isFalse();

        assertThat(tryAfter(Repairs.MAX_PAUSE.multipliedBy(3))).isTrue();
        assertThat(tryAfter(Repairs.FIRST_PAUSE)).isTrue();
    }
}
