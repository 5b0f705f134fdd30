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
        return reachableMembers().stream().anyMatch(EtcdState::hasQuorum);
    }

    /**
     * Returns whether etcd has no quorum because too few members are left, and not because of an election or a restart.
     * A recovery stops all members but its seed, so none may be left if the seed is lost or cannot restore its data.
     */
    public boolean quorumLost() {
        long alive = liveEtcdMembers();
        boolean stopped = Set.copyOf(reachableMembers()).equals(Set.of(EtcdState.NO_QUORUM));
        boolean hasStarted = alive > 0 || stopped || hasFailedWithoutMajority();
        return hasStarted && 2 * alive <= spec.controlPlane().size() && !hasQuorum();
    }

    /** A member that keeps exiting, such as one that etcd has removed, may have the last copy of the data. */
    private boolean hasFailedWithoutMajority() {
        return 2 * reachableMembers().size() <= spec.controlPlane().size()
                && spec.controlPlane().stream()
                        .anyMatch(node -> reports.of(node).components().get("etcd") == ComponentState.FAILED);
    }

    private List<EtcdState> reachableMembers() {
        return spec.controlPlane().stream()
                .filter(reports::isReachable)
                .map(node -> reports.of(node).etcd())
                .toList();
    }
}
