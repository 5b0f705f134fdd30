package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.bowline.itests.Site;
import org.bowline.itests.kubernetes.Connections.Attempt;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Attacks the network of a cluster from the LAN, from a second network and from pods. */
class NetworkIT extends NetworkScenario {
    private static final int TRANSPORT = 5082;
    private static final String PLANT_HOST = "192.0.2.1";
    private static final String PLANT_MACHINE = "192.0.2.2";
    private static final String PLANT_POOL = "192.0.2.50";
    private static final Map<String, ?> FROM_CLIENTS = Map.of(
            "podSelector",
            Map.of("matchLabels", Map.of("pod", "database")),
            "ingress",
            List.of(Map.of("from", List.of(Map.of("podSelector", Map.of("matchLabels", Map.of("pod", "client")))))));

    private TestPod database;
    private TestPod web;
    private NetworkNamespace plant;

    @BeforeAll
    void start() throws IOException {
        createCluster();
        database = start("default", "database", edge(1));
        web = start("default", "web", edge(2));
        plant = addMachine("plant", "eth1", PLANT_HOST, PLANT_MACHINE);
        stranger.run("ip route add default via " + address(1));
    }

    /** Connects a machine to a new interface of the first host, which becomes its default gateway. */
    private NetworkNamespace addMachine(String name, String device, String gateway, String address) throws IOException {
        site.on(edge(1), """
                setsid unshare --net sh -c 'trap exit TERM; sleep 86400 & wait' %s </dev/null >/dev/null 2>&1 &
                """.formatted(
                        NetworkNamespace.idleCommand(site.lab(), name).get(3)));
        NetworkNamespace machine = NetworkNamespace.ofPod(site.lab(), name);
        site.on(edge(1), """
                set -e; machine=$(pgrep --oldest --full '^sh -c trap.*/%1$s$')
                ip link add %2$s type veth peer name eth0 netns $machine
                ip address add %3$s/24 dev %2$s; ip link set %2$s up
                nsenter -t $machine -n sh -ec 'ip address add %4$s/24 dev eth0; ip link set eth0 up; ip route add default via %3$s'
                """.formatted(name, device, gateway, address));
        servers.listen(machine, PORTS);
        return machine;
    }

    private String address(int host) {
        return site.host(edge(host)).address();
    }

    private void publish(String name, String pod, int port, Map<String, ?> fields) throws IOException {
        Map<String, Object> spec = new HashMap<>(Map.of(
                "type",
                "LoadBalancer",
                "selector",
                Map.of("pod", pod),
                "ports",
                List.of(Map.of("port", port, "targetPort", 80))));
        spec.putAll(fields);
        send("apply", List.of(object("Service", "default", name, Map.of(), spec)));
    }

    /** Returns the attempts that get through, although none should. */
    private Set<Attempt> intrusions() throws IOException {
        String service = get("service database").at("/spec/clusterIP").asString();
        List<Attempt> attempts = new ArrayList<>();
        for (boolean tcp : List.of(true, false)) {
            for (String target : List.of(database.address(), web.address(), service)) {
                attempts.add(new Attempt("from the LAN", lan, tcp, target, 80));
                attempts.add(new Attempt("from the plant", plant, tcp, target, 80));
            }
            attempts.add(new Attempt("from the LAN", lan, tcp, PLANT_MACHINE, 80));
            attempts.add(new Attempt("from the plant", plant, tcp, stranger.address(), 80));
        }
        return Connections.attempt(attempts, SILENCE).keySet();
    }

    /** Returns the ports that accept a connection. */
    private static List<Integer> scan(NetworkNamespace from, String address, IntStream ports, Duration timeout)
            throws IOException {
        return from.call(() -> ports.filter(port -> {
                    try (Socket socket = new Socket()) {
                        socket.connect(new InetSocketAddress(address, port), (int) timeout.toMillis());
                        return true;
                    } catch (IOException closed) {
                        return false;
                    }
                })
                .boxed()
                .toList());
    }

