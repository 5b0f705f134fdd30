package org.bowline.api.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.pairing.ActionPlan;

/**
 * The result of a dry run of a cluster change, shown before the user confirms it.
 *
 * @param changes the changes on each host
 * @param stays descriptions of what remains unchanged, one per line
 * @param warnings one line for each risk or drawback; warnings do not block the change
 * @param missing the unmet prerequisites; empty if the change is allowed
 */
public record ClusterPlan(
        List<ActionPlan.Change> changes, List<String> stays, List<String> warnings, List<Missing> missing) {
    public ClusterPlan {
        changes = List.copyOf(changes);
        stays = List.copyOf(stays);
        warnings = List.copyOf(warnings);
        missing = List.copyOf(missing);
    }

    /**
     * An unmet prerequisite.
     *
     * @param host the name of the affected host; empty if the prerequisite applies to the whole change
     * @param reason the problem and its fix
     */
    public record Missing(String host, Reason reason) {}

    /** Returns the first unmet prerequisite, or empty if the change is allowed. */
    @JsonProperty
    public Optional<Reason> refused() {
        return missing.stream().findFirst().map(Missing::reason);
    }
}
