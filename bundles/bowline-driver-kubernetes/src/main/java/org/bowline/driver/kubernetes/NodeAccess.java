package org.bowline.driver.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.volume.VolumeRules;
import org.bowline.driver.kubernetes.volume.Volumes;
import org.bowline.kubernetes.client.api.ClusterState;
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

    // The last result of volumes(), and the state of the group that it was derived from. Guarded by this.
    private List<Volume> listed = List.of();
    private String listedGroup = "";
    private long listedRevision;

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
    public KubernetesClient api() throws IOException {
        return driver.controlPlane().api();
    }

    @Override
    public ClusterState state() throws IOException {
        return driver.controlPlane().state();
    }

    @Override
    public Subscription watch(Runnable changed) {
        Subscription ofCluster = driver.watch(changed);
        Subscription ofVolumes = volumes.watch(changed);
        return () -> {
            ofCluster.close();
            ofVolumes.close();
        };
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
    public synchronized List<Volume> volumes() {
        GroupView view = group.view();
        if (!view.id().equals(listedGroup) || view.revision() != listedRevision) {
            listed = ofThisCluster(volumes.all());
            listedGroup = view.id();
            listedRevision = view.revision();
        }
        return listed;
    }

    @Override
    public List<Volume> currentVolumes() throws IOException {
        return ofThisCluster(VolumeRules.current(volumes.all(), state()));
    }

    private List<Volume> ofThisCluster(List<Volumes.HostVolume> all) {
        Optional<String> cluster = clusterId();
        GroupView view = group.view();
        return all.stream()
                .filter(one -> cluster.equals(Optional.of(one.cluster())))
                .map(one -> new Volume(one.name(), one.claim(), one.host(), view.name(one.host()), one.bytes()))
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
    public void eraseVolume(Volume volume, Actor actor) throws IOException {
        eraser.deleteVolume(volume.name(), volume.claim(), actor);
    }

    @Override
    public Subscription reserveVolumes(Supplier<Set<String>> names) {
        return eraser.reserve(names);
    }
}
