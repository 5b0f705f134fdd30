package org.bowline.api.update;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;

/**
 * What a rollout would do, before Confirm.
 *
 * @param title what would be rolled out
 * @param parts the features it changes, as this host has them now
 * @param grade the greatest of them, and at least warm if other features restart: how much stops on each host
 * @param restarts the unchanged features that restart because they import a package from a changed one
 * @param steps the hosts in the order in which they would go
 * @param stays what stays as it is, a line each
 * @param refused why it cannot be ordered now; empty if it can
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
     * One host.
     *
     * @param host which one
     * @param name what people call it
     * @param wave 0 for the canary; hosts of one wave go at the same time
     * @param note what is special, such as that it is away or has no publisher key; empty if nothing is
     */
    public record Step(HostId host, String name, int wave, Optional<String> note) {}
}
