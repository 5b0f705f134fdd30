package org.bowline.cluster.plan;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.cluster.host.RoleDrivers;

/** Asks the {@link ClusterStorage} what a change means for the user data on the nodes. */
record StoragePlans(RoleDrivers drivers, ClusterChangeChecks checks) {
    static final Plan NONE = Plan.titled("").build();

    private static final String ROTATING =
            "The keys are being rotated, so only this host will have the key of the volumes' last snapshots. Take a site backup first, or wait for the rotation";

    /** Returns whether a removal that is confirmed now first moves the node's data. */
    boolean evacuates(Cluster cluster, HostId host) {
        return isWorking(cluster, host) && drivers.mayHaveStorage(cluster);
    }

    /** Whether the node is reachable, has joined, and has not begun to be expelled. */
    boolean isWorking(Cluster cluster, HostId host) {
        boolean joined = cluster.node(host)
                .filter(node -> node.stage() == Cluster.Stage.JOINED || node.evacuating())
                .isPresent();
        return joined && checks.reachable(host);
    }

    Plan deletion(Cluster cluster) throws IOException {
        if (!drivers.mayHaveStorage(cluster)) {
            return NONE;
        }
        Optional<ClusterStorage> storage = drivers.storage(cluster);
        Plan plan = storage.isPresent() ? storage.get().planDeletion() : unknown();
        return cluster.rotation().unfinished() ? plan.withWarnings(List.of(ROTATING)) : plan;
    }

    /** An unreachable host that is merely removed keeps its data, because it may be added again. */
    ClusterStorage.Rescue departure(Cluster cluster, ClusterChange.Departure change, Optional<HostId> successor)
            throws IOException {
        if (!drivers.mayHaveStorage(cluster)) {
            return new ClusterStorage.Rescue(NONE, Map.of());
        }
        boolean restores = change.stolen() || (successor.isPresent() && !checks.reachable(change.node()));
        if (!restores) {
            return new ClusterStorage.Rescue(removal(cluster, change.node(), successor), Map.of());
        }
        Optional<ClusterStorage> storage = drivers.storage(cluster);
        return storage.isPresent()
                ? storage.get().planRescue(change.node(), successor)
                : new ClusterStorage.Rescue(unknown(), Map.of());
    }

    private Plan removal(Cluster cluster, HostId host, Optional<HostId> successor) throws IOException {
        Optional<ClusterStorage> storage = drivers.storage(cluster);
        if (!evacuates(cluster, host)) {
            return storage.isPresent() ? storage.get().planLoss(host) : unknown();
        }
        drivers.get(cluster.provider().driver()); // refuses with the root cause if the driver is missing
        return storage.isPresent()
                ? storage.get().planEvacuation(host, successor)
                : Plan.titled("")
                        .refuse(new Reason(Refusal.STARTING, RoleDrivers.NO_STORAGE))
                        .build();
    }

    private static Plan unknown() {
        return Plan.titled("")
                .change("Any volumes", "stay on their hosts, and are not erased")
                .warning(RoleDrivers.NO_STORAGE + ", so no volume is listed here, moved, restored or snapshotted")
                .build();
    }
}
