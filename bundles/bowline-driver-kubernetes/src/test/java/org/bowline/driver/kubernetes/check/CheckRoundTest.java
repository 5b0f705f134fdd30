package org.bowline.driver.kubernetes.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.check.CheckTargets.Endpoint;
import org.bowline.driver.kubernetes.check.CheckTargets.PublishedPort;
import org.bowline.driver.kubernetes.check.CheckTargets.PublishedService;
import org.bowline.driver.kubernetes.check.Finding.Owner;
import org.bowline.driver.kubernetes.model.CheckReport.Check;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestNodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks from the second node, in a network in which everything works unless a test breaks it. */
class CheckRoundTest implements Probes {
    private static final PublishedPort HTTP =
            new PublishedPort(80, 30080, List.of(new Endpoint("web-1", "10.244.2.5", 8080)));

    private final TestCluster cluster = new TestCluster();
    private final Map<String, String> dnsPods =
            new HashMap<>(Map.of("a", "10.244.0.2", "b", "10.244.1.2", "c", "10.244.2.2", "d", "10.244.3.2"));
    private final List<PublishedPort> ports = new ArrayList<>(List.of(HTTP));
    private final Set<String> broken = new HashSet<>(); // ADDRESS:PORT, with the prefix "lan " for that path
    private Firewall firewall = Firewall.parse("", "");
    private Optional<String> otherOwner = Optional.empty();
    private int connections;
    private String halfBroken = "";

    CheckRoundTest() throws IOException {}

    @Override
    public boolean findPod() {
        return !broken.contains("pod");
    }

    @Override
    public Optional<String> resolve(String name, InetSocketAddress server) {
        return broken.contains(text(server)) ? Optional.empty() : Optional.of("10.96.0.1");
    }

    @Override
    public List<Boolean> connect(List<InetSocketAddress> targets, boolean viaLan) {
        List<Boolean> results = new ArrayList<>();
        for (InetSocketAddress target : targets) {
            boolean unlucky = text(target).equals(halfBroken) && connections++ % 2 == 1;
            results.add(!unlucky && !broken.contains((viaLan ? "lan " : "") + text(target)));
        }
        return results;
    }

    @Override
    public boolean isConnected(String address) {
        return !broken.contains(address);
    }

    @Override
    public Firewall firewall() {
        return firewall;
    }

    @Override
    public Optional<String> otherOwner(String address) {
        return otherOwner;
    }

    private static String text(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }

    private Map<Check, Finding> run(Peer self) throws IOException {
        CheckTargets targets = new CheckTargets(dnsPods, List.of(new PublishedService("shop/web", ports)));
        return new CheckRound(cluster.seenFrom(self), Optional.of(targets), this, service -> true).run();
    }

    private void assertFailure(Check check, Owner owner, String... texts) throws IOException {
        Finding finding = run(SECOND).get(check);
        assertThat(finding.owner()).isEqualTo(owner);
        assertThat(finding.reason().orElseThrow().detail()).contains(texts);
    }

    @Test
    void onlyTheHolderChecksTheVirtualIp() throws IOException {
        assertThat(run(FIRST).values()).hasSize(Check.values().length).containsOnly(Finding.PASSED);

        otherOwner = Optional.of("02:00:00:00:00:07");

        assertThat(run(SECOND).get(Check.VIRTUAL_IP)).isEqualTo(Finding.SKIPPED);
        Finding conflict = run(FIRST).get(Check.VIRTUAL_IP);
        assertThat(conflict.reason().orElseThrow().detail()).contains("02:00:00:00:00:07");
        assertThat(conflict.failsNode()).isFalse();
    }

    @Test
    void theChecksThatNeedTargetsAreUnknownWithoutThem() throws IOException {
        assertThat(new CheckRound(cluster.seenFrom(SECOND), Optional.empty(), this, service -> true).run())
                .containsEntry(Check.API_SERVICE, Finding.PASSED)
                .containsEntry(Check.POD_NETWORK, Finding.UNKNOWN)
                .containsEntry(Check.PUBLISHED_PORTS, Finding.UNKNOWN);
    }

    @Test
    void aDnsFailureIsTracedToTheFirewallOrToCoreDns() throws IOException {
        broken.add("10.96.0.10:53");
        firewall = Firewall.parse("-P FORWARD DROP\n-A FORWARD -j DOCKER\n-A FORWARD -j REJECT", "");
        assertFailure(Check.DNS, Owner.PROXY, "host-b", "-A FORWARD -j REJECT");
        assertThat(run(SECOND)).containsOnlyKeys(Check.DNS);

        broken.add("127.0.0.1:53");
        assertFailure(Check.DNS, Owner.NODE, "CoreDNS is not ready");

        broken.add("pod");
        assertFailure(Check.DNS, Owner.NODE, "CoreDNS is not running");
    }

    @Test
    void kubeProxyIsNotBlamedForADnsPodThatIsNotReady() throws IOException {
        broken.add("10.96.0.10:53");
        dnsPods.remove("b");

        assertFailure(Check.DNS, Owner.NODE, "CoreDNS is not ready");
    }

