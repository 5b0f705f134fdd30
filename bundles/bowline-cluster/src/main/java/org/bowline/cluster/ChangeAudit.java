package org.bowline.cluster;

import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/** Describes cluster changes for the audit log. */
final class ChangeAudit {
    private ChangeAudit() {}

    static String action(ClusterChange change) {
        return change instanceof ClusterChange.RotateKeys
                ? "cluster.rotate-keys"
                : "cluster." + change.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    /** Returns the id of the node that the change targets, or an empty string if it targets the whole cluster. */
    static String subject(ClusterChange change) {
        if (change instanceof ClusterChange.Restart restart) {
            return restart.node().value();
        }
        return change instanceof ClusterChange.Departure departure
                ? departure.node().value()
                : "";
    }

    /** Describes the desired state after the change. */
    static String detail(Snapshot snapshot, ClusterChange change, Cluster next) {
        if (change instanceof ClusterChange.RotateKeys) {
            return next.name() + " gets a new secret and new keys";
        }
        if (change instanceof ClusterChange.Departure departure && departure.stolen()) {
            return snapshot.name(departure.node()) + " was stolen, and is unlinked"
                    + departure
                            .successor()
                            .map(host -> "; " + snapshot.name(host) + " replaces it")
                            .orElse("");
        }
        if (change instanceof ClusterChange.Upgrade || change instanceof ClusterChange.Rollback) {
            return next.name() + " switches to " + next.provider().title();
        }
        if (change instanceof ClusterChange.Configure) {
            return next.name() + ": " + new TreeMap<>(next.parameters());
        }
        if (change instanceof ClusterChange.Restart restart) {
            return snapshot.name(restart.node()) + " restarts "
                    + next.providerOf(restart.node()).title();
        }
        return next.nodes().stream()
                .map(node -> {
                    boolean leaves = next.phase() == Cluster.Phase.DELETING || node.stage() == Cluster.Stage.LEAVING;
                    return snapshot.name(node.host()) + " "
                            + (leaves ? "back to Ready" : node.role().label());
                })
                .collect(Collectors.joining(", ", next.name() + ": ", ""));
    }
}
