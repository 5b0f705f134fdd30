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

    /**
     * Returns whether etcd has no quorum because too few members are left, and not because of an election or a restart.
     */
    public boolean quorumLost() {
        long alive = liveEtcdMembers();
        List<EtcdState> members = spec.controlPlane().stream()
                .map(node -> reports.of(node).etcd())
                .toList();
        // A recovery stops the other members, and they do not start again if its seed is lost.
        boolean stranded = members.contains(EtcdState.NO_QUORUM)
                && spec.controlPlane().stream().anyMatch(lost::contains);
        return (alive > 0 || stranded)
                && 2 * alive <= members.size()
                && members.stream().noneMatch(EtcdState::hasQuorum);
    }
}
