package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.client.NodeHttpClient;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.jspecify.annotations.Nullable;

/** The clients with which a node reaches its daemons. Confined to the reconcile thread, except for {@link #etcd}. */
final class NodeClients {
    private final NodePaths paths;
    private @Nullable NodeHttpClient http;
    private String credentials = ""; // the kubelet's kubeconfig, which changes with all other certificates
    private volatile @Nullable Etcd etcd;

    NodeClients(NodePaths paths) {
        this.paths = paths;
    }

    /**
     * Creates the clients, and replaces them if the certificates have changed. The certificates must have been issued.
     */
    void connect(NodeSpec spec) throws IOException {
        String current = Files.readString(NodePaths.CONFIG.resolve("kubelet.conf"));
        if (current.equals(credentials)) {
            return;
        }
        close();
        if (spec.isControlPlane()) {
            Files.deleteIfExists(paths.root().resolve("admin.conf"));
            Files.createSymbolicLink(paths.root().resolve("admin.conf"), NodePaths.ADMIN_KUBECONFIG);
            etcd = new Etcd(new NodeHttpClient(Etcd.URL, NodePaths.CONFIG, "etcd-ca.crt", "etcd.crt"));
        }
        http = new NodeHttpClient(spec.kubeletApi(), NodePaths.CONFIG, "ca.crt", "kubelet.crt");
        credentials = current;
    }

    /** Returns the client for the API server and for health checks. Requires {@link #connect}. */
    NodeHttpClient http() {
        return Objects.requireNonNull(http);
    }

    /** Returns a health check of an absolute URL. */
    Daemon.Probe probe(String url) {
        return () -> http().probe(url);
    }

    /** Returns the health check of kube-proxy. */
    Daemon.Probe proxyProbe() {
        return () -> http().probe("http://127.0.0.1:10256/livez", NodeClients::proxyProblem);
    }

    private record ProxyHealth(@Nullable Map<String, FamilyHealth> status) {}

    private record FamilyHealth(boolean healthy) {}

    /**
     * A kube-proxy that has never written its rules reports that it is healthy, while the rules of its predecessor pass
     * the network checks. Since Kubernetes pull request 129271, it lists an IP family only after its first sync.
     */
    static Optional<String> proxyProblem(String health) {
        boolean synced = Json.parse(health, ProxyHealth.class)
                .map(ProxyHealth::status)
                .filter(families -> families.containsKey("IPv4"))
                .isPresent();
        return synced ? Optional.empty() : Optional.of("it has not written its rules");
    }

    Etcd etcd() throws NotReadyException {
        return Optional.ofNullable(etcd).orElseThrow(() -> new NotReadyException("etcd has not started"));
    }

    void close() {
        Optional.ofNullable(http).ifPresent(NodeHttpClient::close);
        Optional.ofNullable(etcd).map(Etcd::client).ifPresent(NodeHttpClient::close);
    }
}
