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
     * Returns whether etcd has no quorum because too few members are left, and not because of an election or because
     * the nodes have not started etcd yet.
     */
    public boolean quorumLost() {
        long alive = liveEtcdMembers();
        List<NodeReports.Report> members = reachableMembers();
        boolean hasStarted =
                alive > 0 || (!members.isEmpty() && members.stream().allMatch(this::cannotVote));
        return hasStarted && 2 * alive <= spec.controlPlane().size() && !hasQuorum();
    }

    /**
     * Returns whether a member without a process was stopped by a recovery, or has exited. Either may have the last
     * copy of the data. If the only member exits, the cause is on its host, and is reported there.
     */
    private boolean cannotVote(NodeReports.Report member) {
        boolean exited = member.components().get("etcd") == ComponentState.FAILED;
        return member.etcd() == EtcdState.NO_QUORUM
                || (exited && spec.controlPlane().size() > 1);
    }

    private List<NodeReports.Report> reachableMembers() {
        return spec.controlPlane().stream()
                .filter(reports::isReachable)
                .map(reports::of)
                .toList();
    }
}
