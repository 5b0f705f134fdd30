package org.bowline.driver.kubernetes.network;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;

/**
 * This node's position in the election for the virtual IP.
 *
 * @param rivals the other nodes that report that they hold the address
 * @param mustRelease whether a rival is preferred to this node
 * @param mayAcquire whether this node takes the address, provided that no machine responds at it
 */
record VirtualIpElection(List<Peer> rivals, boolean mustRelease, boolean mayAcquire) {
    static VirtualIpElection of(NodeSpec spec, NodeReports.Snapshot nodes) {
        List<Peer> rivals = nodes.virtualIpHolders(spec).stream()
                .filter(node -> !node.equals(spec.self()))
                .toList();
        List<Peer> order = spec.controlPlane();
        boolean outranked = rivals.stream().anyMatch(node -> order.indexOf(node) < order.indexOf(spec.self()));
        return new VirtualIpElection(rivals, outranked, rivals.isEmpty() && isPreferred(spec, nodes));
    }

    /** Prefers a node that can forward Services, but accepts any reachable node. */
    private static boolean isPreferred(NodeSpec spec, NodeReports.Snapshot nodes) {
        return Stream.concat(
                        nodes.running(spec, "kube-proxy").stream(),
                        spec.controlPlane().stream().filter(nodes::isReachable))
                .findFirst()
                .equals(Optional.of(spec.self()));
    }
}
