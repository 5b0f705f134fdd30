package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.NodeRole;
import org.bowline.driver.kubernetes.client.EndpointProbe;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.model.ClusterHosts;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes a node from Kubernetes, and what is left of forgotten nodes from etcd. Thread-safe. */
public final class NodeRemoval {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRemoval.class);

    private final Kubectl kubectl;

    public NodeRemoval(Kubectl kubectl) {
        this.kubectl = kubectl;
    }

    /**
     * Returns whether a node should stay until its replacement has joined. That is its successor, which may only be
     * rebooting, or any reachable node with the same role. A node waits only while its removal can still be cancelled.
     *
     * @param cluster from the group's state. The local {@link NodeSpec} learns of a replacement only a moment later
     */
    public static boolean waitsForReplacement(Peer leaving, Cluster cluster, NodeReports.Snapshot reports) {
        if (cluster.node(leaving.host()).filter(Cluster.Node::evacuating).isEmpty()) {
            return false;
        }
        boolean awaitsSuccessor = cluster.successorOf(leaving.host()).stream().anyMatch(NodeRemoval::hasNotJoined);
        boolean anotherIsJoining = cluster.nodes().stream()
                .filter(node -> node.role() == leaving.role() && reports.isReachable(node.host()))
                .anyMatch(NodeRemoval::hasNotJoined);
        NodeReports.Report report = reports.of(leaving);
        if (leaving.role() == NodeRole.WORKER) {
            // Its kubelet may only be restarting, for example with new keys.
            return (awaitsSuccessor && reports.isReachable(leaving)) || (anotherIsJoining && report.runs("kubelet"));
        }
        // etcd admits no member while another one is broken. A rotation cannot finish until this node has left.
        boolean mayStay = report.runs("kubelet")
                && report.etcd().hasQuorum()
                && !cluster.rotation().running();
        return mayStay && (awaitsSuccessor || anotherIsJoining);
    }

    private static boolean hasNotJoined(Cluster.Node node) {
        return node.stage().compareTo(Cluster.Stage.JOINED) < 0;
    }

    /**
     * Returns the etcd members that belong to no node, because a takeover has forgotten that their nodes were added.
     * The list is empty if this host may be the one that is out of date: if it cannot change the group's state, or if
     * the nodes that it knows do not form a quorum alone. So removing these members never costs the quorum.
     */
    static List<Etcd.Member> forgottenMembers(List<Etcd.Member> members, ClusterHosts hosts, Instant now) {
        NodeSpec spec = hosts.spec();
        Map<String, Peer> nodes = spec.nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                .collect(Collectors.toMap(spec::etcdPeerUrl, node -> node));
        List<Etcd.Member> voters =
                members.stream().filter(member -> !member.learner()).toList();
        long working = voters.stream()
                .flatMap(member -> Stream.ofNullable(nodes.get(member.peerUrl())))
                .filter(node -> hosts.reports().of(node).etcd().hasQuorum())
                .count();
        if (2 * working <= voters.size() || hosts.group().cannotChange(now).isPresent()) {
            return List.of();
        }
        return members.stream()
                .filter(member -> !nodes.containsKey(member.peerUrl()))
                .toList();
    }

    /**
     * Removes the {@linkplain #forgottenMembers forgotten members}, which would block other changes of etcd's members.
     * If this host has only just missed the addition of a node, that node joins again automatically. Blocks on etcd.
     */
    public static void removeForgottenMembers(Etcd etcd, ClusterHosts hosts) throws IOException {
        for (Etcd.Member member : forgottenMembers(etcd.members(), hosts, Instant.now())) {
            LOG.warn("Removing the etcd member at {}, which belongs to no node", member.peerUrl());
            etcd.remove(member.peerUrl());
        }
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
        if (!new EndpointProbe().passes(api)) {
            throw new IOException("Waiting for " + EndpointProbe.WAITS_FOR);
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

    /** Deletes the Node object if it exists, even if its kubelet has added a finalizer. */
    public void unregister(Peer leaving, KubernetesClient api) throws IOException {
        ApiCalls.run(() -> {
            Resource<Node> node = api.nodes().withName(leaving.name());
            node.delete();
            if (node.get() != null) { // no finalizer can be added to an object that is being deleted
                node.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
            }
        });
    }

    /**
     * Tries once to delete the Node object and the pods of an unlinked host. A failure must not delay the key rotation:
     * its cause may be a webhook that ran on that host. {@link NodeObjects} and Kubernetes' pod garbage collector
     * retry.
     */
    public void cleanUpUnlinked(Peer leaving, KubernetesClient api) {
        try {
            Attempts.runAll(List.of(() -> unregister(leaving, api), () -> deletePods(leaving, api)));
        } catch (IOException e) {
            LOG.warn("Cannot delete node {} or its pods yet: {}", leaving.name(), e.getMessage());
        }
    }

    /** Deletes a node's pods without waiting for its kubelet. That also invalidates their service account tokens. */
    void deletePods(Peer leaving, KubernetesClient api) throws IOException {
        List<Pod> pods = ApiCalls.get(() -> api.pods()
                .inAnyNamespace()
                .withField("spec.nodeName", leaving.name())
                .list()
                .getItems());
        for (Pod pod : pods) {
            ApiCalls.run(() -> api.resource(pod).withGracePeriod(0).delete());
        }
    }
}
