package org.bowline.volumes.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.base.hash.Sha256;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.driver.kubernetes.api.NetworkOffer;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.kubernetes.TestApiServer;

/** The Kubernetes driver as one agent of a {@link NodelessSite} sees it. */
record NodelessAccess(NodelessSite site, NodelessHost self, BooleanSupplier alive) implements KubernetesAccess {
    @Override
    public Optional<String> clusterId() {
        return site.clusterId();
    }

    @Override
    public KubernetesClient api() throws IOException {
        requireApi();
        return site.server.client();
    }

    @Override
    public ClusterState state() throws IOException {
        requireApi();
        return site.server.state();
    }

    @Override
    public List<KubernetesAccess.Node> nodes() throws IOException {
        requireNode();
        return site.nodes.stream()
                .map(node -> new KubernetesAccess.Node(
                        node.name,
                        node.id,
                        node.machine.facts().name(),
                        "",
                        !node.isConnected(),
                        node.hasAgent() && site.hasApi(),
                        true))
                .toList();
    }

    private void requireNode() throws RefusedException {
        if (!site.nodes.contains(self)) {
            throw new RefusedException(
                    site.nodes.isEmpty() ? Refusal.NO_CLUSTER : Refusal.USE_THE_LEADER, self + " is not a node");
        }
    }

    private void requireApi() throws RefusedException {
        requireNode();
        if (!alive.getAsBoolean() || !site.hasApi()) {
            throw new RefusedException(KubernetesRefusals.UNAVAILABLE, "The API server is down");
        }
    }

    @Override
    public Subscription watch(Runnable changed) {
        List<Subscription> watches = List.of(site.server.watch(changed), self.group.watch(changed));
        return () -> watches.forEach(Subscription::close);
    }

    @Override
    public NetworkOffer network() {
        throw new UnsupportedOperationException("There is no load balancer");
    }

    @Override
    public List<byte[]> deriveSecrets(String purpose) throws RefusedException {
        requireNode();
        return List.of(Sha256.digest().digest((clusterId() + purpose).getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public List<String> editorKubeconfigs(String namespace) {
        return List.of();
    }

    @Override
    public List<String> execCommand(String containerId) {
        throw new UnsupportedOperationException("There are no containers");
    }

    @Override
    public Path helm() {
        return TestApiServer.program("helm");
    }

    @Override
    public Path kubeconfig() {
        return site.server.kubeconfig();
    }
}
