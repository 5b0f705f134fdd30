package org.bowline.driver.kubernetes.node;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;

/**
 * Notices that another control-plane node has carried out a recovery that this host does not know yet. Members that
 * return together still form their old quorum, and would start pods on replaced volumes. Not thread-safe.
 */
final class ReportedRecoveries {
    private final Map<HostId, Long> epochs = new HashMap<>(); // kept while a node restarts or is unreachable

    /** Records the epochs that the nodes report now. */
    void update(NodeSpec spec, NodeReports.Snapshot reports) {
        for (Peer node : spec.controlPlane()) {
            NodeReports.Report report = reports.of(node);
            if (!report.equals(NodeReports.Report.NONE)) {
                epochs.put(node.host(), report.recovery());
            }
        }
    }

    /** Returns why this node must not start its API server, or empty if it may. */
    Optional<String> checkSuperseded(NodeSpec spec, RecoveryState known) {
        GroupView group = known.group();
        long own = epochs.getOrDefault(spec.self().host(), 0L);
        for (Peer node : spec.controlPlane()) {
            long epoch = epochs.getOrDefault(node.host(), 0L);
            if (epoch == own || spec.isLeaving(node)) {
                continue;
            }
            String recovered = group.name(node.host()) + " has recovered etcd. ";
            if (Epochs.generation(epoch) > group.generation()) {
                return Optional.of(recovered + "Run link:follow on this node. Its own etcd data is then set aside");
            }
            if (Epochs.isFrom(group, epoch) && epoch > known.epoch()) {
                return Optional.of(recovered + "This node is waiting for the group's state");
            }
        }
        return Optional.empty();
    }
}
