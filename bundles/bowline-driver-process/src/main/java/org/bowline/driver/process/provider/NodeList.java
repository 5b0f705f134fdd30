package org.bowline.driver.process.provider;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;

/**
 * Formats a list of nodes as a string, for example as a command-line argument.
 *
 * @param roles the roles of the nodes to include
 * @param each the template for one node
 * @param between the separator
 */
record NodeList(Set<NodeRole> roles, Template each, String between) {
    /** The prefix of the variables in {@link #each}. */
    static final String ONE = "each";

    String of(List<Peer> nodes) {
        return nodes.stream()
                .filter(node -> roles.contains(node.role()))
                .map(node -> each.fill(name -> NodeProperty.of(name, node)))
                .collect(Collectors.joining(between));
    }
}
