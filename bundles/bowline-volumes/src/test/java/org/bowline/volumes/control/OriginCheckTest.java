package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.plan.Plan;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.junit.jupiter.api.Test;

class OriginCheckTest {
    private static Origin origin(String application, long created) {
        return new Origin(application, "shop", application, "2.0.0", 2, Instant.ofEpochSecond(created));
    }

    @Test
    void anEtcdRestoreNamesEachApplicationWhoseCurrentDataIsNewer() {
        TestCluster cluster = new TestCluster();
        Map<String, Origin> origins = Map.of(
                cluster.data.volume(), origin("till", 200),
                cluster.addVolume("shop/logs", A, Use.UNUSED).volume(), origin("till", 200),
                cluster.addVolume("shop/stock", A, Use.BOUND).volume(), origin("stock", 50),
                cluster.addVolume("shop/stock", A, Use.REPLACED).volume(), origin("stock", 300));

        Plan plan = OriginCheck.newerThan(
                Instant.ofEpochSecond(100), cluster.view().volumes(), id -> Optional.ofNullable(origins.get(id)), null);

        assertThat(plan.warnings())
                .satisfiesExactly(
                        text -> assertThat(text).contains("applications module is not running"),
                        text -> assertThat(text).contains("shop/till 2.0.0", "passwords"));
        assertThat(plan.phrase()).isEqualTo("with-other-versions");
    }
}
