package org.bowline.cluster.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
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
 * Brings what runs on this host to what the log says: a role, or none. Only the thread of the rounds uses it, but for
 * {@link #assignment}, {@link #running} and {@link #state}.
 */
public final class RoleReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(RoleReconciler.class);

    /** Between two looks at what runs, and two tries of what does not. */
    private static final Duration WHILE_RUNNING = Duration.ofSeconds(2);

    /** Somebody waits for what starts. */
    private static final Duration WHILE_STARTING = Duration.ofMillis(500);

    /** Drivers come and go, and nobody tells. */
    private static final Duration IDLE = Duration.ofSeconds(15);

    /** A driver that is being updated is back within this time. */
    private static final Duration REPLACING = Duration.ofSeconds(30);

    private final ClusterSlices slices;
    private final Presence presence;
    private final Audit audit;
    private final RoleDrivers drivers;
    private final ClusterSecrets secrets;
    private final StateFile roleFile;
    private final StateFile restored; // is there from a restore until this host begins a role
    private final LongSupplier nanos;
    private @Nullable Long driverMissingSince; // by nanos
    private String lastProblem = ""; // as it was logged; empty if the last round went well
    private volatile Optional<Assignment> assignment = Optional.empty();
    private volatile Optional<RoleState> state = Optional.empty();

    /**
     * @param folder of this module, which is there
     * @param nanos a clock that only goes forward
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
        this.slices = slices;
        this.presence = presence;
        this.audit = audit;
        this.drivers = drivers;
        this.secrets = secrets;
        this.roleFile = new StateFile(folder.resolve("role"));
        this.restored = new StateFile(folder.resolve(ClusterBackupPart.RESTORED));
    }

    /** What this host is to run; empty if that is nothing, or was not looked at yet. */
    public Optional<Assignment> assignment() {
        return assignment;
    }

    /** The same, if it runs. */
    public Optional<Assignment> running() {
        return assignment.filter(
                now -> state.filter(s -> s.state() == RoleState.State.RUNNING).isPresent());
    }

    /** How this host's role is; empty if it has none. */
    public Optional<RoleState> state() {
        return state;
    }

    /** One round; answers the time until the next is due. */
    public Duration round() {
        boolean outdated = slices.isRestoring(); // asked first: the snapshot is no older
        Snapshot snapshot = slices.snapshot();
        if (outdated || !snapshot.view().known()) {
            return WHILE_RUNNING;
        }
        try {
            Duration pause = reconcile(snapshot);
            lastProblem = "";
            return pause;
        } catch (IOException e) {
            logOnce(e);
            return WHILE_RUNNING;
        }
    }

    /** Once for each cause: it may need an operator, and be tried for days. */
    private void logOnce(IOException cause) {
        if (cause.toString().equals(lastProblem)) {
            LOG.debug("What this host runs still cannot be changed: {}", lastProblem);
            return;
        }
        lastProblem = cause.toString();
        LOG.warn("What this host runs cannot be changed now; tried again until it can", cause);
    }

    private Duration reconcile(Snapshot snapshot) throws IOException {
        Optional<Node> node = snapshot.cluster().flatMap(cluster -> activeNode(snapshot, cluster));
        Optional<AssignedRole> role = AssignedRole.read(roleFile);
        if (role.isPresent() && role.get().isNewerThan(snapshot)) {
            return WHILE_RUNNING;
        }
        if (node.isPresent()) {
            run(snapshot, AssignedRole.of(snapshot, node.get()), role);
            boolean starts =
                    state.filter(now -> now.state() == RoleState.State.STARTING).isPresent();
            return starts ? WHILE_STARTING : WHILE_RUNNING;
        }
        if (role.isPresent()) {
            end(role.get(), isAgreed(snapshot, role.get()));
        }
        idle(snapshot);
        return IDLE;
    }

    /**
     * Whether the group knows that this role is over. One that was taken over by a host that had never heard of the
     * cluster does not: then data stays, for the operator.
     */
    private static boolean isAgreed(Snapshot snapshot, AssignedRole role) {
        return role.group().equals(snapshot.view().id())
                || snapshot.leaving().containsKey(snapshot.view().self());
    }

    /** This host's node, if it is to run by now. */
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
        Optional<RoleDriver> there = drivers.find(cluster.provider().driver());
        if (there.isEmpty()) {
            report(now, withoutDriver(cluster.provider().driver()));
            return;
        }
        driverMissingSince = null;
        RoleDriver driver = there.get();
        if (isCutOff(snapshot, cluster)) {
            driver.stop(false);
            report(now, RoleState.starting("It waits for the other control-plane nodes"));
            return;
        }
        if (driver.joinsInOrder() && !(driver instanceof RolesOnlyDriver) && hasLostData(snapshot, cluster)) {
            String why = "This host was restored without the data of its role";
            report(now, RoleState.failed(why, "Remove it from the cluster, and add it again."));
            return;
        }
        RoleState next;
        try {
            Assignment wanted = assignment(snapshot, cluster, secrets.get(cluster));
            if (before.filter(role -> role.cluster().equals(cluster.id())).isEmpty()) {
                begin(now, cluster, wanted);
            } else if (!before.get().isLike(now)) {
                change(driver, before.get(), now);
            }
            assignment = Optional.of(wanted);
            next = withHealth(driver, driver.reconcile(wanted));
        } catch (IOException | RuntimeException e) {
            LOG.debug("The role does not run yet", e);
            next = RoleState.failed(String.valueOf(e.getMessage()), "It is tried again.");
        }
        report(now, next);
    }

    /**
     * Whether this host is to begin the cluster but may be too late: without it the others begin anew after
     * {@link org.bowline.api.group.Group#LOST}, and all that it holds then is erased.
     */
    private static boolean isCutOff(Snapshot snapshot, Cluster cluster) {
        return snapshot.view().majorityLost().isPresent()
                && cluster.node(snapshot.view().self())
                        .filter(node -> node.first() && node.stage() == Cluster.Stage.JOINING)
                        .isPresent();
    }

    /**
     * Whether other nodes know this one with data that it has lost. They have to admit it anew: else it could begin a
     * second cluster, or vote in theirs as if it remembered.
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

    /** A driver is away for a moment while it is updated; else this host never had it. */
    private RoleState withoutDriver(String driver) {
        long now = nanos.getAsLong();
        long since = driverMissingSince == null ? now : driverMissingSince;
        driverMissingSince = since;
        String why = "No driver " + driver + " is here";
        return now - since < REPLACING.toNanos()
                ? RoleState.starting(why)
                : RoleState.failed(why, "Install it on this host, or choose another host.");
    }

    /** What runs though something is wrong with it runs all the same. */
    private static RoleState withHealth(RoleDriver driver, RoleState said) {
        return said.state() != RoleState.State.RUNNING
                ? said
                : driver.health()
                        .map(wrong -> said.with(wrong.reason(), wrong.fix()))
                        .orElse(said);
    }

    private void begin(AssignedRole now, Cluster cluster, Assignment wanted) throws IOException {
        String word = wanted.self().role().word();
        restored.delete();
        now.write(roleFile);
        secrets.keepOnly(cluster.id());
        report(now, RoleState.starting("")); // what comes now may take a while
        String detail = word + " of " + cluster.name() + ", running "
                + cluster.provider().title();
        LOG.info("This host is {}", detail);
        audit.record(AuditEvent.done(Actor.SYSTEM, "cluster.join", cluster.id(), detail));
    }

    /**
     * The role has another version or other nodes, is to restart, or its group was taken over. This is on the disk
     * before the driver hears of it: an agent that starts reads the log from its beginning, and must not go back to an
     * older state.
     */
    private void change(RoleDriver driver, AssignedRole before, AssignedRole now) throws IOException {
        if (now.restarts() > before.restarts()) {
            report(now, RoleState.starting("It restarts"));
            driver.stop(false);
        }
        now.write(roleFile);
    }

    private void report(AssignedRole role, RoleState next) {
        presence.say(RoleReport.KEY, new RoleReport(role.cluster(), 0, next, role.version(), role.restarts()).bytes());
        boolean news = !state.map(RoleState::state).equals(Optional.of(next.state()));
        state = Optional.of(next);
        if (news && next.state() == RoleState.State.FAILED) {
            LOG.warn("The role of this host does not run: {}. {}", next.reason(), next.fix());
        } else if (news) {
            LOG.info("The role of this host is {}", next.state().name().toLowerCase());
        }
    }

    /** @param erase whether its data goes too */
    private void end(AssignedRole role, boolean erase) throws IOException {
        try {
            Optional<RoleDriver> driver = drivers.find(role.driver());
            if (driver.isEmpty()) {
                throw new IOException("The driver " + role.driver() + " is away");
            }
            driver.get().stop(erase);
            assignment = Optional.empty();
            if (erase) {
                secrets.forget(role.cluster());
            }
        } catch (IOException e) {
            String why = "What it ran for a cluster cannot be ended: " + e.getMessage();
            report(role, RoleState.failed(why, "It is tried again; see the agent's log."));
            throw e;
        }
        roleFile.delete();
        LOG.info("What this host ran for cluster {} has ended", role.cluster());
        String detail = erase ? "It is Ready again" : "It is Ready again; the data of its role stays";
        audit.record(AuditEvent.done(Actor.SYSTEM, "cluster.leave", role.cluster(), detail));
    }

    private void idle(Snapshot snapshot) {
        state = Optional.empty();
        long left = Optional.ofNullable(snapshot.leaving().get(snapshot.view().self()))
                .map(entry -> entry.revision())
                .orElse(0L);
        presence.say(RoleReport.KEY, RoleReport.idle(left).bytes());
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
                cluster.nodes().stream().map(snapshot::peer).toList());
    }
}
