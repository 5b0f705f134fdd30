package org.bowline.driver.kubernetes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Kind;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.Host;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.plan.Plan;
import org.bowline.base.event.ChangeListeners;
import org.bowline.base.file.StateFile;
import org.bowline.driver.kubernetes.client.ApiConnection;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.controller.Addons;
import org.bowline.driver.kubernetes.controller.ClusterController;
import org.bowline.driver.kubernetes.controller.ImagesInUse;
import org.bowline.driver.kubernetes.controller.NodeRemoval;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.bowline.driver.kubernetes.network.NetworkModules;
import org.bowline.driver.kubernetes.network.NodeNetwork;
import org.bowline.driver.kubernetes.network.ReservedPorts;
import org.bowline.driver.kubernetes.node.Bundles;
import org.bowline.driver.kubernetes.node.HostChecks;
import org.bowline.driver.kubernetes.node.LocalNode;
import org.bowline.driver.kubernetes.node.NodeHealth;
import org.bowline.driver.kubernetes.node.RecoveryState;
import org.bowline.driver.kubernetes.node.Repairs;
import org.bowline.driver.kubernetes.node.SystemImages;
import org.bowline.driver.kubernetes.pki.RotationPlan;
import org.bowline.driver.kubernetes.recovery.RecoveryRequests;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.registry.api.ImageRegistry;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node of upstream Kubernetes. The daemons and containers are independent of the agent: they keep running when
 * it is stopped, killed or updated, and the next driver adopts them.
 *
 * <p>While this host is a node, the driver's threads are named {@code bowline-kubernetes-*}. The network, the
 * controllers, the checks and the maintenance of etcd have separate ones, so that slow work cannot delay the reaction
 * to a lost host.
 */
@Component(service = {RoleDriver.class, KubernetesDriver.class})
public final class KubernetesDriver implements RoleDriver {
    private static final Logger LOG = LoggerFactory.getLogger(KubernetesDriver.class);
    private static final String NAME = "kubernetes";

    private final Host host;
    private final Group group;
    private final ImageRegistry registry;
    private final ImagesInUse imagesInUse;
    private final Bundles bundles;
    private final NodeNetwork network;
    private final ControlPlaneClient controlPlane;
    private final StateFile identityFile;
    private final Slice<Cluster> clusters;
    private final RecoveryRequests recoveries;
    private final Repairs repairs;
    private final ChangeListeners changes = new ChangeListeners();
    private final List<ClusterStorage> storages = new CopyOnWriteArrayList<>();

    // Written while holding the lock.
    private volatile @Nullable LocalNode node;
    private volatile @Nullable ActiveNode active;
    private NodeHealth health = new NodeHealth(System::nanoTime);
    private volatile boolean closed;

    @Activate
    public KubernetesDriver(
            @Reference Host host,
            @Reference Group group,
            @Reference Peers peers,
            @Reference Presence presence,
            @Reference ContentStore store,
            @Reference ImageRegistry registry,
            @Reference ImagesInUse imagesInUse,
            @Reference Audit audit) {
        repairs = new Repairs(audit, System::nanoTime);
        this.host = host;
        this.group = group;
        this.registry = registry;
        this.imagesInUse = imagesInUse;
        bundles = new Bundles(
                store,
                imagesInUse::imagesIn,
                new NodePaths(host.data().toAbsolutePath().resolve(NAME)));
        controlPlane = new ControlPlaneClient(peers, new NodeReports(presence));
        NetworkModules modules =
                new NetworkModules(bundles.paths(), NetworkModuleBinding::isInstalled, System::nanoTime);
        network = new NodeNetwork(
                bundles.paths(), controlPlane.reports(), modules, () -> ReservedPorts.transports(group.view()));
        clusters = group.slice(Cluster.SLICE, Cluster.class);
        recoveries = new RecoveryRequests(group);
        identityFile = new StateFile(bundles.paths().node().resolve("identity"));
    }

