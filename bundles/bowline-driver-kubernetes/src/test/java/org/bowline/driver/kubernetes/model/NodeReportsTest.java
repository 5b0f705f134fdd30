package org.bowline.driver.kubernetes.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class NodeReportsTest {
    @Test
    void onlyAControlPlaneNodeWithThatEpochConfirmsARecovery() throws IOException {
        TestCluster cluster = new TestCluster();
        NodeReports worker = cluster.reports(WORKER);
        cluster.reports(FIRST).publishEpoch(1);
        worker.publishEpoch(2);
        assertThat(worker.snapshot().hasServed(cluster.spec(WORKER), 2)).isFalse();

        cluster.reports(SECOND).publishEpoch(2);
        assertThat(worker.snapshot().hasServed(cluster.spec(WORKER), 2)).isTrue();
    }
}
