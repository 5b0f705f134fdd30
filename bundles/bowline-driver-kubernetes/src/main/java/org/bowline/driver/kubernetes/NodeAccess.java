package org.bowline.driver.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.group.Group;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesClient;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.volume.Volumes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link KubernetesAccess} with the driver of this host. */
@Component
public final class NodeAccess implements KubernetesAccess {
    private final KubernetesDriver driver;
    private final Volumes volumes;
    private final KubernetesVolumes eraser;
    private final Group group;

    @Activate
    public NodeAccess(
            @Reference KubernetesDriver driver,
            @Reference Volumes volumes,
            @Reference KubernetesVolumes eraser,
            @Reference Group group) {
        this.driver = driver;
        this.volumes = volumes;
        this.eraser = eraser;
        this.group = group;
    }

    @Override
    public Optional<String> clusterId() {
        return driver.cluster().map(Cluster::id);
    }

    @Override
    public KubernetesClient client() throws IOException {
        return driver.controlPlane().api();
    }

    @Override
    public Path helm() {
        return driver.paths().bin().resolve("helm");
    }

    @Override
    public Path kubeconfig() {
        return NodePaths.CONFIG.resolve("admin.conf");
    }

    @Override
    public List<Node> nodes() throws IOException {
        ActiveNode self = driver.controlPlane();
        NodeSpec spec = self.spec();
        List<Peer> servers = self.controlPlane().reports().snapshot().running(spec, "kube-apiserver");
        return spec.nodes().stream()
                .sorted(Comparator.comparing(Peer::number))
                .map(node -> new Node(
                        node.name(),
                        node.host(),
                        group.view().name(node.host()),
                        node.address(),
                        self.network().lost().contains(node),
                        servers.contains(node),
                        node.role() == NodeRole.WORKER || spec.config().controlPlaneWorkloads()))
                .toList();
    }

    @Override
    public List<Volume> volumes() {
        return volumes.all().stream()
                .filter(one -> clusterId().equals(Optional.of(one.cluster())))
                .map(one -> new Volume(
                        one.name(), one.claim(), one.host(), group.view().name(one.host()), one.bytes()))
                .toList();
    }

    @Override
    public List<Volume> currentVolumes() throws IOException {
        Map<String, String> current = KubernetesObjects.currentVolumes(client());
        return volumes().stream()
                .filter(one -> current.getOrDefault(one.claim(), one.name()).equals(one.name()))
                .toList();
    }

    @Override
    public Path volumePath(String name) {
        return volumes.path(name);
    }

    @Override
    public Path volumeStagingPath() {
        return volumes.stagingPath();
    }

    @Override
    public void importVolume(String name, String claim, Path files) throws IOException {
        volumes.importFiles(
                name, claim, clusterId().orElseThrow(() -> new IOException("the cluster was deleted")), files);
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

    @Override
    public Subscription guardRemoval(RemovalGuard guard) {
        return driver.guardRemoval(guard);
    }

    @Override
    public void eraseVolume(Volume volume, Actor actor) throws IOException {
        eraser.deleteVolume(volume.name(), volume.claim(), actor);
    }
}
