package org.bowline.cluster.leader;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Phase;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.cluster.host.ClusterWriter;
import org.bowline.cluster.state.ClusterIds;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the host that is bootstrapping or deleting the cluster if that host is lost. The Raft leader takes its place
 * after {@link Group#LEADER_LOST_TIMEOUT}. Confined to the reconcile thread.
 */
public final class ActingHostFailover {
    private static final Logger LOG = LoggerFactory.getLogger(ActingHostFailover.class);

    private final ClusterWriter writer;
    private final LongSupplier nanos;
    private Optional<HostId> missingHost = Optional.empty();
    private long since; // monotonic time at which the host was first seen to be missing

    /** @param nanos a monotonic clock */
    public ActingHostFailover(ClusterWriter writer, LongSupplier nanos) {
        this.writer = writer;
        this.nanos = nanos;
    }

    /** Whether the cluster is blocked by an unreachable host. */
    boolean waits() {
        return missingHost.isPresent();
    }

    /** Resets the timer. Called when this host can no longer determine which hosts are unreachable. */
    void forget() {
        missingHost = Optional.empty();
    }

    /** Replaces the acting host if it has been unreachable for long enough. Returns whether it was replaced. */
    boolean step(Snapshot snapshot, RoleReports hosts) throws IOException {
        Optional<HostId> lostHost = snapshot.cluster()
                .flatMap(ActingHostFailover::awaited)
                .filter(host -> !isAvailable(snapshot, hosts, host));
        if (!lostHost.equals(missingHost)) {
            missingHost = lostHost;
            since = nanos.getAsLong();
        }
        boolean isRaftLeader =
                snapshot.view().leader().equals(Optional.of(snapshot.view().self()));
        return isRaftLeader
                && lostHost.isPresent()
                && nanos.getAsLong() - since >= Group.LEADER_LOST_TIMEOUT.toNanos()
                && takeOver(snapshot, lostHost.get());
    }

    private boolean takeOver(Snapshot snapshot, HostId lostHost) throws IOException {
        HostId self = snapshot.view().self();
        Cluster cluster = snapshot.cluster().orElseThrow();
        boolean deletes = cluster.phase() == Phase.DELETING;
        if (!deletes && cluster.node(self).filter(Node::leads).isEmpty()) {
            return false; // a control-plane node will soon lead the group and take over instead
        }
        Cluster next = deletes ? cluster.deletedBy(self) : bootstrappedBy(self, cluster);
        writer.commit(next, List.of(), List.of(snapshot.unchanged()), Actor.SYSTEM);
        LOG.warn(
                "{} is still unreachable, so this host is {} cluster {} instead",
                snapshot.view().name(lostHost),
                deletes ? "deleting" : "bootstrapping",
                cluster.name());
        return true;
    }

    /**
     * Returns the host that the cluster is waiting for, or empty if it does not depend on a single host. Once a node
     * has joined, failover could lose data, so the decision is left to an operator.
     */
    private static Optional<HostId> awaited(Cluster cluster) {
        if (cluster.phase() == Phase.DELETING) {
            return Optional.of(cluster.by());
        }
        boolean begins = cluster.nodes().stream()
                .allMatch(node -> node.stage() == (node.first() ? Stage.JOINING : Stage.WAITING));
        return cluster.nodes().stream()
                .filter(node -> begins && node.first())
                .map(Node::host)
                .findFirst();
    }

    /** Whether the host is reachable and still a voter. A takeover may have made it a follower. */
    private static boolean isAvailable(Snapshot snapshot, RoleReports hosts, HostId host) {
        return hosts.reachable(host) && snapshot.view().voters().contains(host);
    }

    /**
     * Returns the cluster with a new first node, id and secret. When the original first node reconnects, it finds that
     * its role belongs to a different cluster, so it removes the role and joins the new cluster.
     */
    private static Cluster bootstrappedBy(HostId successor, Cluster cluster) {
        return new Cluster(
                ClusterIds.nextAttempt(cluster.id()),
                cluster.name(),
                cluster.provider(),
                cluster.by(),
                cluster.phase(),
                "",
                cluster.since(),
                ClusterWriter.bootstrappedBy(successor, cluster.nodes()),
                cluster.upgrade(),
                cluster.parameters());
    }
}
