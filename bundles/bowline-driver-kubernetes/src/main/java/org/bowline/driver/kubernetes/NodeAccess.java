package org.bowline.driver.kubernetes;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.identity.Host;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.driver.kubernetes.controller.LoadBalancers;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.kubernetes.client.api.ClusterState;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link KubernetesAccess} with the driver of this host. */
@Component
public final class NodeAccess implements KubernetesAccess {
    private final KubernetesDriver driver;
    private final Host host;

    @Activate
    public NodeAccess(@Reference KubernetesDriver driver, @Reference Host host) {
        this.driver = driver;
        this.host = host;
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
    public Map<String, String> loadBalancerPorts(Collection<Service> services) throws IOException {
        return LoadBalancers.of(driver.controlPlane().spec(), List.of(), host.facts())
                .portOwners(services);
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