    @Deactivate
    synchronized void close() throws IOException {
        closed = true;
        deactivate();
        if (node != null) {
            node.detach();
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Kind kind() {
        return Kind.KUBERNETES;
    }

    /** All nodes start at once. A control-plane node asks for its admission to etcd itself, whenever it has no data. */
    @Override
    public boolean joinsInOrder() {
        return false;
    }

    @Override
    public List<ClusterParameter> parameters() {
        return HostChecks.parameters();
    }

    @Override
    public String inspect(Optional<Digest> content) throws IOException {
        Digest bundle = content.orElseThrow(
                () -> new RefusedException(Refusal.KUBERNETES_BUNDLE_INVALID, "Specify a Kubernetes bundle"));
        return "Kubernetes " + bundles.read(bundle).version();
    }

    @Override
    public Preflight check(Placement planned) throws IOException {
        return new HostChecks(planned, bundles)
                .run(cluster(), controlPlane.reports().clockOf(planned.self()));
    }

    @Override
    public boolean hasStorage() {
        return true;
    }

    @Override
    public synchronized RoleState reconcile(Assignment assignment) throws IOException {
        if (closed) {
            return RoleState.starting("The Kubernetes driver is being updated");
        }
        Optional<Cluster> cluster = cluster().filter(now -> now.id().equals(assignment.cluster()));
        NodeSpec spec = NodeSpec.of(
                assignment, cluster.map(Cluster::nodes).orElse(List.of()), ReservedPorts.transports(group.view()));
        LocalNode local = open(assignment.cluster() + " " + spec.self().role() + " "
                + spec.self().number());
        if (active == null) {
            Addons addons = new Addons(
                    Kubectl.of(paths()), bundle -> bundles.images(bundle).dns(), this::reservedPorts);
            ClusterController controller = new ClusterController(addons, imagesInUse, host);
            active = new ActiveNode(spec, local, network, controlPlane, controller, group, changes);
            active.start();
        }
        active.update(spec);
        Optional<String> problem;
        boolean broken = false;
        long epoch = 0;
        try {
            KubernetesBackupPart.completeRestore(host, group, spec, paths(), local.keys());
            RecoveryState recovery = recoveries.state(assignment.cluster());
            epoch = recovery.epoch();
            problem = local.reconcile(spec, recovery, registry.view().address(), active.checks());
        } catch (IOException e) {
            LOG.debug("The node is not running yet", e);
            broken = !(e instanceof NotReadyException);
            problem = Optional.of(e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()));
        }
        RoleState state = health.update(
                List.of(assignment.content(), epoch, local.keys().applied()),
                problem,
                broken || local.isCrashing() || active.checks().hasLastingFailure(),
                spec.isControlPlane() ? Map.of("api", spec.publicApi()) : Map.of());
        return local.withFlags(health.withChecks(state, active.checks().hasFailure()));
    }

    /** Returns the node with the given identity, after removing what is left of an earlier node. */
    private LocalNode open(String identity) throws IOException {
        Optional<String> stored = identityFile.read(bytes -> new String(bytes, StandardCharsets.US_ASCII));
        if (!stored.equals(Optional.of(identity))) {
            stop(true);
            identityFile.write(identity.getBytes(StandardCharsets.US_ASCII));
        }
        return adopt();
    }

    private LocalNode adopt() throws IOException {
        if (node == null) {
            node = new LocalNode(
                    bundles,
                    network,
                    controlPlane,
                    new ApiConnection(NodePaths.ADMIN_KUBECONFIG, changes::notifyListeners),
                    this::fence,
                    repairs);
        }
        return node;
    }

    /** The node calls this during {@link #reconcile}, which holds the lock. */
    private void fence(long epoch) throws IOException {
        boolean loaded = cluster()
                .filter(now -> recoveries.state(now.id()).hasReached(epoch))
                .isPresent();
        if (!loaded) { // the records of the volumes would be out of date too
            throw new NotReadyException("The agent is still loading the site's state");
        }
        storage()
                .orElseThrow(() -> new NotReadyException("The volumes module is not running on this node"))
                .fence(adopt().etcd());
    }

    Optional<ClusterStorage> storage() {
        return storages.stream()
                .filter(storage -> storage.driver().equals(NAME))
                .findFirst();
    }

    Subscription register(ClusterStorage storage) {
        storages.add(storage);
        return () -> storages.remove(storage);
    }

    @Override
    public synchronized void stop(boolean erase) throws IOException {
        if (closed) {
            throw new IOException("the Kubernetes driver is being updated");
        }
        deactivate();
        health = new NodeHealth(System::nanoTime);
        if (Files.exists(bundles.paths().node())) {
            try {
                adopt().stop(erase);
            } finally {
                if (erase && node != null) {
                    node.detach();
                    node = null;
                }
            }
        }
    }

    private void deactivate() {
        if (active != null) {
            active.close();
            active = null;
            changes.notifyListeners();
        }
    }

    /** {@link #reconcile} reports every problem. */
    @Override
    public Optional<Reason> health() {
        return Optional.empty();
    }

    @Override
    public Optional<ClusterHealth> clusterHealth() {
        return Optional.ofNullable(active)
                .filter(self ->
                        self.spec().isControlPlane() && self.statusSource().isEmpty())
                .map(self -> self.status().summary());
    }

    @Override
    public Optional<Plan> planKeyRotation() {
        return Optional.of(RotationPlan.create());
    }

    @Override
    public Optional<String> keyRotation() {
        return Optional.ofNullable(node).flatMap(local -> local.keys().progress());
    }

    @Override
    public LogPage logs(String component, int lines, String after) throws IOException {
        LocalNode local = node;
        return local == null ? LogPage.EMPTY : local.logs(component.isEmpty() ? "kubelet" : component, lines, after);
    }

    @Override
    public void checkExpel(Assignment own, Peer leaving) throws IOException {
        ActiveNode self = active();
        if (leaving.host().equals(own.self().host())) {
            throw new IOException("Waiting for another control-plane node to be running");
        }
        self.checkExpel(leaving, cluster().orElseThrow(() -> new IOException("Waiting for the cluster's state")));
    }

    @Override
    public void expel(Assignment own, Peer leaving) throws IOException {
        checkExpel(own, leaving);
        active().expel(leaving, new NodeRemoval(Kubectl.of(paths())));
    }

    /** Registers a listener for changes of the cached objects and of the nodes. It must not block. */
    Subscription watch(Runnable changed) {
        return changes.watch(changed);
    }

    /** Returns the cached objects, or empty if this host has none or they are stale. */
    Optional<ClusterState> currentState() {
        return Optional.ofNullable(node)
                .flatMap(local -> local.connection().state())
                .filter(state -> !state.isStale());
    }

    /** Returns the images of the bundle that this node runs. */
    SystemImages images() throws IOException {
        return bundles.images(active().spec().assignment().content().orElseThrow());
    }

    Set<Integer> reservedPorts() {
        return ReservedPorts.of(group.view(), registry.view().address());
    }

    NetworkModules modules() {
        return network.modules();
    }

    NodePaths paths() {
        return bundles.paths();
    }

    /** Returns the group's cluster if it runs Kubernetes. */
    Optional<Cluster> cluster() {
        return clusters.get(Cluster.KEY)
                .map(Entry::value)
                .filter(now -> now.provider().driver().equals(NAME));
    }

    /** Like {@link #active}, but throws {@code USE_THE_LEADER} on a worker. */
    ActiveNode controlPlane() throws RefusedException {
        ActiveNode self = active();
        if (!self.spec().isControlPlane()) {
            throw new RefusedException(Refusal.USE_THE_LEADER, "This host is a worker");
        }
        return self;
    }

    /** @throws RefusedException {@code NO_CLUSTER} or {@code STARTING} if this host is not running a node */
    ActiveNode active() throws RefusedException {
        ActiveNode now = active;
        if (now != null) {
            return now;
        }
        if (cluster().isEmpty()) {
            throw new RefusedException(Refusal.NO_CLUSTER, "The site has no Kubernetes cluster");
        }
        throw cluster().flatMap(cluster -> cluster.node(group.view().self())).isPresent()
                ? new RefusedException(Refusal.STARTING, "Kubernetes is not running on this node yet")
                : new RefusedException(Refusal.USE_THE_LEADER, "This host is not in the cluster");
    }
}
