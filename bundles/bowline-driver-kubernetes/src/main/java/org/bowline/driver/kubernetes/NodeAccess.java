package org.bowline.driver.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Host;
import org.bowline.driver.kubernetes.access.KubeconfigStore;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.driver.kubernetes.api.NetworkAccess;
import org.bowline.driver.kubernetes.api.NetworkModule;
import org.bowline.driver.kubernetes.api.NetworkOffer;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.controller.LoadBalancers;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.pki.KeyRing;
import org.bowline.kubernetes.client.api.ClusterState;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements the module's API with the driver of this host. */
@Component
public final class NodeAccess implements KubernetesAccess, NetworkAccess {
    private final KubernetesDriver driver;
    private final Host host;
    private final KubeconfigStore kubeconfigs;

    @Activate
    public NodeAccess(@Reference KubernetesDriver driver, @Reference Host host, @Reference Group group) {
        this.driver = driver;
        this.host = host;
        kubeconfigs = new KubeconfigStore(group);
    }

    @Override
    public Optional<String> clusterId() {
        return driver.cluster().map(Cluster::id);
    }

    @Override
    public KubernetesClient api() throws IOException {
        return driver.controlPlane().api();
    }

    @Override
    public ClusterState state() throws IOException {
        return driver.controlPlane().state();
    }

    @Override
    public Subscription watch(Runnable changed) {
        return driver.watch(changed);
    }

    @Override
    public Path helm() {
        return driver.paths().bin().resolve("helm");
    }

    @Override
    public Path kubeconfig() {
        return NodePaths.ADMIN_KUBECONFIG;
    }

    @Override
    public List<Node> nodes() throws IOException {
        return driver.controlPlane().nodes();
    }

    @Override
    public List<String> editorKubeconfigs(String namespace) throws IOException {
        String cluster = driver.controlPlane().spec().assignment().cluster();
        return kubeconfigs.read(cluster).editorsOf(namespace);
    }

    @Override
    public NetworkOffer network() throws IOException {
        LoadBalancers balancers = LoadBalancers.of(driver.controlPlane().spec(), List.of(), host.facts());
        return new NetworkOffer(
                balancers::preview, driver.reservedPorts(), driver.modules().has(NetworkModule.Feature.NETWORK_POLICY));
    }

    @Override
    public Optional<Path> cniPlugin(NetworkModule module) {
        return driver.modules().pluginOf(module);
    }

    @Override
    public boolean isActing() {
        try {
            ActiveNode self = driver.active();
            return self.isActing(self.spec());
        } catch (RefusedException notANode) {
            return false;
        }
    }

    @Override
    public Map<String, String> gateways() throws IOException {
        NodeSpec spec = driver.active().spec();
        Map<String, String> gateways = new TreeMap<>();
        spec.nodes().forEach(node -> gateways.put(node.address(), spec.config().gateway(node)));
        return gateways;
    }

    @Override
    public void apply(String manifest) throws IOException {
        driver.controlPlane().requireApi();
        Kubectl.of(driver.paths()).apply(manifest);
    }

    @Override
    public Optional<String> ingressImage() throws IOException {
        return Optional.of(driver.images().ingress()).filter(image -> !image.isEmpty());
    }

    @Override
    public List<byte[]> deriveSecrets(String purpose) throws IOException {
        KeyRing ring = driver.controlPlane().node().keys().ring();
        // A node that was off during a rotation still has keys that may have been stolen.
        boolean outdated = driver.cluster()
                .filter(cluster -> !cluster.rotation().unfinished())
                .filter(cluster -> !ring.state().hasSwitchedTo(cluster.secretHash()))
                .isPresent();
        if (outdated) {
            throw new RefusedException(
                    KubernetesRefusals.KEYS_OUTDATED, "This node is still fetching the cluster's new keys");
        }
        return ring.derive(purpose);
    }

    @Override
    public List<String> execCommand(String containerId) {
        return List.of(
                driver.paths().bin().resolve("runc").toString(),
                "--root",
                NodePaths.RUNC.toString(),
                "exec",
                containerId);
    }
}
