package org.bowline.driver.container.manifest;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.bowline.api.cluster.Assignment.Peer;

/**
 * A Pod, a Deployment or a DaemonSet.
 *
 * @param labels of its pods, by which Services choose it
 * @param nodeSelector labels that its nodes must have
 * @param replicas on how many nodes it runs; empty for all that match
 * @param line of the manifest
 */
record Workload(Pod pod, Map<String, String> labels, Map<String, String> nodeSelector, OptionalInt replicas, int line) {
    static final String HOSTNAME = "kubernetes.io/hostname";
    static final String OS = "kubernetes.io/os";
    static final String ROLE = "node-role.kubernetes.io/";

    /** The labels that nodes have. */
    static final List<String> NODE_LABELS = List.of(ROLE + "control-plane", ROLE + "worker", HOSTNAME, OS);

    /** The first nodes that match, so that a node which is added takes no pod away from its data. */
    List<Peer> nodes(List<Peer> all) {
        return all.stream()
                .filter(this::matches)
                .limit(replicas.orElse(Integer.MAX_VALUE))
                .toList();
    }

    private boolean matches(Peer node) {
        return nodeSelector.entrySet().stream().allMatch(label -> switch (label.getKey()) {
            case HOSTNAME -> label.getValue().equalsIgnoreCase(node.name());
            case OS -> label.getValue().equals("linux");
            default -> label.getKey().equals(ROLE + node.role().label()); // "" in kubeadm, "true" in k3s
        });
    }
}
