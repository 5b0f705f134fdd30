package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.AutoClose;

/** A control-plane node and a worker, and a machine on their LAN that is not linked. */
abstract class NetworkScenario extends KubernetesScenario {
    /** The ports on which each pod listens, with TCP and UDP. */
    static final List<Integer> PORTS = List.of(80, 81);

    /** The kernel forwards a packet at once, so only the servers' thread can delay a response. */
    static final Duration SILENCE = Duration.ofMillis(400);

    @AutoClose
    Connections servers;

    Lab.Host stranger;
    NetworkNamespace lan;

    record TestPod(String namespace, String name, String address, NetworkNamespace network) {}

    void createCluster() throws IOException {
        site = TestAgents.kubernetesSite(2);
        servers = new Connections();
        stranger = site.lab().add("stranger");
        lan = NetworkNamespace.of(site.lab(), stranger.name());
        servers.listen(lan, PORTS);
        String bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        site.createCluster(
                site.planCluster(bundle, List.of(edge(1)), List.of(edge(2)), Map.of("virtual-ip", site.virtualIp())));
        site.upload(Inputs.busybox());
    }

    void send(String verb, List<?> objects) throws IOException {
        kubectl(verb + " -f "
                + save(
                        "objects.json",
                        Json.MAPPER.writeValueAsString(Map.of("apiVersion", "v1", "kind", "List", "items", objects))));
    }

    static Map<String, Object> object(
            String kind, String namespace, String name, Map<String, String> labels, Map<String, ?> spec) {
        return Map.of(
                "apiVersion",
                kind.equals("NetworkPolicy") ? "networking.k8s.io/v1" : "v1",
                "kind",
                kind,
                "metadata",
                Map.of("namespace", namespace, "name", name, "labels", labels),
                "spec",
                spec);
    }

    /** @param fields further fields of the container */
    Map<String, Object> pod(
            String namespace, String name, Agent node, Map<String, String> labels, Map<String, ?> fields) {
        Map<String, Object> container = new HashMap<>(Map.of(
                "name",
                "main",
                "image",
                Inputs.BUSYBOX_IMAGE,
                "command",
                NetworkNamespace.idleCommand(site.lab(), namespace + "/" + name)));
        container.putAll(fields);
        return object(
                "Pod",
                namespace,
                name,
                labels,
                Map.of("nodeName", node.name(), "containers", List.of(container), "terminationGracePeriodSeconds", 1));
    }

    /** Waits for a {@link #pod} that has been created, and serves its {@link #PORTS}. */
    TestPod attach(String namespace, String name) throws IOException {
        NetworkNamespace network = NetworkNamespace.ofPod(site.lab(), namespace + "/" + name);
        servers.listen(network, PORTS);
        String read = "get pod --namespace=%s %s -o jsonpath={.status.podIP}".formatted(namespace, name);
        eventually(() -> assertThat(kubectl(read)).isNotBlank());
        return new TestPod(namespace, name, kubectl(read).strip(), network);
    }

    /** Starts a pod with the label {@code pod=NAME}. */
    TestPod start(String namespace, String name, Agent node) throws IOException {
        eventually(() -> send(
                "apply",
                List.of(pod(namespace, name, node, Map.of("pod", name), Map.of())))); // needs its service account
        return attach(namespace, name);
    }

    /** Returns the client's address as the server has seen it, or empty if a TCP connection fails. */
    static Optional<String> connect(NetworkNamespace from, String address, int port) throws IOException {
        return Connections.attempt(List.of(new Connections.Attempt("", from, true, address, port)), SILENCE)
                .values()
                .stream()
                .findFirst();
    }

    static void awaitOpen(NetworkNamespace from, String address, int port) {
        eventually(() -> assertThat(connect(from, address, port))
                .as("%s:%d", address, port)
                .isPresent());
    }

    static void awaitClosed(NetworkNamespace from, String address, int port) {
        eventually(() -> assertThat(connect(from, address, port))
                .as("%s:%d", address, port)
                .isEmpty());
    }
}
