package org.bowline.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * How far the nodes of a cluster are on their way to its version. One node at a time has its turn: it changes to the
 * new version, and the next one follows when it runs.
 *
 * @param previous the version to which a rollback goes; null if there is none
 * @param steps the nodes that have not run the cluster's version yet, in the order in which they get it
 * @param done the nodes that have; empty once all have
 * @param undoing whether this takes back an upgrade that had not ended. Then a node that fails holds up no other: it
 *     may need one that has not gone back yet
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UpgradeProgress(
        Cluster.@Nullable Provider previous, List<Step> steps, List<HostId> done, boolean undoing) {
    /** The cluster was never upgraded. */
    public static final UpgradeProgress NONE = new UpgradeProgress(null, List.of(), List.of(), false);

    public UpgradeProgress {
        steps = List.copyOf(steps);
        done = steps.isEmpty() ? List.of() : List.copyOf(done);
    }

    /** @param version what that node is to run now: an older version, or in its turn that of the cluster */
    public record Step(HostId host, Cluster.Provider version) {}

    /** The same with other steps. */
    public UpgradeProgress with(List<Step> others) {
        return new UpgradeProgress(previous, others, done, undoing);
    }
}
