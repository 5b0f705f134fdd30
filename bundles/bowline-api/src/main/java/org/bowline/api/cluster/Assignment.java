package org.bowline.api.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;

/**
 * What a host is to run: its own place in a cluster, and everybody else's.
 *
 * @param cluster the cluster's id: another one is another cluster, whose data must not be used
 * @param name what people call the cluster
 * @param content the content bundle that is run; empty if the driver needs none
 * @param images the digests for its image names; see {@link RoleDriver#images}
 * @param secret known to the nodes of this cluster alone: 64 hex digits; never to be logged
 * @param first whether this host is the one that begins the cluster; all others join it
 * @param self this host
 * @param nodes all that have joined or whose turn it is now, this host included, in their order
 * @param planned the same with those that still wait for their turn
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
        List<Peer> planned) {
    public Assignment {
        images = Map.copyOf(images);
        nodes = List.copyOf(nodes);
        planned = List.copyOf(planned);
    }

    /**
     * One node.
     *
     * @param host its id
     * @param name what people call the host; not unique
     * @param address an IP literal at which the other nodes reach it
     * @param role what it is
     */
    public record Peer(HostId host, String name, String address, NodeRole role) {}

    /** The secret stays out of logs. */
    @Override
    public String toString() {
        return "Assignment[" + name + ", " + self + ", first=" + first + ", " + nodes + "]";
    }
}