    @Test
    @Order(1)
    void theLanReachesOnlyTheDocumentedPorts() throws IOException {
        publish("database", "database", 80, Map.of("type", "ClusterIP"));
        awaitOpen(web.network(), get("service database").at("/spec/clusterIP").asString(), 80);

        assertThat(intrusions()).isEmpty();
        assertThat(scan(lan, address(1), IntStream.rangeClosed(1, 65535), SILENCE))
                .containsExactly(5080, 5081, TRANSPORT, 6443, 10250, 10256);
        assertThat(scan(lan, address(2), IntStream.rangeClosed(1, 65535), SILENCE))
                .containsExactly(5080, 5081, TRANSPORT, 10250, 10256);
        assertThat(scan(lan, "10.244.0.1", IntStream.of(2380, 5080), SILENCE)).isEmpty();
        assertThat(scan(lan, "10.96.0.1", IntStream.of(443), SILENCE)).isEmpty();
    }

    @Test
    @Order(2)
    void podsReachNeitherEtcdNorATransport() throws IOException {
        for (TestPod pod : List.of(database, web)) {
            assertThat(scan(pod.network(), "10.244.0.1", IntStream.of(2380, TRANSPORT, 6443), SILENCE))
                    .containsExactly(6443);
            for (String host : List.of(address(1), address(2), site.virtualIp())) {
                assertThat(scan(pod.network(), host, IntStream.of(TRANSPORT), SILENCE))
                        .as("%s to %s", pod, host)
                        .isEmpty();
            }
            assertThat(connect(pod.network(), stranger.address(), 80)).isPresent();
        }
    }

    @Test
    @Order(3)
    void aHostPortWorksUnlessTheHostsUseIt() throws IOException {
        IntFunction<List<?>> withPort = port -> List.of(pod(
                "default",
                "direct",
                edge(2),
                Map.of(),
                Map.of("ports", List.of(Map.of("containerPort", 80, "hostPort", port)))));

        assertThatIOException()
                .isThrownBy(() -> send("create", withPort.apply(5080)))
                .withMessageContaining("Choose another hostPort");
        send("create", withPort.apply(8099));

        attach("default", "direct");
        assertThat(connect(lan, address(2), 8099)).contains(stranger.address());
    }

    @Test
    @Order(4)
    void aLocalServiceSeesItsClientOnAnotherNodeThanTheVirtualIp() throws IOException {
        publish("web", "web", 8080, Map.of("externalTrafficPolicy", "Local"));

        eventually(() -> assertThat(connect(lan, site.virtualIp(), 8080)).contains(stranger.address()));
        publish("on-holder", "database", 8081, Map.of("externalTrafficPolicy", "Local")); // the worker has no pod
        awaitOpen(lan, site.virtualIp(), 8081);
        assertThat(rest().post("/cluster/check", Map.of()).path("problems")).isEmpty();
        kubectl("delete service on-holder");
        awaitHealthy(2);
    }

    @Test
    @Order(5)
    void aPoolGivesTheSamePortToMoreServicesAndNetworks() throws IOException {
        String spare = site.lab().address(101);
        for (String unusable : List.of(stranger.address(), PLANT_MACHINE, "198.51.100.1")) {
            assertThat(dryRun("PATCH", "/cluster", Map.of("parameters", Map.of("address-pool", unusable))))
                    .containsOnly("kubernetes-address-pool");
        }
        submit("PATCH", "/cluster", Map.of("parameters", Map.of("address-pool", PLANT_POOL + "," + spare)));

        publish("second", "database", 8080, Map.of());
        publish("plant", "web", 8080, Map.of("loadBalancerIP", PLANT_POOL));

        awaitOpen(lan, spare, 8080);
        awaitOpen(plant, PLANT_POOL, 8080);
        assertThat(connect(lan, PLANT_POOL, 8080)).isEmpty();
        assertThat(scan(plant, PLANT_POOL, IntStream.of(5080, 6443), SILENCE)).isEmpty();
        awaitHealthy(2);

        publish("plant", "web", 8080, Map.of("loadBalancerIP", PLANT_POOL, "externalTrafficPolicy", "Local"));
        eventually(
                () -> assertThat(rest().get("/cluster/status").path("problems").toString())
                        .contains("second network"));
        kubectl("delete service plant second");
    }

