package org.bowline.driver.process.provider;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;

/**
 * A text about some of the nodes, as a program wants to have it.
 *
 * @param roles whose nodes are in it
 * @param each what it says of one node
 * @param between separates two of them
 */
record NodeList(Set<NodeRole> roles, Template each, String between) {
    /** What the variables of {@link #each} begin with. */
    static final String ONE = "each";

    String of(List<Peer> nodes) {
        return nodes.stream()
                .filter(node -> roles.contains(node.role()))
                .map(node -> each.fill(name -> NodeProperty.of(name, node)))
                .collect(Collectors.joining(between));
    }
}
