package org.bowline.monitoring.status;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;

/**
 * What the running operations are doing to hosts and nodes. The states that follow from that are not incidents.
 *
 * @param restarting the hosts that may be unreachable, because they are being rebooted or updated
 * @param nodes the nodes of the cluster; empty if there is none
 */
record PlannedChanges(Set<HostId> restarting, List<ClusterView.Node> nodes) {
    private static final Set<NodeState> CHANGING = EnumSet.of(
            NodeState.WAITING, NodeState.JOINING, NodeState.UPGRADING, NodeState.ROTATING, NodeState.LEAVING);

    /** A rollout marks a host as unreachable if its agent takes too long to restart, which ends the exemption. */
    static PlannedChanges of(Set<HostId> rebooting, Optional<RolloutView> rollout, List<ClusterView.Node> nodes) {
        Set<HostId> restarting = new HashSet<>(rebooting);
        List<HostRollout> lanes = rollout.filter(one -> one.state() == RolloutView.State.RUNNING)
                .map(RolloutView::lanes)
                .orElse(List.of());
        for (HostRollout lane : lanes) {
            if (lane.state() == HostRollout.State.STAGING || lane.state() == HostRollout.State.INSTALLING) {
                restarting.add(lane.host());
            }
        }
        return new PlannedChanges(restarting, nodes);
    }

    /** Returns whether a node is being changed or restarted, and no other node has a problem. */
    boolean explainsTheNodes() {
        boolean othersWork = nodes.stream()
                .filter(node -> !isPlanned(node))
                .allMatch(node -> node.state() == NodeState.RUNNING || node.state() == NodeState.STARTING);
        return othersWork && nodes.stream().anyMatch(this::isPlanned);
    }

    private boolean isPlanned(ClusterView.Node node) {
        return CHANGING.contains(node.state())
                || (restarting.contains(node.host()) && node.state() != NodeState.FAILED);
    }
}
