package org.bowline.cluster.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.cluster.StolenHost;
import org.bowline.api.group.Change;
import org.bowline.api.group.Precondition;
import org.bowline.api.plan.Plan;
import org.bowline.cluster.state.ClusterSlices;

/**
 * A planned change.
 *
 * @param plan the description shown to the user
 * @param next the desired cluster after the change; empty if a requirement is not met
 * @param leaving the hosts whose roles the change removes
 * @param stolen the host that the change unlinks
 * @param preconditions the state that the plan is based on, which must be unchanged at commit time
 */
public record Draft(
        Plan plan,
        Optional<Cluster> next,
        List<PendingRoleRemoval> leaving,
        Optional<StolenHost> stolen,
        List<Precondition> preconditions) {
    /** Returns what has to be committed together with the cluster. */
    public List<Change> otherChanges(ClusterSlices slices) {
        List<Change> changes = new ArrayList<>();
        leaving.forEach(removal -> changes.add(slices.put(removal)));
        stolen.ifPresent(host -> changes.addAll(slices.unlink(host)));
        return changes;
    }
}
