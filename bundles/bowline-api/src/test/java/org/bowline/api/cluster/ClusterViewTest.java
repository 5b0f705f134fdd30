package org.bowline.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.cluster.ClusterView.Details;
import org.bowline.api.cluster.ClusterView.Node;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.identity.HostId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterViewTest {
    private static final HostId HOST = new HostId("a".repeat(HostId.LENGTH));

    @ParameterizedTest
    @CsvSource({
        "CONTROL_PLANE, RUNNING, true, true",
        "CONTROL_PLANE, RUNNING, false, false",
        "CONTROL_PLANE, AWAY, false, true",
        "WORKER, RUNNING, false, true"
    })
    void aClusterSettlesOnlyOnceItsRunningControlPlaneNodesAreVoters(
            NodeRole role, NodeState state, boolean voter, boolean settled) {
        Node node = new Node(
                HOST, "a", "192.0.2.1", role, state, "", "", Map.of(), Optional.empty(), voter, Optional.empty());

        assertThat(runningWith(node).settled()).isEqualTo(settled);
    }

    private static ClusterView runningWith(Node node) {
        Details cluster = new Details(
                "c1",
                "edge",
                ClusterView.State.RUNNING,
                "Roles only",
                "roles-only",
                Optional.empty(),
                Optional.empty(),
                HOST,
                Instant.EPOCH,
                "",
                List.of(node),
                Map.of(),
                List.of(),
                false,
                Optional.empty(),
                List.of(),
                List.of());
        return new ClusterView(
                Optional.of(cluster), List.of(), List.of(), Optional.empty(), Optional.empty(), Optional.empty());
    }
}