    @Test
    @Order(6)
    void aNewPodIsNeverOpen() throws IOException {
        kubectl("create namespace closed");
        eventually(() -> kubectl("get serviceaccount default --namespace=closed"));
        String first = "nc -w 2 " + stranger.address() + " 80; echo done; sleep 86400";

        send(
                "create",
                List.of(
                        object(
                                "NetworkPolicy",
                                "closed",
                                "nothing",
                                Map.of(),
                                Map.of("podSelector", Map.of(), "policyTypes", List.of("Ingress", "Egress"))),
                        pod("closed", "eager", edge(2), Map.of(), Map.of("command", List.of("sh", "-c", first)))));

        eventually(() -> assertThat(kubectl("logs --namespace=closed eager")).contains("done"));
        assertThat(kubectl("logs --namespace=closed eager")).doesNotContain(address(2));
    }

    @Test
    @Order(7)
    void aNewPolicyAppliesToOpenConnections() throws IOException {
        try (ServerSocket listener = database.network().call(() -> new ServerSocket(90));
                Socket client = web.network().call(() -> new Socket(database.address(), 90));
                Socket server = listener.accept()) {
            assertThat(transmit(client, server, Site.TIMEOUT)).isEqualTo(1);

            send("create", List.of(object("NetworkPolicy", "default", "database", Map.of(), FROM_CLIENTS)));
            awaitClosed(web.network(), database.address(), 80);

            Duration silence = Duration.ofSeconds(1);
            assertThatThrownBy(() -> transmit(client, server, silence)).isInstanceOf(SocketTimeoutException.class);
            assertThatThrownBy(() -> transmit(server, client, silence)).isInstanceOf(SocketTimeoutException.class);
        }
    }

    /** Sends the byte 1, and returns what arrives. */
    private static int transmit(Socket from, Socket to, Duration timeout) throws IOException {
        from.getOutputStream().write(1);
        to.setSoTimeout((int) timeout.toMillis());
        return to.getInputStream().read();
    }

    @Test
    @Order(8)
    void everythingIsRestoredAfterAFirewallReload() throws IOException {
        site.on(edge(1), "nft flush ruleset");
        site.on(edge(2), "nft flush ruleset");

        awaitOpen(lan, address(2), 8099);
        awaitOpen(lan, site.virtualIp(), 8080);
        awaitClosed(web.network(), database.address(), 80);
        assertThat(intrusions()).isEmpty();
        awaitHealthy(2);
    }

    @Test
    @Order(9)
    void withoutAgentsPodsStartButInheritNothing() throws IOException {
        TestPod client = start("default", "client", edge(2));
        awaitOpen(client.network(), database.address(), 80);
        kubectl("create namespace open");
        site.killAgent(edge(1));
        site.stopAgent(edge(2));

        TestPod heir = replace(client, "open", "heir");
        TestPod closed = start("closed", "late", edge(1));

        awaitOpen(heir.network(), web.address(), 80);
        awaitOpen(web.network(), heir.address(), 80);
        assertThat(connect(heir.network(), database.address(), 80)).isEmpty();
        assertThat(connect(web.network(), closed.address(), 80)).isEmpty();
        assertThat(connect(closed.network(), web.address(), 80)).isEmpty();
        assertThat(intrusions()).isEmpty();
        site.startAgent(edge(1), edge(2));
        awaitHealthy(2);
    }

    /** Deletes a pod of the second host, and starts another one there that gets its address. */
    private TestPod replace(TestPod pod, String namespace, String name) throws IOException {
        kubectl("delete pod --namespace=" + pod.namespace() + " " + pod.name());
        int last = Integer.parseInt(pod.address().replaceFirst(".*\\.", ""));
        Files.writeString(
                edge(2).base().resolve("data/kubernetes/node/ipam/bowline/last_reserved_ip.0"),
                pod.address().replaceFirst("\\d+$", String.valueOf(last - 1)));
        TestPod successor = start(namespace, name, edge(2));
        assertThat(successor.address()).isEqualTo(pod.address());
        return successor;
    }

