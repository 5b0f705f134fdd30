package org.bowline.driver.kubernetes.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.api.identity.Endpoint;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.junit.jupiter.api.Test;

class FirewallRulesTest {
    private static final Lan LAN = new Lan("eth0", Subnet.of("192.0.2.0", 24), 1500);

    private final TestCluster cluster = new TestCluster();

    FirewallRulesTest() throws IOException {}

    private List<String> rules(Forwarding forwarding, Map<String, String> poolDevices) throws IOException {
        List<Endpoint> transports =
                List.of(new Endpoint("tls", "192.0.2.77", 7001), new Endpoint("tls", "2001:db8::1", 7001));
        return new FirewallRules(cluster.spec(FIRST), LAN, forwarding, transports, poolDevices)
                .text()
                .lines()
                .map(String::strip)
                .toList();
    }

    @Test
    void aHostKeepsForwardingOnlyWhatItDidBefore() throws IOException {
        assertThat(rules(new Forwarding(List.of("wg0"), List.of("virbr0"), List.of("br0")), Map.of()))
                .containsSubsequence(
                        "iifname \"wg0\" accept",
                        "iifname \"virbr0\" accept",
                        "oifname \"virbr0\" accept",
                        "iifname \"br0\" oifname \"br0\" accept",
                        "drop");
        assertThat(rules(new Forwarding(List.of(Forwarding.ALL, "eth0"), List.of(), List.of()), Map.of()))
                .contains("ip daddr { 10.244.0.0/16, 10.96.0.0/16 } drop")
                .doesNotContain("drop");
    }

    @Test
    void theTransportsOfHostsOutsideTheClusterAreClosedToPodsToo() throws IOException {
        assertThat(rules(new Forwarding(List.of(), List.of(), List.of()), Map.of()))
                .contains("elements = { 2380, 7001 }")
                .anyMatch(line ->
                        line.contains("192.0.2.77") && line.contains("10.244.1.1") && line.contains("192.0.2.100"))
                .noneMatch(line -> line.contains("2001:db8"));
    }

    @Test
    void anAddressInASecondNetworkIsServedOnlyThere() throws IOException {
        cluster.parameters.put("address-pool", "192.0.2.101 198.51.100.5 203.0.113.5");

        assertThat(rules(
                        new Forwarding(List.of(), List.of(), List.of()),
                        Map.of("192.0.2.101", "eth0", "198.51.100.5", "eth1")))
                .contains("iifname != \"eth1\" ip daddr 198.51.100.5 drop", "ip daddr 203.0.113.5 drop")
                .noneMatch(line -> line.endsWith("192.0.2.101 drop"));
    }

    @Test
    void aHostWhoseAddressIsInThePoolStaysOpen() throws IOException {
        cluster.parameters.put("address-pool", FIRST.address() + " 192.0.2.101");

        assertThat(rules(new Forwarding(List.of(), List.of(), List.of()), Map.of()))
                .contains("ip daddr { 192.0.2.101 } meta l4proto != icmp ct state new drop");
    }

    @Test
    void dockersNetworksAreReachedOnlyThroughTheirPublishedPorts() {
        assertThat(new Forwarding(List.of(), List.of("docker0"), List.of()).rules())
                .contains("iifname \"docker0\" accept", "ct status dnat accept")
                .noneMatch(rule -> rule.startsWith("oifname"));
    }
}
