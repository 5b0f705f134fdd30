package org.bowline.driver.kubernetes.model;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.kubernetes.client.api.BowlineLabels;

/**
 * The desired state of this node.
 *
 * @param leaving the nodes that are being removed
 * @param bootstraps whether this node may create the cluster's keys and an empty etcd
 */
public record NodeSpec(Assignment assignment, ClusterConfig config, Set<HostId> leaving, boolean bootstraps) {
    /**
     * The label with which a kubelet registers. It marks a node as Bowline's before it has the
     * {@link BowlineLabels#HOST}.
     */
    public static final String REGISTRATION_LABEL = "bowline.io/host";

    public static final int API_PORT = 6443;
    public static final int KUBELET_PORT = 10250;
    public static final int ETCD_PEER_PORT = 2380;

    /** Kubernetes' default for {@link #nodeGracePeriod}. */
    public static final Duration DEFAULT_GRACE_PERIOD = Duration.ofSeconds(50);

    /** The endpoint of a control-plane node's own API server. */
    public static final String LOCAL_API = "https://127.0.0.1:" + API_PORT;

    /**
     * Combines an assignment with the stages of the cluster's nodes.
     *
     * @param transports the endpoints of all linked hosts
     */
    public static NodeSpec of(Assignment assignment, List<Cluster.Node> nodes, List<Endpoint> transports)
            throws RefusedException {
        Set<HostId> leaving = nodes.stream()
                .filter(node -> node.stage() == Cluster.Stage.LEAVING)
                .map(Cluster.Node::host)
                .collect(Collectors.toUnmodifiableSet());
        // Once a node has joined, there is data, and a second bootstrap would replace it with an empty cluster.
        boolean empty = !nodes.isEmpty() && nodes.stream().noneMatch(node -> node.stage() == Cluster.Stage.JOINED);
        Set<String> hostAddresses = transports.stream().map(Endpoint::ip).collect(Collectors.toSet());
        ClusterConfig config = ClusterConfig.parse(assignment.parameters()).withoutHosts(hostAddresses);
        return new NodeSpec(assignment, config, leaving, assignment.first() && empty);
    }

    public Peer self() {
        return assignment.self();
    }

    public boolean isControlPlane() {
        return self().role() == NodeRole.CONTROL_PLANE;
    }

    /** Returns all nodes, including this one and those that are joining or leaving. */
    public List<Peer> nodes() {
        return assignment.planned();
    }

    public Optional<Peer> node(HostId host) {
        return nodes().stream().filter(node -> node.host().equals(host)).findFirst();
    }

    /** Returns the node with the given name in Kubernetes. */
    public Optional<Peer> nodeNamed(String name) {
        return nodes().stream().filter(node -> node.name().equals(name)).findFirst();
    }

    /** Returns whether ordinary pods can be scheduled on a node. */
    public boolean runsWorkloads(Peer node) {
        return node.role() == NodeRole.WORKER || config.controlPlaneWorkloads();
    }

    /**
     * Returns how long a kubelet may be silent before Kubernetes stops the traffic to its pods and evicts them. If only
     * one node runs workloads, that could only cause an outage, because containers outlive their kubelet. A lost host
     * is reported to Kubernetes in any case.
     */
    public Duration nodeGracePeriod() {
        boolean canReschedule = nodes().stream().filter(this::runsWorkloads).count() > 1;
        return canReschedule ? DEFAULT_GRACE_PERIOD : Duration.ofDays(365);
    }

    /** Returns the control-plane nodes in order of preference: by number, with those that are leaving last. */
    public List<Peer> controlPlane() {
        return nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE && Subnet.isAddress(node.address()))
                .sorted(Comparator.comparing(this::isLeaving).thenComparingInt(Peer::number))
                .toList();
    }

    /** Like {@link #controlPlane}, without this node. */
    public List<Peer> otherControlPlane() {
        return controlPlane().stream()
                .filter(node -> !node.host().equals(self().host()))
                .toList();
    }

    /** Identifies the cluster secret. The cluster's keys are replaced whenever it changes. */
    public String secretHash() {
        return Sha256.hex(assignment.secret().getBytes(StandardCharsets.US_ASCII))
                .substring(0, 16);
    }

    public boolean isLeaving(Peer node) {
        return leaving.contains(node.host());
    }

    /**
     * Returns the API endpoint of the kubelet and kube-proxy. An nftables rule leads it to a working API server. It is
     * not the Service's port, which kube-proxy blocks once the last API server has stopped. kube-proxy could then never
     * learn that one is back.
     */
    public String kubeletApi() {
        return "https://" + config.apiAddress() + ":" + API_PORT;
    }

    /** Returns the API endpoint for users. Applies to control-plane nodes only. */
    public String publicApi() {
        return "https://" + config.virtualIp().orElse(self().address()) + ":" + API_PORT;
    }

    /**
     * Returns a node's etcd peer URL. It uses the gateway, so that etcd keeps its quorum if all hosts are renumbered.
     */
    public String etcdPeerUrl(Peer node) {
        return "https://" + config.gateway(node) + ":" + ETCD_PEER_PORT;
    }
}
