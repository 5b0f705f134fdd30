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
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * The group's one cluster, as the log has it: the value at {@link #KEY} of the slice {@link #SLICE}. It says what is
 * wanted; hosts and leaders move towards it. The module of clusters alone writes it.
 *
 * @param id names it, random
 * @param name what people call it
 * @param provider what its roles run, or are being upgraded to
 * @param by the control-plane node on which it was created; once it is being deleted, the host on which that was asked
 *     for, or that took its place, and which alone leads from then on
 * @param phase how far it is
 * @param secretHash SHA-256 of the cluster's secret, as hex; the secret itself never enters the log
 * @param since when it was created, by the clock of {@code by}
 * @param nodes the hosts that have a role in it, in the order in which they join
 * @param upgrade which of them still run another version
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
        UpgradeProgress upgrade) {
    /** The slice of the module of clusters. */
    public static final String SLICE = "cluster";

    /** The key of the one cluster; there is no value if there is none. */
    public static final String KEY = "current";

    public Cluster {
        nodes = List.copyOf(nodes);
        upgrade = Objects.requireNonNullElse(upgrade, UpgradeProgress.NONE); // an older release
    }

    /** How far a cluster is. */
    public enum Phase {
        /** Some of its first nodes have not come up yet. */
        @JsonProperty("forming")
        FORMING,
        /** All of its first nodes came up. */
        @JsonProperty("running")
        RUNNING,
        /** Its hosts go back to Ready. */
        @JsonProperty("deleting")
        DELETING
    }

    /** How far a node is. */
    public enum Stage {
        /** Wanted; others join before it, or it cannot be reached. */
        @JsonProperty("waiting")
        WAITING,
        /** Its turn has come: it starts what its role runs. */
        @JsonProperty("joining")
        JOINING,
        /** It said that its role runs. */
        @JsonProperty("joined")
        JOINED,
        /** It is to go: the others take leave of it first. */
        @JsonProperty("leaving")
        LEAVING
    }

    /**
     * What the roles of a cluster run.
     *
     * @param driver name of the {@link RoleDriver}
     * @param content the content bundle that the driver runs; null if it needs none
     * @param title for people, such as {@code etcd 3.4}
     * @param images the {@link RoleDriver#images} of the content when this version was chosen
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
     * One host's part.
     *
     * @param host which one
     * @param link its link number when it was given the role
     * @param role what it is
     * @param first whether it began the cluster, which all others joined
     * @param stage how far it is
     * @param why it did not join or leave when it was tried last; empty if nothing went wrong
     * @param restarts how often an operator has asked to restart what it runs
     */
    public record Node(HostId host, long link, NodeRole role, boolean first, Stage stage, String why, int restarts) {
        /** The same node, further on. */
        public Node to(Stage next, String reason) {
            return new Node(host, link, role, first, next, reason, restarts);
        }

        /** The same node, which is to restart once more. */
        public Node restarted() {
            return new Node(host, link, role, first, stage, why, restarts + 1);
        }

        /** Whether it is a control-plane node that stays one. */
        @JsonIgnore
        public boolean leads() {
            return role == NodeRole.CONTROL_PLANE && stage != Stage.LEAVING;
        }
    }

    /** The part of that host; empty if it has none. */
    public Optional<Node> node(HostId host) {
        return nodes.stream().filter(node -> node.host().equals(host)).findFirst();
    }

    /** Those who lead the group, each of them as much as the others. */
    public Set<HostId> leaders() {
        return phase == Phase.DELETING
                ? Set.of(by)
                : nodes.stream().filter(Node::leads).map(Node::host).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Those of them who do lead: who decides in the group. If none of them does, as after a takeover by another host,
     * all who decide.
     *
     * @param voters those who decide
     */
    public Set<HostId> leaders(Set<HostId> voters) {
        Set<HostId> deciding = leaders().stream().filter(voters::contains).collect(Collectors.toUnmodifiableSet());
        return deciding.isEmpty() ? Set.copyOf(voters) : deciding;
    }

    /** The same cluster, whose secret has that hash. */
    public Cluster withSecret(String hash) {
        return new Cluster(id, name, provider, by, phase, hash, since, nodes, upgrade);
    }

    /** The same cluster, which that host deletes. */
    public Cluster deletedBy(HostId host) {
        return new Cluster(id, name, provider, host, Phase.DELETING, secretHash, since, nodes, upgrade);
    }

    /** The same cluster with other nodes. */
    public Cluster with(Phase next, List<Node> others) {
        Set<HostId> hosts = others.stream().map(Node::host).collect(Collectors.toSet());
        List<UpgradeProgress.Step> steps = upgrade.steps().stream()
                .filter(step -> hosts.contains(step.host()))
                .toList();
        return new Cluster(id, name, provider, by, next, secretHash, since, others, upgrade.with(steps));
    }

    /** The same cluster with another version, or further on its way to it. */
    public Cluster with(Provider version, UpgradeProgress progress) {
        return new Cluster(id, name, version, by, phase, secretHash, since, nodes, progress);
    }

    /** The version that this node is to run now. */
    public Provider providerOf(HostId host) {
        return upgrade.steps().stream()
                .filter(step -> step.host().equals(host))
                .map(UpgradeProgress.Step::version)
                .findFirst()
                .orElse(provider);
    }

    /** The node that has its turn in an upgrade; empty if none has. One that leaves is not waited for. */
    public Optional<HostId> upgrading() {
        return upgrade.steps().stream()
                .filter(step -> step.version().equals(provider))
                .map(UpgradeProgress.Step::host)
                .filter(host ->
                        node(host).filter(node -> node.stage() == Stage.JOINED).isPresent())
                .findFirst();
    }
}
