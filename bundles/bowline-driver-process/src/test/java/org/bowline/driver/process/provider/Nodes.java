package org.bowline.driver.process.provider;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;

/** Test fixtures for the nodes of a cluster. */
public final class Nodes {
    public static final String SECRET = "5ec2e7".repeat(10) + "5ec2";
    public static final Peer A = node("a", "10.0.0.1", NodeRole.CONTROL_PLANE);
    public static final Peer B = node("b", "fd00::2", NodeRole.CONTROL_PLANE);
    public static final Peer C = node("c", "10.0.0.3", NodeRole.WORKER);

    private Nodes() {}

    private static Peer node(String name, String address, NodeRole role) {
        return new Peer(new HostId(name.repeat(26)), "edge-" + name, address, role, 0);
    }

    /** Returns the host's assignment in the three-node cluster {@code c1}. */
    public static Assignment assign(Optional<Digest> content, Peer self) {
        return assign("c1", content, self, List.of(A, B, C));
    }

    public static Assignment assign(String cluster, Optional<Digest> content, Peer self, List<Peer> nodes) {
        return new Assignment(
                cluster, "site", content, Map.of(), SECRET, self.equals(nodes.get(0)), self, nodes, nodes, Map.of());
    }
}
