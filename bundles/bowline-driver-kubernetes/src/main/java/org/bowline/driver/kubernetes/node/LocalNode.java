package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.content.Digest;
import org.bowline.base.process.FileTree;
import org.bowline.base.supervisor.ProcessSupervisor;
import org.bowline.driver.kubernetes.client.ApiConnection;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.model.ComponentState;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.bowline.driver.kubernetes.network.Lan;
import org.bowline.driver.kubernetes.network.NodeNetwork;
import org.bowline.driver.kubernetes.network.PodNetwork;
import org.bowline.driver.kubernetes.pki.ClusterKeys;
import org.bowline.driver.kubernetes.pki.NodeCredentials;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This host as a Kubernetes node. Daemons start in dependency order, and each is restarted with a new version only
 * while the ones before it are healthy:
 *
 * <pre>
 * etcd -> kube-apiserver -> kube-controller-manager, kube-scheduler
 *                        -> kube-proxy
 *             containerd -> kubelet
 * </pre>
 *
 * <p>{@link #reconcile}, {@link #stop} and {@link #detach} must not be called concurrently. The other methods are
 * thread-safe.
 */
public final class LocalNode {
    private static final Logger LOG = LoggerFactory.getLogger(LocalNode.class);
    private static final Duration SNAPSHOT_WAIT = Duration.ofSeconds(5); // enough for a typical database

    private final NodePaths paths;
    private final Bundles bundles;
    private final NodeNetwork network;
    private final NodeReports reports;
    private final NodeCredentials credentials;
    private final EtcdMember member;
    private final EtcdSnapshots snapshots;
    private final EtcdUpgrade etcdUpgrade;
    private final ContainerRuntime runtime;
    private final ContainerEpochs containerEpochs = new ContainerEpochs(NodePaths.RUNTIME);
    private final ReportedRecoveries reportedRecoveries;
    private final ApiConnection connection;
    private final StorageFence fence;
    private final Daemons daemons;
    private final NodeClients clients;
    private final Registration registration = new Registration(System::nanoTime);
    private EtcdState etcdState = EtcdState.UNKNOWN;
    private NodeReadiness readiness = NodeReadiness.UNKNOWN;
    private Bundles.@Nullable Programs programs;

    /** Adopts the daemons that a previous agent left running. The node opens and closes the connection. */
    public LocalNode(
            Bundles bundles,
            NodeNetwork network,
            ControlPlaneClient controlPlane,
            ApiConnection connection,
            StorageFence fence)
            throws IOException {
        this.connection = connection;
        this.bundles = bundles;
        this.network = network;
        this.fence = fence;
        paths = bundles.paths();
        reports = controlPlane.reports();
        reportedRecoveries = new ReportedRecoveries(reports);
        credentials = new NodeCredentials(paths, controlPlane);
        member = new EtcdMember(paths, controlPlane, yaml -> NodePaths.writeConfig("etcd.yaml", yaml));
        snapshots = new EtcdSnapshots(paths);
        etcdUpgrade = new EtcdUpgrade(snapshots, SNAPSHOT_WAIT);
        runtime = new ContainerRuntime(paths);
        daemons = new Daemons(paths);
        clients = new NodeClients(paths);
    }

    /**
     * Takes one step towards the desired state. Blocks while programs are unpacked, daemons are stopped, or etcd is
     * restored.
     *
     * @return the root cause if the node is not fully working yet
     * @throws NotReadyException if the node has to wait for another node
     */
    public Optional<String> reconcile(NodeSpec spec, RecoveryState recovery, String registry) throws IOException {
        readiness = NodeReadiness.UNKNOWN;
        reportedRecoveries.publish(recovery, member.epoch());
        try {
            Optional<String> problem = step(spec, recovery, registry);
            publish(spec, member.checkForgotten(recovery).orElse(problem.orElse("")));
            return problem;
        } catch (IOException e) {
            boolean waitsForSeed =
                    member.isJoining() || dueRecovery(spec, recovery).isPresent();
            etcdState = waitsForSeed ? EtcdState.NO_QUORUM : EtcdState.UNKNOWN; // see ClusterHosts.quorumLost
            daemons.checkAgain();
            publish(spec, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private void publish(NodeSpec spec, String problem) {
        Map<String, ComponentState> states = daemons.states(spec.self().role());
        reports.publish(new NodeReports.Report(states, etcdState, readiness.leaseRenewed(), problem));
    }

    private Optional<String> step(NodeSpec spec, RecoveryState recovery, String registry) throws IOException {
        Lan lan = network.update(spec);
        restartAfterClockJump();
        if (spec.bootstraps()) {
            credentials.update(spec); // the other nodes are waiting for the keys
        }
        Bundles.Programs current = install(spec);
        runtime.prepare();
        NodeConfiguration files = NodeConfiguration.write(spec, paths, lan, current.manifest(), registry);
        Map<String, Object> values = files.values();
        boolean containerd = daemons.get("containerd").run(current, values, files.containerd(), runtime::problem);
        credentials.update(spec);
        clients.connect(spec);
        Optional<String> noApi = spec.isControlPlane()
                ? runControlPlane(spec, recovery, current, values)
                : clients.http().probe("/readyz").map(problem -> "The node is waiting for an API server: " + problem);
        if (noApi.isEmpty()) {
            restartAfterRestore(spec, recovery);
        }
        if (Files.exists(PodNetwork.RULES_FLUSHED)) {
            daemons.get("kube-proxy").stop();
            Files.delete(PodNetwork.RULES_FLUSHED);
        }
        // After a recovery, the kubelet and kube-proxy must discard what they have cached.
        String epoch = Long.toString(recovery.epoch());
        run(
                "kubelet",
                containerd && noApi.isEmpty(),
                values,
                epoch + files.kubelet(),
                "http://127.0.0.1:10248/healthz");
        run("kube-proxy", noApi.isEmpty(), values, epoch, "http://127.0.0.1:10256/livez");
        if (noApi.isEmpty() && spec.isControlPlane()) {
            connection.open();
        }
        if (noApi.isEmpty() && daemons.get("kubelet").state() == ComponentState.RUNNING) {
            readiness = NodeReadiness.read(
                    clients.http(), spec.self().name(), current.manifest().version(), Instant.now());
        }
        registerAgainIfDeleted(spec);
        Optional<String> problem = noApi.or(() -> daemons.firstProblem(Daemons.ALL))
                .or(readiness::problem)
                .or(() -> NodeReadiness.checkDns(spec));
        if (problem.isEmpty()) {
            FileTree.keepOnly(current.directory());
        }
        return problem;
    }

    private void registerAgainIfDeleted(NodeSpec spec) throws IOException {
        registration.observe(readiness, spec.isLeaving(spec.self()));
        if (registration.isOverdue()) {
            LOG.warn("The Node object of this host is missing; restarting the kubelet so that it registers again");
            daemons.get("kubelet").stop();
            registration.recordRestart();
        }
    }

    private Optional<Recovery> dueRecovery(NodeSpec spec, RecoveryState recovery) {
        return spec.isControlPlane() ? recovery.latest().filter(member::needs) : Optional.empty();
    }

    /** Unpacks the desired version. Before an upgrade replaces a working etcd, takes a snapshot. */
    private Bundles.Programs install(NodeSpec spec) throws IOException {
        Digest content = spec.assignment().content().orElseThrow();
        Bundles.Programs current = programs;
        if (current == null || !current.content().equals(content)) {
            current = bundles.unpack(content, spec.self().role());
            ProcessSupervisor old = daemons.get("etcd").supervisor();
            if (old.isRunning() && !old.runningContent().equals(Optional.of(content))) {
                clients.connect(spec);
                EtcdState state = etcd().status().state();
                boolean costsQuorum =
                        UpgradeRules.restartCostsQuorum(spec, reports.snapshot().running(spec, "etcd"));
                etcdUpgrade.prepare(state, costsQuorum, System.nanoTime());
            }
            bundles.activate(current);
            programs = current;
        }
        etcdUpgrade.reset();
        return current;
    }

    private Optional<String> runControlPlane(
            NodeSpec spec, RecoveryState recovery, Bundles.Programs current, Map<String, Object> values)
            throws IOException {
        Optional<Recovery> due = dueRecovery(spec, recovery);
        if (due.isPresent()) {
            connection.close();
            daemons.stop(Daemons.CONTROL_PLANE);
            if (etcdState.hasQuorum()) { // the last report must not stand while a large database is restored
                etcdState = EtcdState.UNKNOWN;
                publish(spec, "Recovering etcd");
            }
            member.recover(spec, due.get(), current, snapshots);
        } else {
            rejoinIfRemoved(spec);
        }
        etcdState = EtcdState.UNKNOWN;
        member.configure(spec, daemons.get("etcd"));
        boolean stored = daemons.get("etcd").run(current, values, "", () -> checkEtcd(spec));
        reportedRecoveries.update(spec);
        Optional<String> superseded = reportedRecoveries.checkSuperseded(spec, recovery, member.epoch());
        boolean served = run("kube-apiserver", stored && superseded.isEmpty(), values, "", "/readyz");
        run("kube-controller-manager", served, values, "", "https://127.0.0.1:10257/healthz");
        run("kube-scheduler", served, values, "", "https://127.0.0.1:10259/healthz");
        // A takeover can bring back a recovery that this node skips. The workers must not restart for that one.
        if (served && member.isCurrent(recovery.epoch())) {
            reports.publishEpoch(recovery.epoch());
        }
        return superseded.or(() -> daemons.firstProblem(List.of("etcd", "kube-apiserver")));
    }

    private void rejoinIfRemoved(NodeSpec spec) throws IOException {
        member.checkRemoval(spec, daemons.get("etcd").state() == ComponentState.FAILED);
        if (member.isRemoved()) {
            connection.close();
            daemons.stop(Daemons.CONTROL_PLANE);
            member.rejoin(spec);
        }
    }

    private Optional<String> checkEtcd(NodeSpec spec) throws IOException {
        Etcd.MemberStatus status = etcd().status();
        etcdState = status.state();
        if (status.memberId().isPresent()) {
            member.recordId(status.memberId().get());
        }
        return member.advance(spec, etcdState, fence);
    }

    private boolean run(String name, boolean allowed, Map<String, Object> values, String configuration, String health)
            throws IOException {
        Daemon.Probe probe = () -> clients.http().probe(health);
        if (allowed) {
            return daemons.get(name).run(Objects.requireNonNull(programs), values, configuration, probe);
        }
        daemons.get(name).hold(probe);
        return false;
    }

    /**
     * The daemons cache service account tokens, which are invalid after the clock has jumped. After a jump back, the
     * containers are restarted too; see {@link ContainerRuntime#prepare}.
     */
    private void restartAfterClockJump() throws IOException {
        BootTime bootTime = BootTime.measure();
        if (bootTime.hasJumped()) {
            LOG.warn("The clock has jumped by {} s; restarting Kubernetes on this node", bootTime.jump());
            if (bootTime.jump() < 0) {
                stopContainers();
            }
            daemons.stop(Daemons.ALL.subList(1, Daemons.ALL.size()));
        }
        bootTime.record();
    }

    /**
     * Running containers may have another version, password or volume than the restored objects specify. They are
     * stopped only once the restored API responds, so that a restore that fails does not take the applications down. A
     * worker can still reach the old API for a moment.
     */
    private void restartAfterRestore(NodeSpec spec, RecoveryState recovery) throws IOException {
        long epoch = recovery.epoch();
        if (!containerEpochs.startedBeforeRestore(recovery)) {
            containerEpochs.add(epoch);
            return;
        }
        boolean restoredApiResponds = spec.isControlPlane()
                ? member.isCurrent(epoch)
                : reports.snapshot().hasServed(spec, epoch);
        if (restoredApiResponds) {
            String activity = "Restarting the containers, because etcd was restored";
            LOG.info(activity);
            publish(spec, activity);
            daemons.get("kube-proxy").stop(); // it may have cached the old API's objects under the same revisions
            stopContainers();
            throw new NotReadyException(activity);
        }
    }

    /** Stops the containers gracefully, and then the daemons. With {@code erase}, only the volumes remain. */
    public void stop(boolean erase) throws IOException {
        reports.withdraw();
        etcdUpgrade.reset();
        connection.close();
        network.releaseVirtualIp();
        stopContainers();
        daemons.stop(Daemons.ALL);
        if (erase) {
            runtime.erase();
            network.remove();
            FileTree.delete(NodePaths.RUN);
            Files.deleteIfExists(paths.root().resolve("admin.conf"));
            Files.deleteIfExists(paths.bin());
            FileTree.delete(paths.node());
        }
    }

    private void stopContainers() throws IOException {
        daemons.get("kubelet").stop();
        runtime.terminate();
        daemons.get("containerd").stop();
        runtime.kill();
    }

    /** Stops supervising, but leaves everything running. */
    public void detach() throws IOException {
        snapshots.close();
        etcdUpgrade.reset();
        connection.close();
        clients.close();
        daemons.detach();
    }

    /** Returns whether a daemon has exited and is being restarted. */
    public boolean isCrashing() {
        return daemons.isCrashing();
    }

    /** Returns a page of a daemon's log; see {@link org.bowline.api.cluster.RoleDriver#logs}. */
    public LogPage logs(String name, int lines, String after) throws IOException {
        if (!Daemons.ALL.contains(name)) {
            throw new RefusedException(
                    Refusal.REQUEST_INVALID, "The component must be one of " + String.join(", ", Daemons.ALL));
        }
        return daemons.get(name).supervisor().logs(lines, after, "");
    }

    public NodePaths paths() {
        return paths;
    }

    public ApiConnection connection() {
        return connection;
    }

    public Etcd etcd() throws NotReadyException {
        return clients.etcd();
    }

    public ClusterKeys keys() throws IOException {
        return credentials.keys().orElseThrow(() -> new NotReadyException("The cluster's keys are not available yet"));
    }

    public EtcdSnapshots snapshots() {
        return snapshots;
    }

    public boolean hasEtcdData() {
        return member.hasCompleteData();
    }

    /** Returns whether this node's etcd has completed the recovery. */
    public boolean hasRecovered(long epoch) {
        return member.isCurrent(epoch);
    }
}
