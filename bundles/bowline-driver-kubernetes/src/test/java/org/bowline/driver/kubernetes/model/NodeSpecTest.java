package org.bowline.driver.kubernetes.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.time.Duration;
import org.bowline.api.cluster.Cluster.Stage;
import org.junit.jupiter.api.Test;

class NodeSpecTest {
    @Test
    void onlyTheFirstNodeBootstraps() throws Exception {
        assertThat(TestNodes.spec(FIRST, Stage.JOINING, Stage.JOINING).bootstraps())
                .isTrue();
        assertThat(TestNodes.spec(SECOND, Stage.JOINING, Stage.JOINING).bootstraps())
                .isFalse();
    }

    @Test
    void aClusterThatMayHaveDataIsNotBootstrappedAgain() throws Exception {
        assertThat(TestNodes.spec(FIRST, Stage.JOINING, Stage.JOINED).bootstraps())
                .isFalse();
        assertThat(TestNodes.spec(FIRST).bootstraps())
                .as("the stages are unknown")
                .isFalse();
    }

    @Test
    void aLeavingControlPlaneNodeIsPreferredLast() throws Exception {
        assertThat(TestNodes.spec(WORKER, Stage.JOINED, Stage.JOINED).controlPlane())
                .containsExactly(FIRST, SECOND);
        assertThat(TestNodes.spec(WORKER, Stage.LEAVING, Stage.JOINED).controlPlane())
                .containsExactly(SECOND, FIRST);
    }

    @Test
    void aSilentKubeletLosesItsPodsOnlyIfAnotherNodeCanRunThem() throws Exception {
        TestCluster cluster = new TestCluster();
        assertThat(cluster.spec(TestNodes.FIRST).nodeGracePeriod()).isLessThan(Duration.ofMinutes(1));

        cluster.parameters.put("control-plane-workloads", "false");

        assertThat(cluster.spec(TestNodes.FIRST).nodeGracePeriod()).isGreaterThan(Duration.ofDays(30));
    }
}
