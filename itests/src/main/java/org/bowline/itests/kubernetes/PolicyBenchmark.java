package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.Site;

/** Measures what NetworkPolicies cost. Run it with {@code itests/benchmark policies}. */
public final class PolicyBenchmark {
    private static final String USAGE = """
            Usage: itests/benchmark policies
            Runs two nodes in namespaces, as root, with 1000 pod objects that are never scheduled. Measures the throughput and the
            connection rate between two real pods with and without 200 policies, and how long a change takes to apply.""";
    private static final int APPLICATIONS = 100; // each with two policies
    private static final int PODS = 10; // for each application
    private static final int ROUNDS = 5;
    private static final int CHANGES = 20;
    private static final int PORT = 80;
    private static final int SINK_PORT = 81;
    private static final Duration SAMPLE = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(20);

    private static final String POD = """
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: %s, labels: {app: app-%d, tier: %s}}
            spec: {%s, containers: [{name: main, image: "%s", command: %s, ports: [{name: web, containerPort: 80}]}]}
            status: {podIP: "%s"}
            """;

    /**
     * The real pods are in the first application, so each of their packets is checked in both directions on both nodes.
     */
    private static final String POLICIES = """
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: back-%1$d}
            spec:
              podSelector: {matchLabels: {app: app-%1$d, tier: back}}
              ingress:
                - {from: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.%1$d/32]}}], ports: [{port: 9000, endPort: 9100}]}
                - {from: [{podSelector: {matchLabels: {app: app-%1$d, tier: %2$s}}}], ports: [{port: web}, {port: 81}]}
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: front-%1$d}
            spec:
              podSelector: {matchLabels: {app: app-%1$d, tier: front}}
              policyTypes: [Egress]
              egress:
                - {to: [{namespaceSelector: {}}], ports: [{port: 53, protocol: UDP}]}
                - {to: [{podSelector: {matchLabels: {app: app-%1$d}}}]}
            """;

    private final KubernetesSite site;
    private final NetworkNamespace client;
    private final NetworkNamespace server;
    private final String address;

    private PolicyBenchmark(KubernetesSite site) throws IOException {
        this.site = site;
        StringBuilder pods = new StringBuilder();
        for (int i = 0; i < APPLICATIONS * PODS; i++) {
            pods.append(POD.formatted(
                    "pod-" + i,
                    i / PODS,
                    i % 2 == 0 ? "front" : "back",
                    "schedulerName: none",
                    Inputs.BUSYBOX_IMAGE,
                    "[sh]",
                    "10.244." + (100 + i / 200) + "." + (2 + i % 200)));
        }
        run("create", pods.toString());
        run("apply --server-side --subresource=status", pods.toString());
        client = startPod("front", "edge-1");
        server = startPod("back", "edge-2");
        site.kubectl("wait", "--for=condition=Ready", "pod/back", "pod/front");
        address = site.kubectl("get", "pod/back", "--output=jsonpath={.status.podIP}");
    }

    /** Prints the figures. */
    public static void main(String[] args) throws IOException {
        if (args.length > 0) {
            System.out.println(USAGE);
            System.exit(args[0].equals("--help") ? 0 : 2);
        }
        try (KubernetesSite site = new KubernetesSite(Path.of(System.getProperty("bowline.home")));
                Connections servers = new Connections()) {
            site.startLinked(2, "");
            String bundle = site.upload(Inputs.bundle(Inputs.VERSION));
            site.createCluster(site.planCluster(
                    bundle, site.agents().subList(0, 1), site.agents().subList(1, 2), Map.of()));
            site.upload(Inputs.busybox());
            PolicyBenchmark benchmark = new PolicyBenchmark(site);
            servers.listen(benchmark.server, List.of(PORT, PORT + 2));
            benchmark.measureTraffic();
            benchmark.measureChanges();
        }
    }

    private NetworkNamespace startPod(String name, String node) throws IOException {
        String command = Json.MAPPER.writeValueAsString(NetworkNamespace.idleCommand(site.lab(), name));
        run("create", POD.formatted(name, 0, name, "nodeName: " + node, Inputs.BUSYBOX_IMAGE, command, ""));
        return NetworkNamespace.ofPod(site.lab(), name);
    }

    private void run(String verb, String objects) throws IOException {
        Path file = Files.writeString(site.lab().directory().resolve("objects.yaml"), objects);
        site.kubectl((verb + " --validate=false --filename=" + file).split(" "));
    }

