package org.bowline.driver.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.base.event.ChangeListeners;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.access.Authorization;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.driver.kubernetes.check.CheckTargets;
import org.bowline.driver.kubernetes.check.PathChecks;
import org.bowline.driver.kubernetes.check.TargetRules;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.ControlPlaneClient.Operation;
import org.bowline.driver.kubernetes.controller.Attempts;
import org.bowline.driver.kubernetes.controller.ClusterController;
import org.bowline.driver.kubernetes.controller.Detours;
import org.bowline.driver.kubernetes.controller.KeyCleanup;
import org.bowline.driver.kubernetes.controller.LostHosts;
import org.bowline.driver.kubernetes.controller.NodeRemoval;
import org.bowline.driver.kubernetes.drain.KubernetesDrainer;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.ClusterHosts;
import org.bowline.driver.kubernetes.model.KeyState;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.network.Lan;
import org.bowline.driver.kubernetes.network.NodeNetwork;
import org.bowline.driver.kubernetes.node.LocalNode;
import org.bowline.driver.kubernetes.pki.KeyRotation;
import org.bowline.driver.kubernetes.status.KubernetesStatus;
import org.bowline.driver.kubernetes.status.StatusRules;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The background work of a node, from its first reconciliation until it is stopped. Thread-safe. */
final class ActiveNode implements PathChecks.Source {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveNode.class);
    private static final Duration NETWORK_INTERVAL = Duration.ofSeconds(1); // delays the detection of a loss
    private static final Duration RESYNC_INTERVAL = Duration.ofMinutes(10); // changes wake the controllers sooner
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /** What other modules can see of the nodes. */
    private record Topology(
            List<KubernetesAccess.Node> nodes,
            boolean servesApi,
            @Nullable KeyState keys) {}

    /** What the controllers depend on, in addition to the topology and the cached objects. */
    private record Intent(NodeSpec spec, long groupRevision, boolean keyCleanupDue) {}

    private final LocalNode node;
    private final NodeNetwork network;
    private final ControlPlaneClient controlPlane;
    private final ClusterController controller;
    private final Group group;
    private final ChangeListeners changes;
    private final LostHosts lostHosts;
    private final PathChecks checks;
    private final Authorization authorization; // guarded by the driver's lock
    private final Attempts attempts = new Attempts();
    private final KeyCleanup keyCleanup = new KeyCleanup();
    private final ReconcileLoop networkLoop = new ReconcileLoop("bowline-kubernetes-network", this::networkRound);
    private final ReconcileLoop controlLoop = new ReconcileLoop("bowline-kubernetes-control", this::controlRound);
    private final ReconcileLoop etcdLoop = new ReconcileLoop("bowline-kubernetes-etcd", new EtcdSchedule(this)::round);
    private final List<Subscription> watches;
    private volatile NodeSpec spec;

    // Confined to the network thread.
    private final Detours detours = new Detours();
    private @Nullable Topology lastTopology;
    private @Nullable Intent lastIntent;

    /** @param changes notified when the cached objects change; this class adds the changes of the topology */
    ActiveNode(
            NodeSpec spec,
            LocalNode node,
            NodeNetwork network,
            ControlPlaneClient controlPlane,
            ClusterController controller,
            Group group,
            ChangeListeners changes) {
        this.spec = spec;
        this.node = node;
        this.network = network;
        this.controlPlane = controlPlane;
        this.controller = controller;
        this.group = group;
        this.changes = changes;
        authorization = new Authorization(group, node.paths());
        lostHosts =
                new LostHosts(() -> isActing(this.spec), () -> node.connection().client());
        checks = new PathChecks(this, controlPlane.reports());
        watches = List.of(controlPlane.reports().presence().watch(networkLoop::wake), changes.watch(controlLoop::wake));
    }

    void start() {
        networkLoop.start();
        lostHosts.start();
        checks.start();
        controlLoop.start();
        if (spec.isControlPlane()) {
            etcdLoop.start();
        }
    }

    void update(NodeSpec next) {
        spec = next;
        if (next.isControlPlane()) {
            attempts.run("update the API server's authorization", () -> authorization.update(next));
        }
    }

    /** Stops the threads, and waits for them so that they cannot restore what is removed next. */
    void close() {
        watches.forEach(Subscription::close);
        checks.close();
        networkLoop.close(STOP_TIMEOUT);
        lostHosts.close(STOP_TIMEOUT);
        controlLoop.close(STOP_TIMEOUT);
        etcdLoop.close(); // a save only writes to its own directory, and etcd completes a defragmentation itself
    }

    /** Returns whether this is the preferred node among those whose API server is ready. */
    boolean isActing(NodeSpec now) {
        return reports().running(now, "kube-apiserver").indexOf(now.self()) == 0;
    }

    private Duration networkRound() {
        NodeSpec now = spec;
        attempts.run("probe the other hosts", () -> network.detectLostHosts(now));
        lostHosts.update(network.lost());
        attempts.run("update the network", () -> updateDetours(now, network.update(now)));
        if (now.isControlPlane()) {
            announceChanges(now);
        }
        return NETWORK_INTERVAL;
    }

    /** Without a cache, the detours stay as they are. A stale one still tells where else a Service has pods. */
    private void updateDetours(NodeSpec now, Lan lan) throws IOException {
        Optional<ClusterState> state = node.connection().state();
        if (!reports().virtualIpHolders(now).contains(now.self())) {
            network.updateDetours(List.of(), lan);
        } else if (state.isPresent()) {
            network.updateDetours(
                    detours.select(now, lan.subnet(), state.get(), network.lost(), network.detours()), lan);
        }
    }

    private void announceChanges(NodeSpec now) {
        Topology topology =
                new Topology(nodes(), servesApi(), reports().keysOf(now.self()).ring());
        if (!topology.equals(lastTopology)) {
            lastTopology = topology;
            changes.notifyListeners();
        }
        Intent intent = new Intent(now, group.view().revision(), node.keys().isCleanupDue());
        if (!intent.equals(lastIntent)) {
            lastIntent = intent;
            controlLoop.wake();
        }
    }

    private Duration controlRound() {
        NodeSpec now = spec;
        if (!now.isControlPlane()) {
            return ReconcileLoop.IDLE;
        }
        boolean done = !isActing(now) || runControllers(now);
        return done ? RESYNC_INTERVAL : RETRY_DELAY; // each failed step has its own backoff
    }

    private boolean runControllers(NodeSpec now) {
        try {
            // The client is taken first, so that objects from before a recovery never meet the client from after it.
            KubernetesClient api = api();
            ClusterState state = state();
            boolean reconciled = controller.reconcile(now, network.lost(), state, api);
            return !state.isStale() && cleanUpKeys(now, state, api) && reconciled;
        } catch (RefusedException e) {
            LOG.debug("The controllers are waiting for the API server", e);
            return false;
        }
    }

    private boolean cleanUpKeys(NodeSpec now, ClusterState state, KubernetesClient api) {
        KeyRotation.Cleanup cleanup = ring -> keyCleanup.run(ring.current(), workingNodes(now), state, api);
        return attempts.runWithBackoff(
                "remove the replaced keys", () -> node.keys().cleanIfDue(cleanup));
    }

    /** Workers are left out, so that none of them can keep a rotation open. */
    private List<String> workingNodes(NodeSpec now) {
        NodeReports.Snapshot reports = reports();
        return now.controlPlane().stream()
                .filter(peer -> reports.of(peer).leaseRenewed()
                        && reports.of(peer).problem().isEmpty())
                .map(Peer::name)
                .toList();
    }

    private boolean servesApi() {
        return reports().of(spec.self()).servesApi();
    }

    /** Refuses with {@code kubernetes-unavailable} if this node's API server or etcd is down. */
    void requireApi() throws RefusedException {
        if (!servesApi()) {
            throw new RefusedException(
                    KubernetesRefusals.UNAVAILABLE, spec.self().name() + " has no working API server");
        }
    }

    /** Returns an administrator's client. Fails at once, instead of after a timeout, if the API server is down. */
    KubernetesClient api() throws RefusedException {
        requireApi();
        return node.connection().client();
    }

    /** Returns the cached objects, which may be stale. */
    ClusterState state() throws RefusedException {
        return node.connection()
                .state()
                .orElseThrow(() -> new RefusedException(
                        StatusRules.whyNotCached(spec.self(), node.connection().overflow())));
    }

    /** Returns the node to ask for the status if this one has no working API server, and another has. */
    Optional<Peer> statusSource() {
        NodeSpec now = spec;
        List<Peer> servers = reports().running(now, "kube-apiserver");
        return servers.contains(now.self())
                ? Optional.empty()
                : servers.stream().findFirst();
    }

    /** Returns the status according to this node. Does not block. */
    KubernetesStatus status() {
        return StatusRules.evaluate(
                hosts(),
                node.connection().state(),
                node.connection().overflow(),
                network.modules().all());
    }

    List<KubernetesAccess.Node> nodes() {
        NodeSpec now = spec;
        GroupView view = group.view();
        NodeReports.Snapshot reports = reports();
        Optional<ClusterState> state = node.connection().state();
        List<Peer> servers = reports.running(now, "kube-apiserver");
        return now.nodes().stream()
                .sorted(Comparator.comparingInt(Peer::number))
                .map(peer -> new KubernetesAccess.Node(
                        peer.name(),
                        peer.host(),
                        view.name(peer.host()),
                        peer.address(),
                        network.lost().contains(peer),
                        servers.contains(peer),
                        now.runsWorkloads(peer),
                        state.filter(cached -> KubernetesDrainer.isUnderMaintenance(cached, peer.name()))
                                .isPresent(),
                        networkProblem(reports.checksOf(peer))))
                .toList();
    }

    private static Optional<KubernetesAccess.NetworkProblem> networkProblem(CheckReport checks) {
        return checks.failure().map(reason -> new KubernetesAccess.NetworkProblem(reason, checks.services()));
    }

    NodeReports.Snapshot reports() {
        return controlPlane.reports().snapshot();
    }

    /** Asks another node unless this one has a current cache. */
    @Override
    public CheckTargets targets() throws IOException {
        boolean cached =
                node.connection().state().filter(state -> !state.isStale()).isPresent();
        return cached ? cachedTargets() : controlPlane.call(spec, Operation.CHECK_TARGETS, "", CheckTargets.class);
    }

    CheckTargets cachedTargets() throws RefusedException {
        ClusterState state = state();
        if (state.isStale()) {
            throw new RefusedException(KubernetesRefusals.UNAVAILABLE, "The node's cache is out of date");
        }
        return TargetRules.select(state, network.lost(), spec.config().addressPool());
    }

    /** Throws while a node that is not lost must stay until its replacement has joined. */
    void checkExpel(Peer leaving, Cluster cluster) throws IOException {
        if (isLinked(leaving)
                && !network.lost().contains(leaving)
                && NodeRemoval.waitsForReplacement(leaving, cluster, reports())) {
            throw new IOException("Waiting for the nodes that are joining. To keep this node, use op:cancel."
                    + " To let it leave without one of them, remove that one");
        }
    }

    /** Drains another node, and removes it from etcd and from Kubernetes. Throws while it has to wait. */
    void expel(Peer leaving, NodeRemoval removal) throws IOException {
        boolean linked = isLinked(leaving); // a stolen host is never waited for
        if (linked && !network.lost().contains(leaving)) {
            removal.drain(leaving, node.connection().client());
        }
        NodeRemoval.removeForgottenMembers(node.etcd(), hosts());
        node.etcd().remove(spec.etcdPeerUrl(leaving));
        if (linked) {
            removal.unregister(leaving, node.connection().client());
        } else {
            removal.cleanUpUnlinked(leaving, node.connection().client());
        }
    }

    private boolean isLinked(Peer peer) {
        return group.view().member(peer.host()).isPresent();
    }

    PathChecks checks() {
        return checks;
    }

    @Override
    public ClusterHosts hosts() {
        return new ClusterHosts(spec, reports(), group.view(), network.lost());
    }

    NodeSpec spec() {
        return spec;
    }

    LocalNode node() {
        return node;
    }

    NodeNetwork network() {
        return network;
    }

    ControlPlaneClient controlPlane() {
        return controlPlane;
    }
}
