package org.bowline.cluster.leader;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Phase;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.cluster.host.ClusterWriter;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Goes on in the place of the one host on which all depends, if that does not return: the one that deletes the cluster,
 * or the one that is to begin it. The Raft leader does so, after {@link Group#LOST}. Only the thread of the rounds uses
 * it.
 */
public final class ActingHostFailover {
    private static final Logger LOG = LoggerFactory.getLogger(ActingHostFailover.class);

    private final ClusterWriter writer;
    private final Supplier<String> ids;
    private final LongSupplier nanos;
    private Optional<HostId> missed = Optional.empty();
    private long since; // when this host missed it first, by nanos

    /**
     * @param ids names a new cluster
     * @param nanos a clock that only goes forward
     */
    public ActingHostFailover(ClusterWriter writer, Supplier<String> ids, LongSupplier nanos) {
        this.writer = writer;
        this.ids = ids;
        this.nanos = nanos;
    }

    /** Whether all waits for a host that is away. */
    boolean waits() {
        return missed.isPresent();
    }

    /** This host cannot tell any more who is away. */
    void forget() {
        missed = Optional.empty();
    }

    /** Takes the place of who has been away for long enough; whether this host did. */
    boolean step(Snapshot snapshot, ClusterHosts hosts) throws IOException {
        Optional<HostId> away =
                snapshot.cluster().flatMap(ActingHostFailover::awaited).filter(host -> !isThere(snapshot, hosts, host));
        if (!away.equals(missed)) {
            missed = away;
            since = nanos.getAsLong();
        }
        boolean isOurs =
                snapshot.view().leader().equals(Optional.of(snapshot.view().self()));
        return isOurs
                && away.isPresent()
                && nanos.getAsLong() - since >= Group.LOST.toNanos()
                && takeOver(snapshot, away.get());
    }

    private boolean takeOver(Snapshot snapshot, HostId away) throws IOException {
        HostId self = snapshot.view().self();
        Cluster cluster = snapshot.cluster().orElseThrow();
        boolean deletes = cluster.phase() == Phase.DELETING;
        if (!deletes && cluster.node(self).filter(Node::leads).isEmpty()) {
            return false; // a control-plane node is to lead the group soon, and does it
        }
        Cluster next = deletes ? cluster.deletedBy(self) : begunBy(self, cluster);
        writer.commit(next, List.of(), List.of(snapshot.unchanged()), Actor.SYSTEM);
        LOG.warn(
                "{} does not return: this host {} cluster {} in its place",
                snapshot.view().name(away),
                deletes ? "deletes" : "begins",
                cluster.name());
        return true;
    }

    /**
     * The host on which all depends now; empty if others can go on without any one. Once a node has joined there is
     * something to lose: then an operator decides.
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

    /** It has to decide, too: after a takeover it may follow. */
    private static boolean isThere(Snapshot snapshot, ClusterHosts hosts, HostId host) {
        return hosts.reachable(host) && snapshot.view().voters().contains(host);
    }

    /**
     * The same cluster, begun anew with another id and another secret: whatever the first host has begun is of another
     * cluster, so it ends that when it returns, and joins this one.
     */
    private Cluster begunBy(HostId successor, Cluster cluster) {
        return new Cluster(
                ids.get(),
                cluster.name(),
                cluster.provider(),
                cluster.by(),
                cluster.phase(),
                "",
                cluster.since(),
                ClusterWriter.begunBy(successor, cluster.nodes()),
                cluster.upgrade());
    }
}
