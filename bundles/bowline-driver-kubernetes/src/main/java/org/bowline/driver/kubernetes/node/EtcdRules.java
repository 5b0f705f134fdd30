package org.bowline.driver.kubernetes.node;

import java.util.List;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.model.NodeSpec;

/** Decides what an {@link EtcdMember} does with its data. */
final class EtcdRules {
    private EtcdRules() {}

    /** How a member starts. */
    enum Start {
        /** It continues as the member that it was. */
        CONTINUE,
        /** It creates an empty cluster. */
        BOOTSTRAP,
        /** It asks another node to admit it as a learner. */
        JOIN
    }

    /** @param epoch the last recovery that the member has carried out, or 0 */
    static Start start(NodeSpec spec, boolean hasData, long epoch) {
        if (hasData) {
            return Start.CONTINUE;
        }
        return spec.bootstraps() && epoch == 0 ? Start.BOOTSTRAP : Start.JOIN;
    }

    /**
     * Returns whether etcd lists this node. The peer URL is not enough, because another host may have had the node's
     * number in a change that a takeover has forgotten.
     *
     * @param joining whether the node has been admitted, and may not have published its name yet
     */
    static boolean isListed(NodeSpec spec, List<Etcd.Member> members, boolean joining) {
        return members.stream()
                .filter(member -> member.peerUrl().equals(spec.etcdPeerUrl(spec.self())))
                .anyMatch(member -> member.name().isEmpty()
                        ? joining
                        : member.name().equals(spec.self().name()));
    }

    /**
     * Returns whether a member becomes the only member in a recovery, rather than joining again. A seed that has since
     * been removed and added again has neither data nor the snapshot, and joins like any node.
     *
     * @param hasSource whether the member has the requested snapshot, or its own database if none was requested
     * @param joining whether the member's own database may be incomplete
     */
    static boolean becomesSeed(Recovery recovery, HostId self, boolean hasSource, boolean joining) {
        boolean incomplete = joining && recovery.snapshot().isEmpty();
        return recovery.seed().equals(self) && hasSource && !incomplete;
    }
}
