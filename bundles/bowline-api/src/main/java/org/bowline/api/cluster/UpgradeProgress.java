package org.bowline.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a rolling upgrade. Nodes are upgraded one at a time, and each node starts only after the previous one
 * is running the new version.
 *
 * @param previous the version that a rollback would restore, or null if there is none
 * @param steps the nodes that are not yet running the cluster's version, in upgrade order
 * @param done the nodes that have been upgraded; empty once the upgrade is complete
 * @param undoing whether an unfinished upgrade is being rolled back. In that case a failed node does not block the
 *     others, because it may depend on a node that has not been rolled back yet
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UpgradeProgress(
        Cluster.@Nullable Provider previous, List<Step> steps, List<HostId> done, boolean undoing) {
    /** The progress of a cluster that has never been upgraded. */
    public static final UpgradeProgress NONE = new UpgradeProgress(null, List.of(), List.of(), false);

    public UpgradeProgress {
        steps = List.copyOf(steps);
        done = steps.isEmpty() ? List.of() : List.copyOf(done);
    }

    /**
     * A node that has not finished upgrading.
     *
     * @param version the version that the node should run now. This is an older version until it is the node's turn to
     *     upgrade, and the cluster's version after that
     */
    public record Step(HostId host, Cluster.Provider version) {}

    /** Returns a copy with the given steps. */
    public UpgradeProgress with(List<Step> newSteps) {
        return with(newSteps, done, undoing);
    }

    /** Returns a copy that keeps only the previous version. */
    public UpgradeProgress with(List<Step> newSteps, List<HostId> newDone, boolean nowUndoing) {
        return new UpgradeProgress(previous, newSteps, newDone, nowUndoing);
    }
}
