package org.bowline.driver.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.client.ControlPlaneClient.Operation;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.junit.jupiter.api.Test;

class ControlPlaneClientTest {
    private static Stream<Operation> allowed(NodeSpec server, Peer client) {
        return Stream.of(Operation.values()).filter(operation -> operation.isAllowed(server, client));
    }

    @Test
    void workersAndLeavingNodesGetNeitherTheKeysNorAccessToEtcd() throws IOException {
        TestCluster cluster = new TestCluster();
        cluster.leaving.add(THIRD.host());

        assertThat(allowed(cluster.spec(FIRST), SECOND)).containsExactly(Operation.values());
        assertThat(allowed(cluster.spec(FIRST), WORKER))
                .containsExactly(Operation.SIGN, Operation.CHECK_TARGETS, Operation.STATUS);
        assertThat(allowed(cluster.spec(FIRST), THIRD))
                .containsExactly(Operation.SIGN, Operation.CHECK_TARGETS, Operation.STATUS);
        assertThat(allowed(cluster.spec(WORKER), FIRST))
                .containsExactly(Operation.CHECK_NETWORK, Operation.CHECK_VOLUME);
        assertThat(allowed(cluster.spec(WORKER), WORKER)).isEmpty();
    }
}
