package org.bowline.driver.kubernetes.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import io.fabric8.kubernetes.api.model.PortStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceStatusBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.Test;

class LoadBalancersTest {
    private static final String ADDRESS = "192.0.2.100";
    private static final String SPARE = "192.0.2.101";
    private static final String PLANT = "198.51.100.1";

    private final Service older = TestObjects.loadBalancer("older", 2020, 80);
    private final Service newer = TestObjects.loadBalancer("newer", 2021, 443, 80);

    /** Returns the addresses and the conflict of each Service, by name. */
    private static Map<String, String> allocate(Service... services) {
        return new LoadBalancers(List.of(ADDRESS), Set.of(6443))
                .allocate(List.of(services)).stream()
                        .collect(Collectors.toMap(
                                one -> one.service().getMetadata().getName(),
                                one -> String.join(",", one.addresses())
                                        + one.conflict().orElse("")));
    }

    @Test
    void aPortBelongsToTheOldestService() {
        Map<String, String> result = allocate(TestObjects.loadBalancer("newest", 2022, 443), newer, older);

        assertThat(result.get("older")).isEqualTo(ADDRESS);
        assertThat(result.get("newer")).contains("80/TCP", "default/older").doesNotContain(ADDRESS);
        assertThat(result.get("newest"))
                .as("a Service without an address reserves no port")
                .isEqualTo(ADDRESS);
    }

    @Test
    void aServiceThatHasAnAddressKeepsItsPort() {
        Service serving = newer.edit()
                .withNewStatus()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp(ADDRESS)
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build();

        assertThat(allocate(older, serving).get("older")).contains("default/newer");
    }

    @Test
    void theTcpPortsOfTheHostsAreReserved() {
        Service service = TestObjects.loadBalancer("api", 2020, 6443);
        assertThat(allocate(service).get("api")).contains("6443/TCP");

        service.getSpec().getPorts().get(0).setProtocol("UDP");
        assertThat(allocate(service).get("api")).isEqualTo(ADDRESS);
    }

    @Test
    void servicesOfAnotherClassOrTypeAreIgnored() {
        older.getSpec().setLoadBalancerClass("example.com/lb");
        assertThat(allocate(older, newer)).isEqualTo(Map.of("newer", ADDRESS));

        newer.getSpec().setType("NodePort");
        assertThat(allocate(newer)).isEmpty();
    }

    @Test
    void thePortsOfTheAgentAndTheKubeletAreReserved() throws IOException {
        HostFacts host = TestHost.linkableFacts("a", new Endpoint("tls", "192.0.2.1", 7001));

        assertThat(LoadBalancers.of(new TestCluster().spec(FIRST), List.of(), host)
                        .reservedPorts())
                .contains(7001, NodeSpec.KUBELET_PORT);
    }

    @Test
    void withoutAVirtualIpServicesUseTheRemainingNodesButNotTheirSshPort() throws IOException {
        TestCluster cluster = new TestCluster();
        HostFacts host = TestHost.linkableFacts("a");
        assertThat(LoadBalancers.of(cluster.spec(FIRST), List.of(), host).reservedPorts())
                .contains(6443, host.uiPort())
                .doesNotContain(22);
        cluster.parameters.remove("virtual-ip");
        cluster.leaving.add(SECOND.host());

        LoadBalancers balancers = LoadBalancers.of(cluster.spec(FIRST), List.of(THIRD), host);

        assertThat(balancers.addresses()).containsExactly(FIRST.address(), WORKER.address());
        assertThat(balancers.reservedPorts()).contains(22);
    }

    @Test
    void aNodeWithoutAnAddressIsNotPublished() throws IOException {
        TestCluster cluster = new TestCluster();
        cluster.parameters.remove("virtual-ip");
        cluster.nodes.retainAll(List.of(FIRST));
        cluster.nodes.add(new Peer(WORKER.host(), WORKER.name(), "", WORKER.role(), WORKER.number()));

        assertThat(LoadBalancers.of(cluster.spec(FIRST), List.of(), TestHost.linkableFacts("a"))
                        .addresses())
                .containsExactly(FIRST.address());
    }

