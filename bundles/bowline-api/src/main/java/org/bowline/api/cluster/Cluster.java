package org.bowline.api.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of the group's cluster, stored under {@link #KEY} in the slice {@link #SLICE}. Hosts and leaders
 * reconcile towards this state. Only the cluster module writes it.
 *
 * @param id the randomly generated cluster id; it changes if the first node is lost before it has started
 * @param name the cluster name
 * @param provider the provider that the nodes run or are being upgraded to
 * @param by the control-plane node that created the cluster. During deletion, this is the only leader: the host where
 *     the deletion was requested, or its successor
 * @param phase the lifecycle phase
 * @param secretHash the hex-encoded SHA-256 hash of the cluster secret; the secret itself is never stored in the log
 * @param since the creation time, according to the clock of {@code by}
 * @param nodes the nodes in join order
 * @param upgrade the progress of the current upgrade
 * @param parameters the value of each {@linkplain RoleDriver#parameters parameter} by name
 * @param rotation the progress of the current key rotation
 * @param handovers the hosts whose data has yet to reach other nodes
 */
public record Cluster(
        String id,
        String name,
        Provider provider,
        HostId by,
        Phase phase,
        String secretHash,
        Instant since,
        List<Node> nodes,
        UpgradeProgress upgrade,
        Map<String, String> parameters,
        RotationProgress rotation,
        List<Handover> handovers) {
    /** The name of the cluster module's slice. */
    public static final String SLICE = "cluster";

    /** The key of the cluster in the slice. The key is absent if the group has no cluster. */
    public static final String KEY = "current";

    public Cluster {
        nodes = List.copyOf(nodes);
        upgrade = Objects.requireNonNullElse(upgrade, UpgradeProgress.NONE); // null if written by an older release
        parameters = Map.copyOf(Objects.requireNonNullElse(parameters, Map.of()));
        rotation = Objects.requireNonNullElse(rotation, RotationProgress.NONE);
        handovers = List.copyOf(Objects.requireNonNullElse(handovers, List.of()));
    }

    /** Creates a cluster that has its first secret, and no handovers. */
    public Cluster(
            String id,
            String name,
            Provider provider,
            HostId by,
            Phase phase,
            String secretHash,
            Instant since,
            List<Node> nodes,
            UpgradeProgress upgrade,
            Map<String, String> parameters) {
        this(
                id,
                name,
                provider,
                by,
                phase,
                secretHash,
                since,
                nodes,
                upgrade,
                parameters,
                RotationProgress.NONE,
                List.of());
    }

    /** The lifecycle phase of a cluster. */
    public enum Phase {
        /** Some of the initial nodes have not started yet. */
        @JsonProperty("forming")
        FORMING,
        /** All initial nodes have started. */
        @JsonProperty("running")
        RUNNING,
        /** The cluster is being deleted, and its hosts are returning to Ready. */
        @JsonProperty("deleting")
        DELETING
    }

    /** The lifecycle stage of a node. */
    public enum Stage {
        /** The node is waiting for other nodes to join first, or is unreachable. */
        @JsonProperty("waiting")
        WAITING,
        /** The node is starting its role. */
        @JsonProperty("joining")
        JOINING,
        /** The node has reported that its role is running. */
        @JsonProperty("joined")
        JOINED,
        /** The node is being removed. As a first step, the remaining nodes expel it. */
        @JsonProperty("leaving")
        LEAVING
    }

    /**
     * The software that the nodes of a cluster run.
     *
     * @param driver the name of the {@link RoleDriver}
     * @param content the content item that the driver runs, or null if it does not need one
     * @param title a human-readable title, such as {@code etcd 3.4}
     * @param images the {@linkplain RoleDriver#images image digests} at the time this version was selected
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Provider(
            String driver,
            @Nullable Digest content,
            String title,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Digest> images) {
        public Provider {
            images = Map.copyOf(Objects.requireNonNullElse(images, Map.of()));
        }
    }

    /**
     * A host that has a role in the cluster.
     *
     * @param host the host id
     * @param link the host's link number at the time the role was assigned
     * @param role the node's role
     * @param first whether this node bootstrapped the cluster
     * @param stage the lifecycle stage
     * @param why the error from the last attempt to join or leave; empty if there was none
     * @param restarts the number of restarts that operators have requested
     * @param name the node name: a lower-case DNS label that is unique in the cluster. It is derived from the host's
     *     name when the node is added, and never changes
     * @param number the lowest number, starting at 0, that no other node had when this node was added; never changes
     * @param evacuating whether the node is leaving, but can still be kept. It is not expelled until it may leave and
     *     the {@link ClusterStorage}, if any, has moved its data
     * @param lastAddress the host's last known address, which is needed to expel the node after an unlink
     */
    public record Node(
            HostId host,
            long link,
            NodeRole role,
            boolean first,
            Stage stage,
            String why,
            int restarts,
            String name,
            int number,
            boolean evacuating,
            String lastAddress) {
        public Node {
            lastAddress = Objects.requireNonNullElse(lastAddress, "");
        }

        /** Creates a node whose address has not been recorded yet. */
        public Node(
                HostId host,
                long link,
                NodeRole role,
                boolean first,
                Stage stage,
                String why,
                int restarts,
                String name,
                int number,
                boolean evacuating) {
            this(host, link, role, first, stage, why, restarts, name, number, evacuating, "");
        }

        /** Returns a copy with the given last known address. */
        public Node withLastAddress(String address) {
            return new Node(host, link, role, first, stage, why, restarts, name, number, evacuating, address);
        }

        /** Returns a copy that is leaving, with or without an evacuation. */
        public Node leaving(boolean evacuate) {
            return new Node(host, link, role, first, Stage.LEAVING, "", restarts, name, number, evacuate, lastAddress);
        }

        /** Returns a copy with the given stage and failure reason. */
        public Node withStage(Stage next, String reason) {
            return new Node(
                    host,
                    link,
                    role,
                    first,
                    next,
                    reason,
                    restarts,
                    name,
                    number,
                    evacuating && next == Stage.LEAVING,
                    lastAddress);
        }

        /** Returns a copy with the restart count incremented. */
        public Node restarted() {
            return new Node(host, link, role, first, stage, why, restarts + 1, name, number, evacuating, lastAddress);
        }

        /** Returns whether this is a control-plane node that is not leaving. */
        @JsonIgnore
        public boolean leads() {
            return role == NodeRole.CONTROL_PLANE && stage != Stage.LEAVING;
        }
    }

    /** Returns the node for the given host, or empty if the host is not in the cluster. */
    public Optional<Node> node(HostId host) {
        return nodes.stream().filter(node -> node.host().equals(host)).findFirst();
    }

    /** Returns the hosts that should be leaders of the group. They all have equal authority. */
    public Set<HostId> leaders() {
        return phase == Phase.DELETING
                ? Set.of(by)
                : nodes.stream().filter(Node::leads).map(Node::host).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns the effective leaders, which are the {@link #leaders()} that are also voters. If there are none, for
     * example after a takeover by another host, returns all voters. A node that is being replaced remains a leader
     * until another control-plane node has joined, because a voter that is still joining may not accept changes.
     *
     * @param voters the group's current voters
     */
    public Set<HostId> leaders(Set<HostId> voters) {
        boolean handingOver = phase != Phase.DELETING
                && nodes.stream().noneMatch(node -> node.leads() && node.stage() == Stage.JOINED);
        Stream<HostId> replaced = nodes.stream()
                .filter(node -> handingOver && node.role() == NodeRole.CONTROL_PLANE && node.evacuating())
                .map(Node::host);
        Set<HostId> effective = Stream.concat(leaders().stream(), replaced)
                .filter(voters::contains)
                .collect(Collectors.toUnmodifiableSet());
        return effective.isEmpty() ? Set.copyOf(voters) : effective;
    }

    /** Returns a copy with the given secret hash. */
    public Cluster withSecret(String hash) {
        return new Cluster(id, name, provider, by, phase, hash, since, nodes, upgrade, parameters, rotation, handovers);
    }

    /** Returns a copy that is marked as being deleted by the given host. */
    public Cluster deletedBy(HostId host) {
        return new Cluster(
                id,
                name,
                provider,
                host,
                Phase.DELETING,
                secretHash,
                since,
                nodes,
                upgrade,
                parameters,
                rotation,
                handovers);
    }

    /** Returns a copy with the given phase and nodes. The upgrade steps of removed nodes are dropped. */
    public Cluster with(Phase next, List<Node> newNodes) {
        Set<HostId> hosts = newNodes.stream().map(Node::host).collect(Collectors.toSet());
        List<UpgradeProgress.Step> steps = upgrade.steps().stream()
                .filter(step -> hosts.contains(step.host()))
                .toList();
        return new Cluster(
                id,
                name,
                provider,
                by,
                next,
                secretHash,
                since,
                newNodes,
                upgrade.with(steps),
                parameters,
                rotation,
                handovers);
    }

    /** Returns a copy with the given provider version and upgrade progress. */
    public Cluster with(Provider version, UpgradeProgress progress) {
        return new Cluster(
                id, name, version, by, phase, secretHash, since, nodes, progress, parameters, rotation, handovers);
    }

    /** Returns a copy with the given parameter values. */
    public Cluster withParameters(Map<String, String> values) {
        return new Cluster(
                id, name, provider, by, phase, secretHash, since, nodes, upgrade, values, rotation, handovers);
    }

    /** Returns a copy with the given progress of the key rotation. */
    public Cluster withRotation(RotationProgress next) {
        return new Cluster(
                id, name, provider, by, phase, secretHash, since, nodes, upgrade, parameters, next, handovers);
    }

    /** Returns a copy with the given handovers. */
    public Cluster withHandovers(List<Handover> next) {
        return new Cluster(
                id, name, provider, by, phase, secretHash, since, nodes, upgrade, parameters, rotation, next);
    }

    /** Returns the node that should get a host's data, or empty if there is none or it is being removed. */
    public Optional<Node> successorOf(HostId host) {
        return handovers.stream()
                .filter(handover -> handover.host().equals(host))
                .findFirst()
                .map(Handover::successor)
                .flatMap(this::node)
                .filter(node -> node.stage() != Stage.LEAVING);
    }

    /** Returns the provider version that the given node should currently run. */
    public Provider providerOf(HostId host) {
        return upgrade.steps().stream()
                .filter(step -> step.host().equals(host))
                .map(UpgradeProgress.Step::version)
                .findFirst()
                .orElse(provider);
    }

    /**
     * Returns the node that is currently being upgraded, or empty if there is none. Nodes that are leaving are skipped.
     */
    public Optional<HostId> upgrading() {
        return upgrade.steps().stream()
                .filter(step -> step.version().equals(provider))
                .map(UpgradeProgress.Step::host)
                .filter(host ->
                        node(host).filter(node -> node.stage() == Stage.JOINED).isPresent())
                .findFirst();
    }
}