    @Test
    @Order(10)
    void aReusedAddressInheritsNoUdpFlow() throws IOException {
        TestPod sender = start("default", "sender", edge(2));
        try (DatagramSocket camera = lan.call(() -> new DatagramSocket(90))) {
            DatagramPacket frame = new DatagramPacket(new byte[1], 1);
            try (DatagramSocket viewer = sender.network().call(() -> new DatagramSocket(90))) {
                viewer.send(new DatagramPacket(new byte[1], 1, new InetSocketAddress(stranger.address(), 90)));
                camera.setSoTimeout((int) Site.TIMEOUT.toMillis());
                camera.receive(frame); // which is now addressed to the viewer
                camera.send(frame);
            }
            TestPod successor = replace(sender, "default", "successor");
            awaitOpen(successor.network(), stranger.address(), 80); // the node learns the pod's new MAC address

            try (DatagramSocket listener = successor.network().call(() -> new DatagramSocket(90))) {
                camera.send(frame);
                listener.setSoTimeout((int) SILENCE.toMillis());
                assertThatThrownBy(() -> listener.receive(frame)).isInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    @Test
    @Order(11)
    void theGuestsOnAnOperatorsBridgeStayIsolated() throws IOException {
        NetworkNamespace guest = addMachine("guest", "port", "203.0.113.1", "203.0.113.2");
        site.on(edge(1), """
                set -e; ip link add isolated up type bridge
                ip address flush dev port; ip link set port master isolated; ip address add 203.0.113.1/24 dev isolated
                """);
        eventually(() -> assertThat(site.on(edge(1), "nft list chain ip bowline close-forwarding"))
                .contains("isolated"));

        eventually(() -> assertThat(scan(guest, "203.0.113.1", IntStream.of(5080), SILENCE))
                .isNotEmpty());
        assertThat(connect(guest, stranger.address(), 80)).isEmpty();
        assertThat(connect(lan, "203.0.113.2", 80)).isEmpty();
    }

    @Test
    @Order(12)
    void aHostThatRoutedBeforeItsBootStillRoutes() throws IOException {
        site.powerOff(edge(2));
        site.host(edge(2)).powerOn();
        site.on(edge(2), "sysctl -qw net.ipv4.ip_forward=1");
        site.startAgent(edge(2));
        servers.listen(NetworkNamespace.ofPod(site.lab(), "default/web"), PORTS); // the health checks connect to it
        awaitHealthy(2);

        assertThat(site.on(edge(2), "nft list chain ip bowline close-forwarding"))
                .doesNotContainPattern("(?m)^\\s*drop$");
        stranger.run("ip route replace default via " + address(2));
        awaitOpen(lan, site.virtualIp(), 8080);
        assertThat(connect(lan, get("pod web").at("/status/podIP").asString(), 80))
                .isEmpty();
    }

    @Test
    @Order(13)
    void withoutTheModuleTheStatusSaysThatPoliciesAreNotEnforced() throws IOException {
        shell(edge(1), "bundle:stop org.bowline.network.policy");
        eventually(
                () -> assertThat(rest().get("/cluster/status").path("problems").toString())
                        .contains("not enforced"));
        assertThat(site.on(edge(1), "nft list tables"))
                .as("the last rules stay")
                .contains("bowline-policy");

        shell(edge(1), "bundle:start org.bowline.network.policy");
        awaitHealthy(2);
    }

    @Test
    @Order(14)
    void deletingTheClusterRestoresTheHosts() throws IOException {
        shell(edge(1), "cluster:delete -y --wait 300");

        assertThat(site.on(edge(1), "nft list tables; cat /proc/sys/net/ipv4/ip_forward; ip -o address show dev eth1"))
                .startsWith("0")
                .doesNotContain(PLANT_POOL);
        assertThat(site.on(edge(2), "nft list tables; cat /proc/sys/net/ipv4/ip_forward")
                        .strip())
                .isEqualTo("1");
        assertClean(edge(2));
    }
}
