package org.bowline.pairing.state;

import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;

/** A read-only view of which hosts the group's cluster uses, as written by the cluster module. Never blocks. */
public final class ClusterUsage {
    private final Group group;
    private final Slice<Cluster> clusters;
    private final Slice<PendingRoleRemoval> departures;

    ClusterUsage(Group group) {
        this.group = group;
        this.clusters = group.slice(Cluster.SLICE, Cluster.class);
        this.departures = group.slice(PendingRoleRemoval.SLICE, PendingRoleRemoval.class);
    }

    public Optional<Cluster> cluster() {
        return clusters.get(Cluster.KEY).map(Entry::value);
    }

    /** Returns a precondition that the cluster has not changed since this call. */
    public Precondition unchanged() {
        return new Precondition(
                Cluster.SLICE,
                Cluster.KEY,
                clusters.get(Cluster.KEY).map(Entry::revision).orElse(Precondition.ABSENT));
    }

    /** Returns the leaders that the cluster defines, or empty if there is no cluster. */
    public Optional<Set<HostId>> leaders() {
        return cluster().map(cluster -> cluster.leaders(group.view().voters()));
    }

    /** Returns the host's cluster role, if it has one. */
    public Optional<NodeRole> role(HostId host) {
        return cluster()
                .filter(cluster -> cluster.phase() != Cluster.Phase.DELETING)
                .flatMap(cluster -> cluster.node(host))
                .map(Cluster.Node::role);
    }

    public HostRow.Status status(HostId host) {
        if (role(host).isPresent()) {
            return HostRow.Status.IN_USE;
        }
        return departures.get(host.value()).isPresent() ? HostRow.Status.DELETING : HostRow.Status.READY;
    }

    /** Returns a refusal if the host is in use and therefore cannot be unlinked. */
    public Optional<Reason> inUse(HostId host, String name) {
        return switch (status(host)) {
            case READY -> Optional.empty();
            case IN_USE -> role(host).map(role -> inUse(name + " is " + describe(role)));
            case DELETING -> Optional.of(inUse(name + " is still leaving a cluster"));
        };
    }

    private String describe(NodeRole role) {
        String article = role == NodeRole.WORKER ? "a worker" : "a control-plane node";
        return article + " of " + cluster().map(Cluster::name).orElse("a cluster");
    }

    private static Reason inUse(String detail) {
        return new Reason(Refusal.IN_USE, detail);
    }
}
