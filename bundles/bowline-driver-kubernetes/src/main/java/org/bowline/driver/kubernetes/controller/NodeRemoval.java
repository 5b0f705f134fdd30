package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.NodeRole;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Empties a node before it is removed from the cluster. Thread-safe. */
public final class NodeRemoval {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRemoval.class);

    private final Kubectl kubectl;

    public NodeRemoval(Kubectl kubectl) {
        this.kubectl = kubectl;
    }

    /**
     * Returns whether a node should keep working until a reachable node with the same role has joined. etcd admits no
     * member while another one is broken, so a broken node must not wait for its replacement.
     */
    public static boolean waitsForReplacement(
            Peer leaving, List<Cluster.Node> nodes, NodeSpec spec, NodeReports.Snapshot reports) {
        boolean replacementIsJoining = nodes.stream()
                .filter(node -> node.role() == leaving.role() && node.stage().compareTo(Cluster.Stage.JOINED) < 0)
                .flatMap(node -> spec.node(node.host()).stream())
                .anyMatch(reports::isReachable);
        NodeReports.Report report = reports.of(leaving);
        boolean working = report.runs("kubelet")
                && (leaving.role() == NodeRole.WORKER || report.etcd().hasQuorum());
        return replacementIsJoining && working;
    }

    /**
     * Drains a node. Has no effect if the node has never registered. Can be repeated.
     *
     * @throws IOException while the removal has to wait; users see the message
     */
    public void drain(Peer leaving, KubernetesClient api) throws IOException {
        boolean registered =
                ApiCalls.get(() -> api.nodes().withName(leaving.name()).get() != null);
        if (!registered) {
            return;
        }
        try {
            kubectl.drain(leaving.name());
        } catch (IOException e) {
            LOG.info("Node {} is not drained yet: {}", leaving.name(), e.getMessage()); // users see only the summary
            throw new IOException(
                    "Waiting for the node's pods to stop. If this does not finish, check for a PodDisruptionBudget that allows no eviction",
                    e);
        }
    }

    /** Deletes the Node object if it exists. */
    public void unregister(Peer leaving, KubernetesClient api) throws IOException {
        ApiCalls.run(() -> api.nodes().withName(leaving.name()).delete());
    }
}
