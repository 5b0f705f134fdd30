package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterHealth;
import org.junit.jupiter.api.Test;

class ClusterHealthTest extends FiveHosts {
    @Test
    void everyHostShowsTheDriversRootCauseWithoutBecomingUnhealthy() throws IOException {
        a.change(new ClusterChange.Create("edge", FakeDriver.NAME, Optional.empty(), fleet.roles("a", "b"), Map.of()));
        fleet.awaitRunning("a", "b");
        b.driver.clusterHealth = Optional.of(new ClusterHealth(ClusterHealth.State.HEALTHY, "")); // only a worker

        a.driver.clusterHealth = Optional.of(new ClusterHealth(ClusterHealth.State.DOWN, "The API is down"));

        for (TestAgent host : List.of(a, b, c)) {
            soon(() ->
                    assertThat(host.view().cluster().orElseThrow().degraded()).contains("The API is down"));
        }
        assertThat(a.view().cluster().orElseThrow().nodes())
                .allMatch(node -> node.reason().isEmpty());

        a.driver.clusterHealth = Optional.empty();

        soon(() -> assertThat(c.view().cluster().orElseThrow().health()).isEmpty());
    }

    @Test
    void aStartingNodeDegradesTheClusterUnlessTheDriverFindsItHealthy() throws IOException {
        a.change(new ClusterChange.Create("edge", FakeDriver.NAME, Optional.empty(), fleet.roles("a", "b"), Map.of()));
        fleet.awaitRunning("a", "b");
        soon(() -> assertThat(a.view().settled()).isTrue());
        b.driver.slow = true;
        soon(() -> assertThat(a.view().cluster().orElseThrow().degraded()).contains("b is not ready"));

        a.driver.clusterHealth = Optional.of(new ClusterHealth(ClusterHealth.State.HEALTHY, ""));

        soon(() -> assertThat(a.view().cluster().orElseThrow().degraded()).isEmpty());
        assertThat(a.view().settled()).isFalse();
    }
}