    @Test
    void anotherNodeIsCheckedOnlyWhileItsOwnPodsWork() throws IOException {
        broken.add("10.244.2.2:53");
        firewall = Firewall.parse("", """
                table ip kube-proxy {
                type filter hook forward priority -110; policy accept;
                table inet firewalld {
                type filter hook forward priority filter + 10; policy accept;
                """);
        assertFailure(Check.POD_NETWORK, Owner.OTHER, "host-b cannot reach pods on host-c", "inet firewalld");

        cluster.report(WORKER, EtcdState.UNKNOWN, "kubelet");

        assertThat(run(SECOND)).containsEntry(Check.POD_NETWORK, Finding.PASSED);

        broken.addAll(List.of("10.244.0.2:53", "10.244.3.2:53"));
        assertFailure(Check.POD_NETWORK, Owner.NODE, "host-d");
    }

    @Test
    void aBlockedApiServerIsFoundEvenIfTheServiceChoosesTheOthers() throws IOException {
        broken.add(SECOND.address() + ":6443");
        cluster.powerOff(THIRD);

        assertFailure(Check.API_SERVICE, Owner.NODE, "the API server on host-b");
    }

    @Test
    void oneBadEndpointOfTheApiCountsUnlessItsServerIsKnownToBeDown() throws IOException {
        halfBroken = "10.96.0.1:443";
        assertFailure(Check.API_SERVICE, Owner.PROXY, "through its Service");

        broken.add(THIRD.address() + ":6443");
        assertFailure(Check.API_SERVICE, Owner.OTHER, "the API server on host-d");

        cluster.powerOff(THIRD);
        assertThat(run(SECOND)).containsEntry(Check.API_SERVICE, Finding.PASSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.100:80", "192.0.2.2:30080"})
    void aPublishedPortIsTracedToKubeProxyOrToThePod(String entrance) throws IOException {
        halfBroken = entrance;
        assertFailure(Check.PUBLISHED_PORTS, Owner.PROXY, "host-b does not forward", "shop/web");

        broken.add("10.244.2.5:8080");
        assertFailure(Check.PUBLISHED_PORTS, Owner.OTHER, "web-1", "8080");
        assertThat(run(SECOND).get(Check.PUBLISHED_PORTS).services()).containsExactly("shop/web");
    }

    @Test
    void theVirtualIpIsAlsoCheckedFromTheNetwork() throws IOException {
        broken.add("lan 192.0.2.100:80");

        assertFailure(Check.PUBLISHED_PORTS, Owner.OTHER, "from the network at 192.0.2.100:80");
    }

    @Test
    void aServiceForLocalTrafficIsNotCheckedFromTheNetwork() throws IOException {
        broken.add("lan 192.0.2.100:80"); // kube-proxy drops these packets on a node without a pod
        CheckTargets targets = new CheckTargets(dnsPods, List.of(new PublishedService("shop/web", "", true, ports)));

        for (Peer node : List.of(SECOND, WORKER)) {
            assertThat(new CheckRound(cluster.seenFrom(node), Optional.of(targets), this, service -> true).run())
                    .containsEntry(Check.PUBLISHED_PORTS, Finding.PASSED);
        }
    }

    @Test
    void aPortOnWhichNothingListensIsNoFailureIfAnotherWorks() throws IOException {
        ports.add(0, new PublishedPort(443, 0, List.of(new Endpoint("web-1", "10.244.2.5", 8443))));
        broken.addAll(List.of("192.0.2.100:443", "10.244.2.5:8443"));

        assertThat(run(SECOND)).containsEntry(Check.PUBLISHED_PORTS, Finding.PASSED);
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "3, 0", "50, 0"})
    void noFailingServiceIsHiddenByAnother(int count, int named) throws IOException {
        broken.add("lan 192.0.2.100:80");
        List<PublishedService> services = IntStream.range(0, count)
                .mapToObj(number -> new PublishedService("shop/web-" + number, ports))
                .toList();
        CheckHistory history = new CheckHistory(() -> 0);

        history.add(new CheckRound(
                        cluster.seenFrom(SECOND),
                        Optional.of(new CheckTargets(dnsPods, services)),
                        this,
                        service -> true)
                .run());

        assertThat(history.report().problem()).contains("Services", "192.0.2.100:80");
        assertThat(history.report().services()).hasSize(named);
    }

    @Test
    void aServiceThatLeadsToNoPortFails() throws IOException {
        ports.clear();

        assertFailure(Check.PUBLISHED_PORTS, Owner.OTHER, "shop/web", "target port");
    }

    @Test
    void theHolderReportsAnAddressOfThePoolThatItCannotServe() throws IOException {
        cluster.parameters.put("address-pool", "198.51.100.5");
        cluster.reports(SECOND).publishVirtualIp(TestNodes.VIRTUAL_IP);
        broken.add("198.51.100.5");

        assertFailure(Check.VIRTUAL_IP, Owner.OTHER, "198.51.100.5");
    }
}
