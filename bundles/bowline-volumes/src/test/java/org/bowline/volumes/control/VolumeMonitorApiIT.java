package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.spi.metrics.Metrics;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.Test;

class VolumeMonitorApiIT extends VolumeScenario {
    private Map<Object, Object> gauges() {
        Map<Object, Object> gauges = new HashMap<>();
        a.monitor.collect(TestServices.proxy(
                Metrics.class, (proxy, method, arguments) -> gauges.put(arguments[0], arguments[2])));
        return gauges;
    }

    @Test
    void alertsAndMetricsFollowEachChangeOfTheProtection() throws IOException {
        assertThat(gauges()).containsEntry("bowline_volume_protected", 0);

        snapshot("first");
        assertThat(gauges()).containsEntry("bowline_volume_protected", 1).containsEntry("bowline_volume_copies", 2);

        a.catalog.setFailure(namespace, "The disk is full");
        assertThat(a.monitor.problems()).extracting(SiteCheck.Finding::alert).containsExactly(false);
        assertThat(gauges()).containsEntry("bowline_volume_protected", 1);

        powerOff(b);
        assertThat(a.monitor.problems()).extracting(SiteCheck.Finding::alert).containsExactly(true);
        assertThat(gauges()).containsEntry("bowline_volume_protected", 0);

        driver.setCacheAge(ClusterState.MAX_AGE);
        assertThat(gauges()).containsEntry("bowline_volume_protected", 0);

        driver.setCacheAge(Duration.ZERO);
        claim().delete();
        await().until(() -> !gauges().containsKey("bowline_volume_protected"));
    }
}
