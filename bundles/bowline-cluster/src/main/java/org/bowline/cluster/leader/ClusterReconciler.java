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
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Phase;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.host.RoleReconciler;
import org.bowline.cluster.state.ClusterSlices;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the cluster towards what is wanted, as long as this is the host that does so. Each step is one entry that holds
 * only if nobody was faster, so whoever leads next goes on where this one stopped. Only the thread of the rounds uses
 * it.
 */
public final class ClusterReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterReconciler.class);

    /** What the hosts say is waited for by wake-ups; this is for what nobody tells. */
    private static final Duration SOON = Duration.ofSeconds(1);

    private static final Duration AGAIN = Duration.ofSeconds(10);

    private final Group group;
    private final ClusterSlices slices;
    private final Presence presence;
    private final RoleDrivers drivers;
    private final ActingHostFailover failover;
    private final RoleReconciler hostRole;
    private final Duration joinTimeout;
    private final LongSupplier nanos;

    /** Since when this host sees a node on its way, or when one that failed is tried again. */
    private final Map<HostId, Long> since = new HashMap<>();

    private final Map<HostId, Long> notBefore = new HashMap<>();

    /**
     * @param hostRole this host's part
     * @param joinTimeout for which a node may take to come up
     * @param nanos a clock that only goes forward
     */
    public ClusterReconciler(
            Group group,
            ClusterSlices slices,
            Presence presence,
            RoleDrivers drivers,
            ActingHostFailover failover,
            RoleReconciler hostRole,
            Duration joinTimeout,
            LongSupplier nanos) {
        this.group = group;
        this.slices = slices;
        this.presence = presence;
        this.drivers = drivers;
        this.failover = failover;
        this.hostRole = hostRole;
        this.joinTimeout = joinTimeout;
        this.nanos = nanos;
    }

    /** One round; answers the time until the next is due. */
    public Duration round() {
        Snapshot snapshot = slices.snapshot();
        if (!snapshot.view().known() || !snapshot.decides()) {
            since.clear();
            failover.forget();
            return ReconcileLoop.IDLE;
        }
        ClusterHosts hosts = new ClusterHosts(snapshot.view().self(), presence.heard());
        try {
            if (failover.step(snapshot, hosts)) {
                return Duration.ZERO;
            }
            boolean open = settle(snapshot, hosts);
            return snapshot.cluster().isPresent() ? move(snapshot, hosts) : open ? SOON : ReconcileLoop.IDLE;
        } catch (RefusedException e) {
            LOG.debug("Another host was faster, or too few answer: {}", e.getMessage());
            return e.refusal() == Refusal.STALE_REVISION ? Duration.ZERO : SOON;
        } catch (IOException e) {
            LOG.warn("The cluster cannot be moved on now; trying again", e);
            return SOON;
        }
    }

    /** Deletes the removals of roles that have ended; whether there are others. */
    private boolean settle(Snapshot snapshot, ClusterHosts hosts) throws IOException {
        List<Change> over = new ArrayList<>();
        snapshot.leaving().forEach((host, entry) -> {
            boolean done = hosts.reachable(host)
                    && hosts.report(host)
                            .filter(r -> r.left() == entry.revision())
                            .isPresent();
            if (done || snapshot.view().member(host).isEmpty()) {
                over.add(slices.removed(host));
            }
        });
        boolean isOurs =
                snapshot.view().leader().equals(Optional.of(snapshot.view().self()));
        if (!over.isEmpty() && isOurs) {
            group.commit(new Commit(over, List.of(), Actor.SYSTEM));
        }
        return over.size() < snapshot.leaving().size();
    }

    private Duration move(Snapshot snapshot, ClusterHosts hosts) throws IOException {
        Cluster cluster = snapshot.cluster().orElseThrow();
        ClusterTransitions transitions = new ClusterTransitions(cluster, snapshot.view(), hosts);
        if (!transitions.acting().equals(Optional.of(snapshot.view().self()))) {
            since.clear();
            return failover.waits() ? SOON : AGAIN;
        }
        Set<HostId> before = group.wantedVoters();
        Set<HostId> voters = transitions.voters(before);
        if (!voters.isEmpty() && !before.equals(voters)) {
            group.wantVoters(voters);
        }
        if (cluster.phase() == Phase.DELETING) {
            return delete(snapshot, cluster);
        }
        Optional<RoleDriver> driver = drivers.find(cluster.provider().driver());
        boolean atOnce = driver.filter(found -> !found.joinsInOrder()).isPresent();
        Cluster next = transitions.caughtUp(atOnce);
        if (!next.equals(cluster)) {
            commit(snapshot, slices.put(next));
            return Duration.ZERO;
        }
        boolean moved = driver.filter(RoleDriver::joinsInOrder).isPresent() && giveUp(snapshot, transitions, hosts)
                || leave(snapshot, transitions.leaving(atOnce), hosts)
                || join(snapshot, transitions);
        boolean atRest = cluster.nodes().stream().allMatch(node -> node.stage() == Stage.JOINED);
        return moved ? Duration.ZERO : atRest ? AGAIN : SOON;
    }

    /** Once this host alone decides, nothing of the cluster is left in the log. */
    private Duration delete(Snapshot snapshot, Cluster cluster) throws IOException {
        if (!snapshot.view().voters().equals(Set.of(cluster.by()))) {
            return SOON;
        }
        commit(snapshot, slices.delete());
        LOG.info("Cluster {} is deleted; this host leads the group", cluster.name());
        return Duration.ZERO;
    }

    /**
     * Takes back the turn of a node that does not come up, so that others may go on. One that says that it still
     * starts, keeps it: it would begin anew.
     */
    private boolean giveUp(Snapshot snapshot, ClusterTransitions transitions, ClusterHosts hosts) throws IOException {
        String cluster = snapshot.cluster().orElseThrow().id();
        List<Node> coming = transitions
                .stage(Stage.JOINING)
                .filter(node -> !node.first())
                .filter(node -> !hosts.starts(node.host(), cluster))
                .toList();
        since.keySet().retainAll(coming.stream().map(Node::host).toList());
        for (Node node : coming) {
            long began = since.computeIfAbsent(node.host(), host -> nanos.getAsLong());
            boolean late = nanos.getAsLong() - began >= joinTimeout.toNanos();
            if (late && attempt(snapshot, node, () -> takeBack(snapshot, node))) {
                return true;
            }
        }
        return false;
    }

    private void takeBack(Snapshot snapshot, Node node) throws IOException {
        expel(snapshot, node, hostRole.running());
        notBefore.put(node.host(), nanos.getAsLong() + AGAIN.toNanos());
        String why = "It did not come up within " + joinTimeout.toSeconds() + " s";
        replace(snapshot, node, node.to(Stage.WAITING, why));
        LOG.warn("{} did not come up; its turn comes again", snapshot.view().name(node.host()));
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

    private void admit(Snapshot snapshot, Node node, Assignment here) throws IOException {
        driver(snapshot).admit(here, snapshot.peer(node));
        replace(snapshot, node, node.to(Stage.JOINING, ""));
    }

    private boolean leave(Snapshot snapshot, List<Node> leaving, ClusterHosts hosts) throws IOException {
        for (Node node : leaving) {
            if (attempt(snapshot, node, () -> finishLeaving(snapshot, node, hosts))) {
                return true;
            }
        }
        return false;
    }

    private void finishLeaving(Snapshot snapshot, Node node, ClusterHosts hosts) throws IOException {
        expel(snapshot, node, hostRole.assignment()); // whether it has to run, the driver knows
        Cluster cluster = snapshot.cluster().orElseThrow();
        List<Change> changes = new ArrayList<>();
        changes.add(slices.put(cluster.with(
                cluster.phase(),
                cluster.nodes().stream().filter(other -> !other.equals(node)).toList())));
        if (hosts.reachable(node.host())) {
            changes.add(slices.put(new PendingRoleRemoval(node.host(), cluster.id(), cluster.name())));
        }
        commit(snapshot, changes.toArray(Change[]::new));
        LOG.info("{} has left cluster {}", snapshot.view().name(node.host()), cluster.name());
    }

    /** Has what runs here expel that node. */
    private void expel(Snapshot snapshot, Node node, Optional<Assignment> here) throws IOException {
        if (here.isEmpty()) {
            String self = snapshot.view().name(snapshot.view().self());
            throw new IOException("what " + self + " runs itself is not up, and has to be");
        }
        driver(snapshot).expel(here.get(), snapshot.peer(node));
    }

    /** What is done about one node, with the entry that says so. */
    private interface Step {
        void take() throws IOException;
    }

    /**
     * Takes that step if it is due. Answers whether there is a new entry, so that the snapshot is old; if not, it is
     * the turn of others.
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
            return later(snapshot, node, e);
        }
    }

    private RoleDriver driver(Snapshot snapshot) throws RefusedException {
        return drivers.get(snapshot.cluster().orElseThrow().provider().driver());
    }

    private boolean isDue(HostId host) {
        Long begins = notBefore.get(host);
        return begins == null || nanos.getAsLong() - begins >= 0;
    }

    /** Lets others go first. Answers whether why it did not work is news, and was noted. */
    private boolean later(Snapshot snapshot, Node node, IOException cause) throws IOException {
        notBefore.put(node.host(), nanos.getAsLong() + AGAIN.toNanos());
        String why = String.valueOf(cause.getMessage());
        LOG.warn("{} is tried again: {}", snapshot.view().name(node.host()), why);
        if (node.why().equals(why)) {
            return false;
        }
        replace(snapshot, node, node.to(node.stage(), why));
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