    /** Creates or deletes all policies, and waits until a port that they forbid shows that. */
    private void enforce(boolean on) throws IOException {
        if (on) { // in reverse, so that those of the real pods are last
            run(
                    "create",
                    IntStream.range(0, APPLICATIONS)
                            .mapToObj(i -> POLICIES.formatted(APPLICATIONS - 1 - i, "front"))
                            .collect(Collectors.joining()));
        } else {
            site.kubectl("delete", "--raw", "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies");
        }
        for (Agent node : site.agents()) {
            Site.await(
                    "the rules are in force",
                    Site.TIMEOUT,
                    () -> site.on(node, "nft list tables").contains("bowline-policy") == on);
        }
        Site.await("the policies are in force", Site.TIMEOUT, () -> isOpen(PORT + 2) != on && isOpen(PORT));
    }

    private boolean isOpen(int port) throws IOException {
        return !Connections.attempt(List.of(new Connections.Attempt("", client, true, address, port)), POLL)
                .isEmpty();
    }

    private void measureTraffic() throws IOException {
        List<Double> throughputs = new ArrayList<>();
        List<Double> rates = new ArrayList<>();
        for (int round = 0; round <= ROUNDS; round++) { // the first one only warms up
            enforce(false);
            double rate = connectionRate();
            double throughput = throughput();
            enforce(true);
            double rateWith = connectionRate();
            double throughputWith = throughput();
            System.out.printf(
                    Locale.ROOT,
                    "%.0f and %.0f MiB/s, %.0f and %.0f connections/s without and with policies%n",
                    throughput,
                    throughputWith,
                    rate,
                    rateWith);
            if (round > 0) {
                throughputs.add(throughputWith / throughput);
                rates.add(rateWith / rate);
            }
        }
        throughputs.sort(null);
        rates.sort(null);
        System.out.printf(
                Locale.ROOT,
                "Median ratio: throughput %.2f, connection rate %.2f%n",
                throughputs.get(ROUNDS / 2),
                rates.get(ROUNDS / 2));
    }

    /** Returns MiB/s. */
    private double throughput() throws IOException {
        try (ServerSocketChannel listener =
                        server.call(() -> ServerSocketChannel.open().bind(new InetSocketAddress(SINK_PORT)));
                SocketChannel out = client.call(() -> SocketChannel.open(new InetSocketAddress(address, SINK_PORT)));
                SocketChannel in = listener.accept()) {
            out.configureBlocking(false);
            in.configureBlocking(false);
            ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 20);
            long bytes = 0;
            for (long end = System.nanoTime() + SAMPLE.toNanos(); System.nanoTime() < end; ) {
                out.write(buffer.clear());
                bytes += in.read(buffer.clear());
            }
            return (double) (bytes >> 20) / SAMPLE.toSeconds();
        }
    }

    /** Returns connections per second. One thread serves both ends, so the figure does not depend on the scheduler. */
    private double connectionRate() throws IOException {
        try (ServerSocketChannel listener =
                server.call(() -> ServerSocketChannel.open().bind(new InetSocketAddress(SINK_PORT)))) {
            return client.call(() -> {
                long connections = 0;
                for (long end = System.nanoTime() + SAMPLE.toNanos(); System.nanoTime() < end; connections++) {
                    try (SocketChannel out = SocketChannel.open(new InetSocketAddress(address, SINK_PORT))) {
                        out.setOption(StandardSocketOptions.SO_LINGER, 0); // otherwise the ports would run out
                        listener.accept().close();
                    }
                }
                return (double) connections / SAMPLE.toSeconds();
            });
        }
    }

    /**
     * Opens a port, which needs the rules of both nodes. The times include kubectl's start, so they are upper bounds.
     * kubectl's own time is the peer, which shows how fast the machine is.
     */
    private void measureChanges() throws IOException {
        List<Long> millis = new ArrayList<>();
        List<Long> kubectlMillis = new ArrayList<>();
        for (int i = 0; i < CHANGES; i++) {
            run("replace", POLICIES.formatted(0, "none"));
            Site.await("the port is closed", Site.TIMEOUT, () -> !isOpen(PORT));
            LockSupport.parkNanos(SAMPLE.toNanos()); // for the other node
            long start = System.nanoTime();
            run("replace", POLICIES.formatted(0, "front"));
            kubectlMillis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
            while (!isOpen(PORT)) {
                if (System.nanoTime() - start > Site.TIMEOUT.toNanos()) {
                    throw new IOException("the change was not applied");
                }
            }
            millis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
        }
        millis.sort(null);
        kubectlMillis.sort(null);
        System.out.println("A change is in force on both nodes after (ms): " + millis);
        System.out.println("kubectl replace returns after (ms): " + kubectlMillis);
        System.out.printf(
                Locale.ROOT,
                "Ratio of the medians: %.1f%n",
                (double) millis.get(CHANGES / 2) / kubectlMillis.get(CHANGES / 2));
    }
}
