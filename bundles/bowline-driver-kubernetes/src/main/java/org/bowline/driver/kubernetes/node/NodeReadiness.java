package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.driver.kubernetes.client.NodeHttpClient;
import org.jspecify.annotations.Nullable;

/**
 * What the API server knows about this node. The Ready condition is stale after a power cut, so it counts only while
 * the kubelet renews its lease.
 *
 * @param problem why the node is not ready, as a sentence
 */
record NodeReadiness(boolean leaseRenewed, Optional<String> problem) {
    private static final String NOT_REPORTED = "The kubelet has not reported to the API server yet";
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/";
    private static final Duration LEASE_DURATION = Duration.ofSeconds(40); // the kubelet's default

    static final NodeReadiness UNKNOWN = new NodeReadiness(false, Optional.of(NOT_REPORTED));
    static final NodeReadiness UNREGISTERED =
            new NodeReadiness(false, Optional.of("The kubelet has not registered the node with the API server"));

    // Workers do not load the Kubernetes client, so these records declare the few fields that are needed.
    private record Node(Status status) {}

    private record Status(NodeInfo nodeInfo, @Nullable List<Condition> conditions) {}

    private record NodeInfo(String kubeletVersion) {}

    private record Condition(
            String type, String status, @Nullable String message) {}

    private record Lease(LeaseSpec spec) {}

    private record LeaseSpec(@Nullable Instant renewTime) {}

    /**
     * Reads the node and its lease. Blocks on the API server.
     *
     * @param version the version that the kubelet should have, such as {@code 1.34.3}
     */
    static NodeReadiness read(NodeHttpClient api, String name, String version, Instant now) {
        Optional<Node> node;
        Optional<Lease> lease;
        try {
            node = api.get("/api/v1/nodes/" + name, Node.class);
            lease = api.get(LEASES + name, Lease.class);
        } catch (IOException e) {
            return new NodeReadiness(
                    false, Optional.of("The node cannot be read from the API server: " + e.getMessage()));
        }
        if (node.isEmpty()) {
            return UNREGISTERED;
        }
        boolean renewed = lease.map(found -> found.spec().renewTime())
                .filter(time -> Duration.between(time, now).abs().compareTo(LEASE_DURATION) < 0)
                .isPresent();
        return renewed ? new NodeReadiness(true, problemOf(node.get().status(), version)) : UNKNOWN;
    }

    private static Optional<String> problemOf(Status status, String version) {
        Optional<Condition> ready = Stream.ofNullable(status.conditions())
                .flatMap(List::stream)
                .filter(condition -> condition.type().equals("Ready"))
                .findFirst();
        if (ready.isEmpty() || !status.nodeInfo().kubeletVersion().startsWith("v" + version)) {
            return Optional.of(NOT_REPORTED);
        }
        return ready.filter(condition -> !condition.status().equals("True"))
                .map(condition -> "The node is not Ready: " + Objects.requireNonNullElse(condition.message(), ""));
    }
}
