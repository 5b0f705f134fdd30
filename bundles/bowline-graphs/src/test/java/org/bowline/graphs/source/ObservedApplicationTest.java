package org.bowline.graphs.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.bowline.graphs.store.Metric;
import org.bowline.spi.metrics.MetricSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObservedApplicationTest {
    @ParameterizedTest
    @CsvSource({"1, 1, 2, DEGRADED", "0, 0, 2, DOWN", "0, 0, 0, STOPPED"})
    void anOperationDoesNotHideDowntime(int up, int ready, int desired, Metric expected) throws IOException {
        MetricSource source = metrics -> {
            String[] shop = {"application", "shop", "namespace", "shop"};
            metrics.gauge(
                    "bowline_application_health",
                    "",
                    1,
                    "application",
                    "shop",
                    "namespace",
                    "shop",
                    "health",
                    "pending");
            metrics.gauge("bowline_application_up", "", up, shop);
            metrics.gauge("bowline_application_ready_pods", "", ready, shop);
            metrics.gauge("bowline_application_desired_pods", "", desired, shop);
        };

        assertThat(ObservedApplication.read(List.of(source)).get(0).state()).contains(expected);
    }
}