    private static Map<String, List<String>> allocateWithPool(Service... services) {
        return new LoadBalancers(List.of(ADDRESS), List.of(PLANT, SPARE), List.of(SPARE), Set.of())
                .allocate(List.of(services)).stream()
                        .collect(Collectors.toMap(
                                one -> one.service().getMetadata().getName(), LoadBalancers.Allocation::addresses));
    }

    @Test
    void aTakenPortIsFoundInThePoolButNotInAnotherNetwork() {
        assertThat(allocateWithPool(older, newer, TestObjects.loadBalancer("third", 2022, 80)))
                .isEqualTo(Map.of("older", List.of(ADDRESS), "newer", List.of(SPARE), "third", List.of()));
    }

    @Test
    void aServiceGetsTheAddressThatItAsksForOnlyFromThePool() {
        older.getSpec().setLoadBalancerIP(PLANT);
        newer.getSpec().setLoadBalancerIP("192.0.2.1");

        assertThat(allocateWithPool(older, newer)).isEqualTo(Map.of("older", List.of(PLANT), "newer", List.of()));
    }

    @Test
    void aServiceStaysAtItsAddressOfThePool() {
        Service serving = newer.edit()
                .withNewStatus()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp(SPARE)
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build();
        assertThat(allocateWithPool(serving)).containsEntry("newer", List.of(SPARE));

        older.getSpec().setLoadBalancerIP(SPARE);
        assertThat(allocateWithPool(older, serving)).isEqualTo(Map.of("older", List.of(), "newer", List.of(SPARE)));
    }

    @Test
    void withoutAVirtualIpALocalServiceListsOnlyTheNodesWithItsPods() {
        older.getSpec().setExternalTrafficPolicy("Local");
        older.getSpec().setSelector(Map.of("app", "web"));
        var everywhere =
                new LoadBalancers.Allocation(older, List.of(FIRST.address(), WORKER.address()), Optional.empty());

        assertThat(LoadBalancers.withoutIdleNodes(
                                everywhere,
                                ClusterState.of(TestObjects.replica("web", 1, WORKER)),
                                Map.of(FIRST.name(), FIRST.address(), WORKER.name(), WORKER.address()))
                        .addresses())
                .containsExactly(WORKER.address());
    }

    @Test
    void aServiceThatLosesItsAddressDisplacesNoOther() {
        older.setStatus(new ServiceStatusBuilder()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp(SPARE)
                .endIngress()
                .endLoadBalancer()
                .build());
        newer.setStatus(new ServiceStatusBuilder()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp(ADDRESS)
                .endIngress()
                .endLoadBalancer()
                .build());

        assertThat(allocate(older, newer)).containsEntry("newer", ADDRESS);
    }

    private static void assign(Service service, int port) {
        service.setStatus(new ServiceStatusBuilder()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp(ADDRESS)
                .withPorts(new PortStatus(null, port, "TCP"))
                .endIngress()
                .endLoadBalancer()
                .build());
    }

    @Test
    void anOlderServiceThatChangesItsPortDisplacesNoOther() {
        assign(older, 8080);
        assign(newer, 80);

        assertThat(allocateWithPool(older, newer))
                .isEqualTo(Map.of("older", List.of(SPARE), "newer", List.of(ADDRESS)));
    }

    @Test
    void aServiceThatMovesFreesItsPortsAtOnce() {
        assign(older, 80);
        assign(newer, 443); // and now asks for port 80 too

        assertThat(allocateWithPool(older, newer, TestObjects.loadBalancer("third", 2022, 443)))
                .isEqualTo(Map.of("older", List.of(ADDRESS), "newer", List.of(SPARE), "third", List.of(ADDRESS)));
    }

    @Test
    void aPortIsFreeAsSoonAsItsServiceNoLongerAsksForIt() {
        Service moved = TestObjects.loadBalancer("moved", 2021, 8080);
        assign(older, 8080);
        assign(moved, 80);

        assertThat(allocate(older, moved)).isEqualTo(Map.of("older", ADDRESS, "moved", ADDRESS));
    }

    @Test
    void anAddressOfANodeIsNotHandedOutFromThePool() throws IOException {
        TestCluster cluster = new TestCluster();
        cluster.parameters.put("address-pool", SECOND.address() + "," + SPARE);

        assertThat(LoadBalancers.of(cluster.spec(FIRST), List.of(), TestHost.linkableFacts("a"))
                        .pool())
                .containsExactly(SPARE);
    }
}
