package org.bowline.driver.kubernetes.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.VIRTUAL_IP;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestNodes;
import org.junit.jupiter.api.Test;

class PodNetworkTest {
    private static final List<String> BOTH = List.of(FIRST.address(), SECOND.address());

    private static String rules(NodeSpec spec, List<String> servers, Set<String> lost) {
        return PodNetwork.rules(spec, new ApiServers(servers, servers, List.copyOf(lost)));
    }

    @Test
    void eachOtherNodeGetsARouteToItsPods() throws Exception {
        String routes = PodNetwork.routes(TestNodes.spec(SECOND), new Lan("eth0", Subnet.of("192.0.2.0", 24), 1400));

        assertThat(routes)
                .contains(
                        "mtu 1400",
                        "address replace 10.244.1.1/24",
                        "10.96.0.0/16 dev eth0 src 192.0.2.2",
                        "10.244.0.0/24 via 192.0.2.1 dev eth0",
                        "10.244.2.0/24 via 192.0.2.3 dev eth0")
                .doesNotContain("via 192.0.2.2");
    }

    @Test
    void onlyAHostAddressInTheSubnetGetsARoute() throws Exception {
        Lan small = new Lan("eth0", Subnet.of("192.0.2.0", 30), 1500);

        // 192.0.2.3 is the broadcast address, which the kernel rejects as a gateway.
        assertThat(PodNetwork.routes(TestNodes.spec(FIRST), small))
                .contains("via 192.0.2.2")
                .doesNotContain("via 192.0.2.3");
        Lan other = new Lan("eth0", Subnet.of("198.51.100.0", 24), 1500);
        assertThat(PodNetwork.routes(TestNodes.spec(FIRST), other)).doesNotContain("via");
    }

    @Test
    void aWorkerBalancesItsRequestsAcrossTheApiServers() throws Exception {
        assertThat(rules(TestNodes.spec(WORKER), BOTH, Set.of()))
                .containsPattern("daddr 10.96.0.1 tcp dport \\{ 443, 6443 } dnat .* mod 2 .*192.0.2.1.*192.0.2.2.*6443")
                .doesNotContain(VIRTUAL_IP + " tcp", "ip daddr {", "${");
    }

    @Test
    void aPodReturnsToTheApiServerOfItsNodeWhenThatWorks() throws Exception {
        assertThat(rules(TestNodes.spec(FIRST), List.of(FIRST.address()), Set.of()))
                .containsPattern("iifname cni-bowline .* daddr 10.96.0.1 ip daddr != \\{ 192.0.2.1 } .* reject");
    }

    @Test
    void theVirtualIpIsForwardedOnlyWhileTheLocalApiServerIsDown() throws Exception {
        NodeSpec spec = TestNodes.spec(FIRST);

        assertThat(rules(spec, BOTH, Set.of())).doesNotContain(VIRTUAL_IP + " tcp dport 6443 dnat");
        assertThat(rules(spec, List.of(SECOND.address()), Set.of()))
                .containsPattern("daddr 192.0.2.100 tcp dport 6443 dnat .* mod 1 .*192.0.2.2");
    }

    @Test
    void connectionsToALostApiServerAreResetUnlessItIsStillATarget() throws Exception {
        NodeSpec spec = TestNodes.spec(WORKER);
        Set<String> lost = Set.of(FIRST.address());

        assertThat(rules(spec, List.of(SECOND.address()), lost)).contains("{ 192.0.2.1 } tcp dport 6443 reject");
        assertThat(rules(spec, BOTH, lost)).doesNotContain("ip daddr {");
    }

    @Test
    void aWorkerLeavesTheApiServerOfARemovedNode() throws Exception {
        assertThat(rules(TestNodes.spec(WORKER), BOTH, Set.of()))
                .contains("daddr 10.96.0.1 ip daddr != { 192.0.2.1, 192.0.2.2 } tcp dport 6443 reject");
    }

    @Test
    void aControlPlaneNodesKubeletUsesAnotherServerOfTheSameEtcdOnlyWhileItsOwnIsDown() throws Exception {
        TestCluster cluster = new TestCluster();
        NodeSpec spec = cluster.spec(FIRST);
        NodeReports reports = cluster.reports(FIRST);
        NodePaths paths = new NodePaths(Path.of("unused"));
        NodeNetwork network =
                new NodeNetwork(paths, reports, new NetworkModules(paths, name -> true, () -> 0), List::of);
        network.allowOtherApi(true);
        reports.publishRecovery(7);
        cluster.reports(SECOND).publishRecovery(8);
        assertThat(network.kubeletServers(spec, reports.snapshot())).containsExactly(FIRST);

        cluster.report(FIRST, EtcdState.UNKNOWN, "etcd", "kube-apiserver");
        assertThat(network.kubeletServers(spec, reports.snapshot())).containsExactly(FIRST);

        cluster.reports(TestNodes.THIRD).publishRecovery(7);
        assertThat(network.kubeletServers(spec, reports.snapshot())).containsExactly(TestNodes.THIRD);
        assertThat(rules(spec, List.of("192.0.2.4"), Set.of()))
                .contains("daddr != { 192.0.2.4 } tcp dport 6443 reject");

        network.allowOtherApi(false);
        assertThat(network.kubeletServers(spec, reports.snapshot())).containsExactly(FIRST);
    }
}
