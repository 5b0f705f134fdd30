package org.bowline.networkpolicy;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.bowline.base.hash.Sha256;

/**
 * The policies of a cluster in the format of {@code cni-plugin.sh}. All nodes get the same rules, and both ends of a
 * connection apply them. A node whose rules are out of date therefore cannot let a pod inherit the rights of another.
 *
 * @param rules the lines about namespaces, and the input for {@code nft -f}
 * @param pods the lines about the pods of each node, by the node's name
 */
record Ruleset(String rules, Map<String, String> pods) {
    /** Deletes the table. */
    static final String CLEAR = "add table ip bowline-policy\ndelete table ip bowline-policy\n";

    /** Returns the file for a node. */
    String forNode(String name) {
        return pods.getOrDefault(name, "") + rules;
    }

    /** Returns a hash of the files of all nodes. */
    String digest() {
        return Sha256.hex((new TreeMap<>(pods) + rules).getBytes(StandardCharsets.UTF_8));
    }
}
