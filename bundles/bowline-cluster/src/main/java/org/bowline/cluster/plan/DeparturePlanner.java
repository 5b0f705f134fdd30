package org.bowline.cluster.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.cluster.Handover;
import org.bowline.api.cluster.StolenHost;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/** Plans how a host leaves the cluster, and what happens to its data and to the keys that it has. */
record DeparturePlanner(Snapshot snapshot, ClusterChangeChecks checks, RoleDrivers drivers) {
    /**
     * A planned departure.
     *
     * @param next the desired cluster, still without the successor's node
     * @param plan the effects on data and keys
     * @param stolen the host to unlink in the same commit
     */
    record Result(Cluster next, Plan plan, Optional<StolenHost> stolen) {}

    /** Returns the reason why the host cannot leave now, if any. */
    Optional<Reason> obstacle(ClusterChange.Departure change) {
        if (snapshot.isStolen(change.node())) {
            return Optional.of(
                    new Reason(Refusal.HOST_UNKNOWN, snapshot.name(change.node()) + " was already removed as stolen"));
        }
        Optional<Node> node = snapshot.node(change.node());
        boolean replaced = change.successor().isPresent();
        if (node.isEmpty() && change.stolen() && !replaced) {
            return Optional.empty(); // a former node may still have keys and volumes
        }
        return node.isPresent() && replaced && !change.stolen()
                ? checks.toReplace(node.get())
                : checks.toRemove(change.node());
    }

    Result plan(Cluster cluster, ClusterChange.Departure change) throws IOException {
        HostId host = change.node();
        StoragePlans storage = new StoragePlans(drivers, checks);
        // A node that dies or is stolen while it is being replaced keeps its successor.
        Optional<HostId> successor =
                change.successor().or(() -> cluster.successorOf(host).map(Node::host));
        ClusterStorage.Rescue data = storage.departure(cluster, change, successor);
        boolean evacuates = !change.stolen() && storage.evacuates(cluster, host);

        List<Handover> handovers = new ArrayList<>(cluster.handovers());
        handovers.removeIf(earlier -> earlier.host().equals(host));
        if (!data.copies().isEmpty() || (evacuates && successor.isPresent())) {
            handovers.add(new Handover(host, successor.orElse(null), data.copies(), ""));
        }
        // Even without storage, a replaced node can be kept in case its successor does not start.
        boolean awaitsSuccessor = !change.stolen() && successor.isPresent() && storage.isWorking(cluster, host);
        Cluster next =
                NodeLists.without(cluster, host, evacuates || awaitsSuccessor).withHandovers(handovers);
        if (!change.stolen()) {
            return new Result(next, data.plan(), Optional.empty());
        }
        KeyPlans keys = new KeyPlans(snapshot, checks, drivers);
        StolenHost stolen = keys.stolenHost(cluster, host);
        return new Result(
                stolen.rotated() ? next.withRotation(next.rotation().request()) : next,
                Plan.titled("")
                        .include(data.plan())
                        .include(keys.theft(cluster, stolen))
                        .build(),
                Optional.of(stolen));
    }
}
