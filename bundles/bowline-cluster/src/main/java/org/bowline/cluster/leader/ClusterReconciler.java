package org.bowline.cluster.leader;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Phase;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.cluster.Handover;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.cluster.host.ClusterWriter;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.host.RoleReconciler;
import org.bowline.cluster.state.ClusterSlices;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the cluster towards its desired state while this host is the acting host. Each step is one log entry that is
 * committed only if the cluster has not changed in the meantime, so the next acting host can resume where this one
 * stopped. Confined to the reconcile thread.
 */
public final class ClusterReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterReconciler.class);

    /**
     * The polling interval for changes that do not trigger a notification. Presence updates wake the loop immediately.
     */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /** A shorter delay for a leaving node, because a driver fails the expulsion for as long as the node is draining. */
    private static final Duration EXPEL_RETRY_DELAY = Duration.ofSeconds(2);

    private final Group group;
    private final ClusterSlices slices;
    private final Presence presence;
    private final RoleDrivers drivers;
    private final ActingHostFailover failover;
    private final SecretRotator rotator;
    private final Handovers handovers;
    private final RoleReconciler hostRole;
    private final Duration joinTimeout;
    private final LongSupplier nanos;

    /** The monotonic time at which this host first saw each node joining. */
    private final Map<HostId, Long> since = new HashMap<>();

    private final Map<HostId, Long> notBefore = new HashMap<>();

    /**
     * @param hostRole the reconciler of this host's own role
     * @param joinTimeout how long a node may take to start
     * @param nanos a monotonic clock
     */
    public ClusterReconciler(
            ClusterWriter writer,
            Presence presence,
            RoleDrivers drivers,
            ActingHostFailover failover,
            RoleReconciler hostRole,
            Audit audit,
            Duration joinTimeout,
            LongSupplier nanos) {
        this.group = writer.group();
        this.slices = writer.slices();
        this.rotator = new SecretRotator(writer, drivers, hostRole, audit, joinTimeout, nanos);
        this.handovers = new Handovers(drivers, nanos);
        this.presence = presence;
        this.drivers = drivers;
        this.failover = failover;
        this.hostRole = hostRole;
        this.joinTimeout = joinTimeout;
        this.nanos = nanos;
    }

    /** Reconciles once and returns the delay until the next round. */
    public Duration round() {
        Snapshot snapshot = slices.snapshot();
        if (!snapshot.view().hasState() || !snapshot.canCommit()) {
            since.clear();
            failover.forget();
            return ReconcileLoop.IDLE;
        }
        RoleReports hosts = RoleReports.of(snapshot.view(), presence);
        try {
            if (failover.step(snapshot, hosts)) {
                return Duration.ZERO;
            }
            boolean open = pruneRemovals(snapshot, hosts);
            return snapshot.cluster().isPresent()
                    ? advance(snapshot, hosts)
                    : open ? POLL_INTERVAL : ReconcileLoop.IDLE;
        } catch (RefusedException e) {
            LOG.debug("The cluster update was refused because of a conflict or a missing quorum: {}", e.getMessage());
            return e.refusal() == Refusal.STALE_REVISION ? Duration.ZERO : POLL_INTERVAL;
        } catch (IOException e) {
            LOG.warn("Cannot reconcile the cluster; retrying", e);
            return POLL_INTERVAL;
        }
    }

    /** Deletes the records of completed role removals. Returns whether any removals are still pending. */
    private boolean pruneRemovals(Snapshot snapshot, RoleReports hosts) throws IOException {
        List<Change> completed = new ArrayList<>();
        snapshot.leaving().forEach((host, entry) -> {
            boolean done = hosts.reachable(host)
                    && hosts.report(host)
                            .filter(r -> r.left() == entry.revision())
                            .isPresent();
            if (done || snapshot.view().member(host).isEmpty()) {
                completed.add(slices.removed(host));
            }
        });
        boolean isRaftLeader =
                snapshot.view().leader().equals(Optional.of(snapshot.view().self()));
        if (!completed.isEmpty() && isRaftLeader) {
            group.commit(new Commit(completed, List.of(), Actor.SYSTEM));
        }
        return completed.size() < snapshot.leaving().size();
    }

    private Duration advance(Snapshot snapshot, RoleReports hosts) throws IOException {
        Cluster cluster = snapshot.cluster().orElseThrow();
        ClusterTransitions transitions = new ClusterTransitions(cluster, snapshot.view(), hosts);
        if (!transitions.acting().equals(Optional.of(snapshot.view().self()))) {
            since.clear();
            return failover.waits() ? POLL_INTERVAL : RETRY_DELAY;
        }
        Set<HostId> before = group.desiredVoters();
        Set<HostId> voters = transitions.voters(before);
        if (!voters.isEmpty() && !before.equals(voters)) {
            group.setDesiredVoters(voters);
        }
        if (cluster.phase() == Phase.DELETING) {
            return delete(snapshot, cluster);
        }
        Optional<RoleDriver> driver = drivers.find(cluster.provider().driver());
        boolean atOnce = driver.filter(found -> !found.joinsInOrder()).isPresent();
        Cluster next = snapshot.withAddresses(transitions.caughtUp(atOnce));
        if (!next.equals(cluster)) {
            commit(snapshot, slices.put(next));
            return Duration.ZERO;
        }
        boolean moved = rotator.step(snapshot, hosts)
                || (driver.filter(RoleDriver::joinsInOrder).isPresent()
                        && requeueTimedOutNode(snapshot, transitions, hosts))
                || leave(snapshot, transitions.leaving(atOnce), hosts)
                || join(snapshot, transitions)
                || handOver(snapshot, cluster);
        boolean stable = cluster.nodes().stream().allMatch(node -> node.stage() == Stage.JOINED)
                && cluster.handovers().isEmpty()
                && !cluster.rotation().unfinished();
        return moved ? Duration.ZERO : stable ? RETRY_DELAY : POLL_INTERVAL;
    }

    private boolean handOver(Snapshot snapshot, Cluster cluster) throws IOException {
        List<Handover> remaining = handovers.advance(snapshot);
        if (remaining.equals(cluster.handovers())) {
            return false;
        }
        commit(snapshot, slices.put(cluster.withHandovers(remaining)));
        return true;
    }

    /** Removes the cluster from the replicated state once this host is the only voter. */
    private Duration delete(Snapshot snapshot, Cluster cluster) throws IOException {
        if (!snapshot.view().voters().equals(Set.of(cluster.by()))) {
            return POLL_INTERVAL;
        }
        commit(snapshot, slices.delete());
        LOG.info("Deleted cluster {}; this host is now the only leader", cluster.name());
        return Duration.ZERO;
    }

    /**
     * Puts a node back in the queue if it has not started in time, so that other nodes can join. A node that is still
     * reporting itself as starting keeps its turn, so that it does not have to start over.
     */
    private boolean requeueTimedOutNode(Snapshot snapshot, ClusterTransitions transitions, RoleReports hosts)
            throws IOException {
        String cluster = snapshot.cluster().orElseThrow().id();
        List<Node> stalled = transitions
                .stage(Stage.JOINING)
                .filter(node -> !node.first())
                .filter(node -> !hosts.starts(node.host(), cluster))
                .toList();
        since.keySet().retainAll(stalled.stream().map(Node::host).toList());
        for (Node node : stalled) {
            long began = since.computeIfAbsent(node.host(), host -> nanos.getAsLong());
            boolean late = nanos.getAsLong() - began >= joinTimeout.toNanos();
            if (late && attempt(snapshot, node, () -> requeue(snapshot, node))) {
                return true;
            }
        }
        return false;
    }

    private void requeue(Snapshot snapshot, Node node) throws IOException {
        expel(snapshot, node, hostRole.running());
        notBefore.put(node.host(), nanos.getAsLong() + RETRY_DELAY.toNanos());
        String reason = "The node did not start within " + joinTimeout.toSeconds() + " s";
        replace(snapshot, node, node.withStage(Stage.WAITING, reason));
        LOG.warn("Node {} did not start in time; it will be retried later", snapshot.name(node.host()));
    }

    private boolean join(Snapshot snapshot, ClusterTransitions transitions) throws IOException {
        Optional<Assignment> running = hostRole.running();
        for (Node node : running.isPresent() ? transitions.joining() : List.<Node>of()) {
            if (attempt(snapshot, node, () -> admit(snapshot, node, running.get()))) {
                return true;
            }
        }
        return false;
    }

    private void admit(Snapshot snapshot, Node node, Assignment local) throws IOException {
        driver(snapshot).admit(local, snapshot.peer(node));
        replace(snapshot, node, node.withStage(Stage.JOINING, ""));
    }

    private boolean leave(Snapshot snapshot, List<Node> leaving, RoleReports hosts) throws IOException {
        for (Node node : leaving) {
            Step step = node.evacuating() ? () -> evacuate(snapshot, node) : () -> finishLeaving(snapshot, node, hosts);
            if (attempt(snapshot, node, step)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The end of the evacuation is committed before the node is expelled, because a cancellation is safe until then.
     */
    private void evacuate(Snapshot snapshot, Node node) throws IOException {
        if (drivers.mayHaveStorage(snapshot.cluster().orElseThrow())) {
            moveData(snapshot, node);
        }
        replace(snapshot, node, node.leaving(false));
    }

    private void moveData(Snapshot snapshot, Node node) throws IOException {
        ClusterStorage storage = drivers.storage(snapshot.cluster().orElseThrow())
                .orElseThrow(() -> new IOException(RoleDrivers.NO_STORAGE + " on "
                        + snapshot.view().name(snapshot.view().self())));
        try {
            driver(snapshot).checkExpel(require(snapshot, hostRole.assignment()), snapshot.peer(node));
            // The driver decides whether to wait for the successor, which may be unable to join beside a broken node.
            Optional<Node> successor = snapshot.cluster()
                    .orElseThrow()
                    .successorOf(node.host())
                    .filter(next -> next.stage() == Stage.JOINED);
            storage.evacuate(node.host(), successor.map(Node::host));
        } catch (RefusedException e) {
            throw new IOException(e.getMessage(), e); // unlike a refused commit, this is shown on the node
        }
    }

    private static Assignment require(Snapshot snapshot, Optional<Assignment> local) throws IOException {
        String self = snapshot.view().name(snapshot.view().self());
        return local.orElseThrow(() -> new IOException("the cluster role on " + self + " must be running first"));
    }

    private void finishLeaving(Snapshot snapshot, Node node, RoleReports hosts) throws IOException {
        expel(snapshot, node, hostRole.assignment()); // the driver decides whether the local role must be running
        Cluster cluster = snapshot.cluster().orElseThrow();
        List<Change> changes = new ArrayList<>();
        changes.add(slices.put(cluster.with(
                cluster.phase(),
                cluster.nodes().stream().filter(other -> !other.equals(node)).toList())));
        if (hosts.reachable(node.host())) {
            changes.add(slices.put(new PendingRoleRemoval(node.host(), cluster.id(), cluster.name())));
        }
        commit(snapshot, changes.toArray(Change[]::new));
        LOG.info("{} has left cluster {}", snapshot.name(node.host()), cluster.name());
    }

    /** Removes the node from the workload, using this host's driver. */
    private void expel(Snapshot snapshot, Node node, Optional<Assignment> local) throws IOException {
        try {
            driver(snapshot).expel(require(snapshot, local), snapshot.leavingPeer(node));
        } catch (RefusedException e) {
            throw new IOException(e.getMessage(), e); // unlike a refused commit, this is shown on the node
        }
    }

    /** An action on one node, including the commit that records it. */
    private interface Step {
        void take() throws IOException;
    }

    /**
     * Runs the step if it is due. Returns true if an entry was committed, which makes the snapshot stale, or false if
     * the caller can continue with the next node.
     */
    private boolean attempt(Snapshot snapshot, Node node, Step step) throws IOException {
        if (!isDue(node.host())) {
            return false;
        }
        try {
            step.take();
            return true;
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            return scheduleRetry(snapshot, node, e);
        }
    }

    private RoleDriver driver(Snapshot snapshot) throws RefusedException {
        return drivers.get(snapshot.cluster().orElseThrow().provider().driver());
    }

    private boolean isDue(HostId host) {
        Long begins = notBefore.get(host);
        return begins == null || nanos.getAsLong() - begins >= 0;
    }

    /** Schedules a retry so that other nodes can proceed. Returns whether a new failure reason was committed. */
    private boolean scheduleRetry(Snapshot snapshot, Node node, IOException cause) throws IOException {
        boolean leaving = node.stage() == Stage.LEAVING;
        notBefore.put(node.host(), nanos.getAsLong() + (leaving ? EXPEL_RETRY_DELAY : RETRY_DELAY).toNanos());
        String reason = String.valueOf(cause.getMessage());
        if (node.why().equals(reason)) {
            return false;
        }
        if (leaving) {
            LOG.info("Node {} cannot leave yet: {}", snapshot.name(node.host()), reason);
        } else {
            LOG.warn("Cannot add node {}; will retry: {}", snapshot.name(node.host()), reason);
        }
        replace(snapshot, node, node.withStage(node.stage(), reason));
        return true;
    }

    private void replace(Snapshot snapshot, Node old, Node next) throws IOException {
        Cluster cluster = snapshot.cluster().orElseThrow();
        List<Node> nodes = cluster.nodes().stream()
                .map(node -> node.equals(old) ? next : node)
                .toList();
        commit(snapshot, slices.put(cluster.with(cluster.phase(), nodes)));
    }

    private void commit(Snapshot snapshot, Change... changes) throws IOException {
        group.commit(new Commit(List.of(changes), List.of(snapshot.unchanged()), Actor.SYSTEM));
    }
}
