package org.bowline.driver.kubernetes.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;

/** A cluster with two control-plane nodes and a worker. */
public final class TestNodes {
    public static final String VIRTUAL_IP = "192.0.2.100";
    public static final Peer FIRST = peer("a", "192.0.2.1", NodeRole.CONTROL_PLANE, 0);
    public static final Peer SECOND = peer("b", "192.0.2.2", NodeRole.CONTROL_PLANE, 1);
    public static final Peer WORKER = peer("c", "192.0.2.3", NodeRole.WORKER, 2);

    /** A third control-plane node, which only {@link TestCluster} has. */
    public static final Peer THIRD = peer("d", "192.0.2.4", NodeRole.CONTROL_PLANE, 3);

    static final Map<String, String> PARAMETERS =
            Map.of("virtual-ip", VIRTUAL_IP, "pod-range", "10.244.0.0/16", "service-range", "10.96.0.0/16");

    private TestNodes() {}

    private static Peer peer(String name, String address, NodeRole role, int number) {
        return new Peer(new HostId(name.repeat(HostId.LENGTH)), name, address, role, number);
    }

    /** Returns the specification of a node. The stages belong to the nodes in the order in which they are declared. */
    public static NodeSpec spec(Peer self, Stage... stages) throws RefusedException {
        List<Peer> peers = List.of(FIRST, SECOND, WORKER);
        List<Cluster.Node> nodes = peers.stream()
                .limit(stages.length)
                .map(peer -> new Cluster.Node(
                        peer.host(),
                        1,
                        peer.role(),
                        peer.equals(FIRST),
                        stages[peer.number()],
                        "",
                        0,
                        peer.name(),
                        peer.number(),
                        false))
                .toList();
        return NodeSpec.of(
                new Assignment(
                        "id",
                        "plant",
                        Optional.empty(),
                        Map.of(),
                        "",
                        self.equals(FIRST),
                        self,
                        peers,
                        peers,
                        PARAMETERS),
                nodes,
                List.of());
    }
}
