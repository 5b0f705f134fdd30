package org.bowline.driver.kubernetes.model;

import java.util.List;
import java.util.Set;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.group.GroupView;

/**
 * What this node knows about the cluster's hosts at one moment, without asking Kubernetes.
 *
 * @param lost the nodes of which neither the agent nor the kernel responds
 */
public record ClusterHosts(NodeSpec spec, NodeReports.Snapshot reports, GroupView group, List<Peer> lost) {
    private static final Set<ComponentState> ALIVE =
            Set.of(ComponentState.STARTING, ComponentState.RUNNING, ComponentState.UNHEALTHY);

    /** Returns the current name of a node's host. */
    public String hostName(Peer node) {
        return group.name(node.host());
    }

    /** Returns the number of reachable nodes with an etcd process. */
    public long liveEtcdMembers() {
        return spec.controlPlane().stream()
                .map(node -> reports.of(node).components().getOrDefault("etcd", ComponentState.UNKNOWN))
                .filter(ALIVE::contains)
                .count();
    }

    /** Returns whether the etcd member of any reachable node has a quorum. */
    public boolean hasQuorum() {
        return reachableMembers().stream().anyMatch(member -> member.etcd().hasQuorum());
    }

    /**
     * Returns whether etcd has no quorum because too few members are left, and not because of an election or because no
     * node has started etcd yet. A recovery stops all members but its seed, so none may be left if the seed is lost or
     * cannot restore its data.
     */
    public boolean quorumLost() {
        long alive = liveEtcdMembers();
        List<NodeReports.Report> members = reachableMembers();
        boolean stopped = !members.isEmpty() && members.stream().allMatch(one -> one.etcd() == EtcdState.NO_QUORUM);
        boolean hasStarted = alive > 0 || stopped || hasExited(members) || isOnlyMemberDamaged();
        return hasStarted && 2 * alive <= spec.controlPlane().size() && !hasQuorum();
    }

    /**
     * Returns whether one of several members has exited. The etcd of a node that has not reported yet may be running.
     * If the only member exits, the cause is on its host, and the status must start with that.
     */
    private boolean hasExited(List<NodeReports.Report> members) {
        return spec.controlPlane().size() > 1
                && !members.contains(NodeReports.Report.NONE)
                && members.stream().anyMatch(one -> one.components().get("etcd") == ComponentState.FAILED);
    }

    /** Returns whether the cluster has one member, which only a recovery can start again. */
    public boolean isOnlyMemberDamaged() {
        return spec.controlPlane().size() == 1
                && reports.of(spec.controlPlane().get(0)).etcd() == EtcdState.DAMAGED;
    }

    private List<NodeReports.Report> reachableMembers() {
        return spec.controlPlane().stream()
                .filter(reports::isReachable)
                .map(reports::of)
                .toList();
    }
}
