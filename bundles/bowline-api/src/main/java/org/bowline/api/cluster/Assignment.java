package org.bowline.api.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;

/**
 * The desired state of one node: its role in a cluster, and the other nodes of that cluster.
 *
 * @param cluster the cluster id; data from a cluster with a different id must not be reused
 * @param name the cluster name
 * @param content the content item to run; empty if the driver does not need one
 * @param images the image digests by image name; see {@link RoleDriver#images}
 * @param secret 64 hex digits, known only to the nodes of this cluster; must never be logged. Until this node has
 *     received a new secret, it is the previous one, and does not match {@link Cluster#secretHash}
 * @param first whether this host bootstraps the cluster for the other nodes to join
 * @param self this host
 * @param nodes the nodes that have joined or are joining, including this host, in join order
 * @param planned all nodes in join order, including those that are still waiting to join
 * @param parameters the value of each {@linkplain RoleDriver#parameters parameter} by name
 */
public record Assignment(
        String cluster,
        String name,
        Optional<Digest> content,
        Map<String, Digest> images,
        String secret,
        boolean first,
        Peer self,
        List<Peer> nodes,
        List<Peer> planned,
        Map<String, String> parameters) {
    public Assignment {
        images = Map.copyOf(images);
        nodes = List.copyOf(nodes);
        planned = List.copyOf(planned);
        parameters = Map.copyOf(parameters);
    }

    /**
     * A node of the cluster.
     *
     * @param host the host id
     * @param name the {@linkplain Cluster.Node#name node name}, which does not change when the host is renamed
     * @param address the IP address at which the other nodes reach this node
     * @param role the node's role
     * @param number the {@linkplain Cluster.Node#number node number}
     */
    public record Peer(HostId host, String name, String address, NodeRole role, int number) {}

    /** Omits the secret, so that it cannot appear in logs. */
    @Override
    public String toString() {
        return "Assignment[" + name + ", " + self + ", first=" + first + ", " + nodes + "]";
    }
}
