package org.bowline.cluster.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.file.StateFile;
import org.bowline.cluster.RolesOnlyDriver;
import org.bowline.cluster.state.ClusterSlices;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, updates or stops this host's role to match the replicated log. Confined to the reconcile thread, except for
 * {@link #assignment}, {@link #running}, {@link #state}, {@link #suspend} and {@link #resume}.
 */
public final class RoleReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(RoleReconciler.class);

    /** The interval between checks of a running role, and between retries of a failed one. */
    private static final Duration RUNNING_INTERVAL = Duration.ofSeconds(2);

    /** A shorter interval while the role is starting, because a user is waiting for it. */
    private static final Duration STARTING_INTERVAL = Duration.ofMillis(500);

    /**
     * The polling interval while this host has no role. Polling is needed because adding or removing a driver does not
     * trigger a notification.
     */
    private static final Duration IDLE = Duration.ofSeconds(15);

    /** How long a driver may be unavailable during an update before the role is reported as failed. */
    private static final Duration DRIVER_GRACE_PERIOD = Duration.ofSeconds(30);

    private final ClusterSlices slices;
    private final Presence presence;
    private final Audit audit;
    private final RoleDrivers drivers;
    private final ClusterSecrets secrets;
    private final StateFile roleFile;
    private final StateFile restored; // created by a restore; deleted when this host starts a new role
    private final LongSupplier nanos;
    private final RoleSuspension suspension;
    private final VoterWait voterWait;
    private @Nullable Long driverMissingSince; // monotonic time
    private String lastProblem = ""; // the last logged error; empty if the last round succeeded
    private volatile Optional<Assignment> assignment = Optional.empty();
    private volatile Optional<RoleState> state = Optional.empty();

    /**
     * @param folder this module's data directory, which must exist
     * @param nanos a monotonic clock
     */
    public RoleReconciler(
            ClusterSlices slices,
            Presence presence,
            Audit audit,
            RoleDrivers drivers,
            ClusterSecrets secrets,
            Path folder,
            LongSupplier nanos) {
        this.nanos = nanos;
        this.suspension = new RoleSuspension(nanos);
        this.voterWait = new VoterWait(nanos);
        this.slices = slices;
        this.presence = presence;
        this.audit = audit;
        this.drivers = drivers;
        this.secrets = secrets;
        this.roleFile = new StateFile(folder.resolve("role"));
        this.restored = new StateFile(folder.resolve(ClusterBackupPart.RESTORED));
    }

    /** Returns this host's assignment, or empty if it has none or has not been reconciled yet. */
    public Optional<Assignment> assignment() {
        return assignment;
    }

    /** Returns this host's assignment if its role is running. */
    public Optional<Assignment> running() {
        return assignment.filter(
                now -> state.filter(s -> s.state() == RoleState.State.RUNNING).isPresent());
    }

    /** Returns the state of this host's role, or empty if it has no role. */
    public Optional<RoleState> state() {
        return state;
    }

    /** See {@link org.bowline.api.cluster.Clusters#suspendRole}. {@code wake} must trigger a round. */
    public void suspend(Runnable wake) throws IOException {
        if (Files.exists(roleFile.path())) {
            suspension.request(wake);
        }
    }

    /** Ends a suspension. The role starts in the next round. */
    public void resume() {
        suspension.cancel();
    }

    /** Reconciles once and returns the delay until the next round. */
    public Duration round() {
        if (suspension.apply(() -> RoleSuspension.stop(AssignedRole.read(roleFile), drivers, this::report))) {
            return RUNNING_INTERVAL;
        }
        boolean outdated = slices.isRestoring(); // must be read before taking the snapshot
        Snapshot snapshot = slices.snapshot();
        if (outdated || !snapshot.view().hasState()) {
            return RUNNING_INTERVAL;
        }
        try {
            Duration pause = reconcile(snapshot);
            lastProblem = "";
            return pause;
        } catch (IOException e) {
            logOnce(e);
            return RUNNING_INTERVAL;
        }
    }

    /** Warns only once per cause, because the retries may continue for days until an operator steps in. */
    private void logOnce(IOException cause) {
        if (cause.toString().equals(lastProblem)) {
            LOG.debug("Still cannot reconcile this host's cluster role: {}", lastProblem);
            return;
        }
        lastProblem = cause.toString();
        LOG.warn("Cannot reconcile this host's cluster role; retrying", cause);
    }

    private Duration reconcile(Snapshot snapshot) throws IOException {
        Optional<Node> node = snapshot.cluster().flatMap(cluster -> activeNode(snapshot, cluster));
        Optional<AssignedRole> role = AssignedRole.read(roleFile);
        if (role.isPresent() && role.get().isNewerThan(snapshot)) {
            return RUNNING_INTERVAL;
        }
        if (node.isPresent()) {
            run(snapshot, AssignedRole.of(snapshot, node.get()), role);
            boolean starts =
                    state.filter(now -> now.state() == RoleState.State.STARTING).isPresent();
            return starts ? STARTING_INTERVAL : RUNNING_INTERVAL;
        }
        if (role.isPresent()) {
            end(role.get(), isRemovedByGroup(snapshot, role.get()));
        }
        idle(snapshot);
        return IDLE;
    }

    /**
     * Whether the group deliberately removed this role. A role can also disappear after a takeover by a host that never
     * knew about the cluster. In that case, the role's data is left for the operator to deal with.
     */
    private static boolean isRemovedByGroup(Snapshot snapshot, AssignedRole role) {
        return role.group().equals(snapshot.view().id())
                || snapshot.leaving().containsKey(snapshot.view().self());
    }

    /** Returns this host's node, or empty if the node should not be running at the moment. */
    private static Optional<Node> activeNode(Snapshot snapshot, Cluster cluster) {
        HostId self = snapshot.view().self();
        long link = snapshot.view().member(self).map(Member::link).orElse(0L);
        return cluster.phase() == Cluster.Phase.DELETING
                ? Optional.empty()
                : cluster.node(self)
                        .filter(node -> node.link() == link)
                        .filter(node -> node.stage() != Cluster.Stage.WAITING);
    }

    private void run(Snapshot snapshot, AssignedRole now, Optional<AssignedRole> before) throws IOException {
        Cluster cluster = snapshot.cluster().orElseThrow();
        if (before.filter(role -> !role.cluster().equals(cluster.id())).isPresent()) {
            end(before.get(), true);
        }
        Optional<RoleDriver> found = drivers.find(cluster.provider().driver());
        if (found.isEmpty()) {
            report(now, withoutDriver(cluster.provider().driver()));
            return;
        }
        driverMissingSince = null;
        RoleDriver driver = found.get();
        if (isCutOff(snapshot, cluster)) {
            driver.stop(false);
            report(now, RoleState.starting("Waiting for the other control-plane nodes"));
            return;
        }
        if (driver.joinsInOrder() && !(driver instanceof RolesOnlyDriver) && hasLostData(snapshot, cluster)) {
            String reason = "This host was restored without the data for its cluster role";
            report(now, RoleState.failed(reason, "Remove this host from the cluster, then add it again."));
            return;
        }
        drive(snapshot, driver, now, before);
    }

    private void drive(Snapshot snapshot, RoleDriver driver, AssignedRole now, Optional<AssignedRole> before) {
        Cluster cluster = snapshot.cluster().orElseThrow();
        RoleState next;
        SecretReport keys = null;
        try {
            secrets.discardIfRequested(cluster.id(), driver);
            ClusterSecrets.Lookup found = secrets.get(cluster, host -> holdsSecret(host, cluster));
            keys = SecretReport.of(cluster, found.status(), "Waiting for the cluster role to run");
            String secret = found.secret()
                    .orElseThrow(() -> new IOException("the cluster secret is not available from any other node yet"));
            Assignment desired = assignment(snapshot, cluster, secret);
            if (before.filter(role -> role.cluster().equals(cluster.id())).isEmpty()) {
                begin(now, cluster, desired);
            } else if (!before.get().equalsIgnoringRevision(now)) {
                change(driver, before.get(), now);
            }
            assignment = Optional.of(desired);
            Node node = cluster.node(snapshot.view().self()).orElseThrow();
            next = voterWait.apply(withHealth(driver, driver.reconcile(desired)), node, snapshot.view());
            keys = SecretReport.of(cluster, found.status(), driver.keyRotation().orElse(""));
        } catch (IOException | RuntimeException e) {
            LOG.debug("The cluster role is not running yet", e);
            next = RoleState.failed(String.valueOf(e.getMessage()), "The agent will retry automatically.");
        }
        report(now, next, driver.clusterHealth(), keys);
    }

    private boolean holdsSecret(HostId host, Cluster cluster) {
        return SecretReport.current(presence.reports().get(host), cluster)
                .filter(keys -> keys.secret() == SecretReport.Secret.HELD)
                .isPresent();
    }

    /**
     * Whether this host is meant to bootstrap the cluster but has lost contact with the quorum. After
     * {@link org.bowline.api.group.Group#LEADER_LOST_TIMEOUT}, the other nodes bootstrap a new cluster, and this host's
     * cluster data is erased. That no longer happens once another node has started, however slow this host is.
     */
    private static boolean isCutOff(Snapshot snapshot, Cluster cluster) {
        return snapshot.view().quorumLost().isPresent()
                && cluster.nodes().stream().allMatch(node -> node.first() || node.stage() == Cluster.Stage.WAITING)
                && cluster.node(snapshot.view().self())
                        .filter(node -> node.first() && node.stage() == Cluster.Stage.JOINING)
                        .isPresent();
    }

    /**
     * Whether this node has lost data that the other nodes expect it to have. Such a node must be readmitted, or it
     * could bootstrap a second cluster or vote in the existing one without its history.
     */
    private boolean hasLostData(Snapshot snapshot, Cluster cluster) {
        HostId self = snapshot.view().self();
        return Files.exists(restored.path())
                && cluster.node(self)
                        .filter(node -> node.stage() != Cluster.Stage.JOINING)
                        .isPresent()
                && cluster.nodes().stream()
                        .anyMatch(node -> node.role() == NodeRole.CONTROL_PLANE
                                && !node.host().equals(self));
    }

    /**
     * Returns the state to report while the driver is missing. The role is reported as starting during the grace
     * period, because the driver may be in the middle of an update, and as failed after that.
     */
    private RoleState withoutDriver(String driver) {
        long now = nanos.getAsLong();
        long since = driverMissingSince == null ? now : driverMissingSince;
        driverMissingSince = since;
        String reason = "The " + driver + " driver is not available on this host";
        return now - since < DRIVER_GRACE_PERIOD.toNanos()
                ? RoleState.starting(reason)
                : RoleState.failed(reason, "Install the driver on this host, or choose another host.");
    }

    /** Adds the driver's health problem, if any, to a running state. An unhealthy role still counts as running. */
    private static RoleState withHealth(RoleDriver driver, RoleState reported) {
        return reported.state() != RoleState.State.RUNNING
                ? reported
                : driver.health()
                        .map(problem -> reported.with(problem.detail(), problem.fix()))
                        .orElse(reported);
    }

    private void begin(AssignedRole now, Cluster cluster, Assignment desired) throws IOException {
        String word = desired.self().role().label();
        voterWait.reset();
        restored.delete();
        now.write(roleFile);
        secrets.keepOnly(cluster.id());
        report(now, RoleState.starting("")); // the next steps may be slow
        String detail = word + " of " + cluster.name() + ", running "
                + cluster.provider().title();
        LOG.info("This host is now a {}", detail);
        audit.record(AuditEvent.done(Actor.SYSTEM, "cluster.join", cluster.id(), detail));
    }

    /**
     * Handles a new version, a changed node list, a restart request or a takeover. The assignment is saved before it is
     * passed to the driver, because a restarted agent replays the log and must not return to an older state.
     */
    private void change(RoleDriver driver, AssignedRole before, AssignedRole now) throws IOException {
        if (now.restarts() > before.restarts()) {
            report(now, RoleState.starting("Restarting"));
            driver.stop(false);
        }
        now.write(roleFile);
    }

    private void report(AssignedRole role, RoleState next) {
        report(role, next, Optional.empty(), null);
    }

    private void report(
            AssignedRole role, RoleState next, Optional<ClusterHealth> health, @Nullable SecretReport keys) {
        ClusterHealthReport.publish(presence, role.cluster(), health);
        GroupView view = slices.snapshot().view();
        boolean voter = view.voter() && view.quorumLost().isEmpty();
        RoleReport report =
                new RoleReport(role.cluster(), 0, next, role.version(), role.restarts(), role.upgrading(), voter, keys);
        presence.publish(RoleReport.KEY, report.bytes());
        boolean changed = !state.map(RoleState::state).equals(Optional.of(next.state()));
        state = Optional.of(next);
        if (changed && next.state() == RoleState.State.FAILED) {
            LOG.warn("This host's cluster role has failed: {}. {}", next.reason(), next.fix());
        } else if (changed) {
            LOG.info("This host's cluster role is {}", next.state().name().toLowerCase(Locale.ROOT));
        }
    }

    /** @param erase whether to delete the role's data as well */
    private void end(AssignedRole role, boolean erase) throws IOException {
        try {
            Optional<RoleDriver> driver = drivers.find(role.driver());
            if (driver.isEmpty()) {
                throw new IOException("The driver " + role.driver() + " is unavailable");
            }
            driver.get().stop(erase);
            assignment = Optional.empty();
            if (erase) {
                secrets.forget(role.cluster());
            }
        } catch (IOException e) {
            String reason = "Cannot stop the cluster workload: " + e.getMessage();
            report(role, RoleState.failed(reason, "The agent will retry automatically. See its log for details."));
            throw e;
        }
        roleFile.delete();
        LOG.info("Stopped the workload of cluster {} on this host", role.cluster());
        String detail = erase ? "The host is Ready again" : "The host is Ready again; its cluster data was kept";
        audit.record(AuditEvent.done(Actor.SYSTEM, "cluster.leave", role.cluster(), detail));
    }

    private void idle(Snapshot snapshot) {
        state = Optional.empty();
        long left = Optional.ofNullable(snapshot.leaving().get(snapshot.view().self()))
                .map(entry -> entry.revision())
                .orElse(0L);
        presence.publish(RoleReport.KEY, RoleReport.idle(left).bytes());
    }

    private static Assignment assignment(Snapshot snapshot, Cluster cluster, String secret) {
        HostId self = snapshot.view().self();
        List<Assignment.Peer> nodes = cluster.nodes().stream()
                .filter(node -> node.stage() != Cluster.Stage.WAITING)
                .map(snapshot::peer)
                .toList();
        return new Assignment(
                cluster.id(),
                cluster.name(),
                Optional.ofNullable(cluster.providerOf(self).content()),
                cluster.providerOf(self).images(),
                secret,
                cluster.node(self).filter(Node::first).isPresent(),
                nodes.stream()
                        .filter(peer -> peer.host().equals(self))
                        .findFirst()
                        .orElseThrow(),
                nodes,
                cluster.nodes().stream().map(snapshot::peer).toList(),
                cluster.parameters());
    }
}
