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
 * Notices that another control-plane node knows a recovery that this host does not know yet. Members that return
 * together still form their old quorum, and would start pods on replaced volumes. Not thread-safe.
 */
final class ReportedRecoveries {
    private final NodeReports reports;

    /** Kept while the other node restarts or is unreachable. Not stored, so that a lost node cannot block forever. */
    private final Map<HostId, Long> epochs = new HashMap<>();

    ReportedRecoveries(NodeReports reports) {
        this.reports = reports;
    }

    /**
     * Reports a recovery as soon as it is committed, because the restore can take long or fail. Stops reporting it once
     * this host has followed a takeover that has forgotten it.
     *
     * @param carriedOut the epoch of this node's etcd member
     */
    void publish(RecoveryState known, long carriedOut) {
        reports.publishRecovery(known.hasReached(carriedOut) ? known.epoch() : carriedOut);
    }

    /** Records the epochs that the nodes report now. */
    void update(NodeSpec spec) {
        NodeReports.Snapshot now = reports.snapshot();
        for (Peer node : spec.controlPlane()) {
            now.recoveryOf(node).ifPresent(epoch -> epochs.put(node.host(), epoch));
        }
    }

    /**
     * Returns why this node must not start its API server, or empty if it may.
     *
     * @param carriedOut the epoch of this node's etcd member
     */
    Optional<String> checkSuperseded(NodeSpec spec, RecoveryState known, long carriedOut) {
        for (Peer node : spec.controlPlane()) {
            long epoch = epochs.getOrDefault(node.host(), 0L);
            if (!spec.isLeaving(node) && Epochs.replaces(epoch, carriedOut) && supersedes(epoch, known)) {
                GroupView group = known.group();
                return Optional.of(group.name(node.host()) + " reports a recovery of etcd. " + advice(epoch, group));
            }
        }
        return Optional.empty();
    }

    /** Returns false if the group has the recovery, has overruled it by a later takeover, or has a rival of its own. */
    private static boolean supersedes(long epoch, RecoveryState known) {
        GroupView group = known.group();
        if (Epochs.generation(epoch) > group.generation() || !known.hasReached(epoch)) {
            return true;
        }
        return Epochs.isFromRival(group, epoch) && !Epochs.isFrom(group, known.epoch());
    }

    private static String advice(long epoch, GroupView group) {
        if (group.claim().isPresent()) {
            return "Run link:follow on this node. Its own etcd data is then set aside";
        }
        if (Epochs.isFrom(group, epoch) || !group.hasState()) {
            return "This node is waiting for the site's state";
        }
        return "This node follows another leader. See \"Recover from a lost quorum\" in the Kubernetes guide";
    }
}
