package org.bowline.api.update;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;

/**
 * The result of a dry run of a rollout, shown before the user confirms it.
 *
 * @param title the title of the rollout
 * @param parts the features that would change, compared with those installed on this host
 * @param grade the highest impact of any part; at least warm if other features restart
 * @param restarts the unchanged features that restart because they import a package from a changed one
 * @param steps the hosts in rollout order
 * @param stays descriptions of what remains unchanged, one per line
 * @param refused why the rollout cannot be started now; empty if it can
 */
public record UpdatePlan(
        String title,
        List<ReleaseView.Part> parts,
        UpdateImpact grade,
        List<String> restarts,
        List<Step> steps,
        List<String> stays,
        Optional<Reason> refused) {
    public UpdatePlan {
        parts = List.copyOf(parts);
        restarts = List.copyOf(restarts);
        steps = List.copyOf(steps);
        stays = List.copyOf(stays);
    }

    /**
     * One host in the planned rollout.
     *
     * @param host the host id
     * @param name the host name
     * @param wave 0 for the canary; hosts in the same wave are updated concurrently
     * @param note a remark, for example that the host is unreachable or has no publisher key; usually empty
     */
    public record Step(HostId host, String name, int wave, Optional<String> note) {}
}
