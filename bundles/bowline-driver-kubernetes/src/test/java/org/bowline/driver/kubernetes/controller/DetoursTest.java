package org.bowline.driver.kubernetes.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestNodes;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.driver.kubernetes.network.Detour;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;

class DetoursTest {
    private final TestCluster cluster = new TestCluster();
    private final Service service = TestObjects.loadBalancer("web", 2020, 80)
            .edit()
            .editSpec()
            .withExternalTrafficPolicy("Local")
            .addToSelector("app", "web")
            .endSpec()
            .withNewStatus()
            .withNewLoadBalancer()
            .addNewIngress()
            .withIp(TestNodes.VIRTUAL_IP)
            .endIngress()
            .endLoadBalancer()
            .endStatus()
            .build();
    private List<Peer> lost = List.of();
    private List<Peer> stopping = List.of();
    private List<Detour> current = List.of();

    DetoursTest() throws IOException {}

    /** Uses a new instance, like an agent that has restarted. */
    private List<String> targets(Peer... withPods) throws IOException {
        List<HasMetadata> objects = new ArrayList<>(List.of(service));
        for (Peer node : withPods) {
            Pod pod = TestObjects.replica("web", node.number() + 1, node);
            pod.getMetadata().setDeletionTimestamp(stopping.contains(node) ? "2027-01-01T00:00:00Z" : null);
            objects.add(pod);
        }
        current = new Detours()
                .select(cluster.spec(FIRST), Subnet.of("192.0.2.0", 24), ClusterState.of(objects), lost, current);
        return current.stream()
                .map(detour -> (detour.closing() ? "closing " : "") + detour.node())
                .toList();
    }

    @Test
    void theHolderPrefersItsOwnPodsButLeavesOpenConnectionsWhereTheyAre() throws IOException {
        assertThat(targets(FIRST, WORKER)).isEmpty();
        assertThat(targets(WORKER)).containsExactly(WORKER.address());
        assertThat(targets(SECOND, WORKER)).containsExactly(WORKER.address());
        assertThat(targets(FIRST, SECOND, WORKER)).containsExactly("closing " + WORKER.address());
    }

    @Test
    void aStoppingPodKeepsItsConnectionsUnlessAThirdNodeTakesOver() throws IOException {
        assertThat(targets(WORKER)).containsExactly(WORKER.address());

        stopping = List.of(WORKER);

        assertThat(targets(WORKER)).containsExactly(WORKER.address());
        assertThat(targets(FIRST, WORKER)).containsExactly("closing " + WORKER.address());
        assertThat(targets(SECOND, WORKER)).containsExactly(SECOND.address());
    }

    @Test
    void theHoldersStoppingPodIsNotReplacedByOneThatStoppedEarlier() throws IOException {
        targets(WORKER);

        stopping = List.of(FIRST, WORKER);

        assertThat(targets(FIRST, WORKER)).isEmpty();
    }

    @Test
    void aLostNodeIsReplacedAtOnce() throws IOException {
        assertThat(targets(SECOND, WORKER)).containsExactly(SECOND.address());

        lost = List.of(SECOND);

        assertThat(targets(SECOND, WORKER)).containsExactly(WORKER.address());
    }

    @Test
    void otherServicesNeedNoDetour() throws IOException {
        service.getSpec().setExternalTrafficPolicy("Cluster");

        assertThat(targets(WORKER)).isEmpty();
    }
}
