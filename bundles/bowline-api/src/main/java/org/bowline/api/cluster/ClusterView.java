package org.bowline.api.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;

/**
 * This host's view of the group's cluster, and of the hosts and providers that are available for clustering.
 *
 * @param cluster the cluster; empty if the group has none
 * @param hosts the linked hosts that are not in the cluster
 * @param providers the providers that a new cluster could run
 * @param cannotCreate why "Create cluster" is disabled on this host; empty if it is allowed
 * @param cannotChange why this host cannot add or remove nodes; empty if that is allowed
 * @param cannotDelete why "Delete" is disabled on this host; empty if it is allowed
 */
public record ClusterView(
        Optional<Details> cluster,
        List<Candidate> hosts,
        List<ProviderOption> providers,
        Optional<Reason> cannotCreate,
        Optional<Reason> cannotChange,
        Optional<Reason> cannotDelete) {
    public ClusterView {
        hosts = List.copyOf(hosts);
        providers = List.copyOf(providers);
    }

    /**
     * Returns whether the cluster has settled, meaning that no node is joining, leaving, starting or being upgraded. An
     * unreachable node is ignored unless it is the one being upgraded.
     */
    public boolean settled() {
        return cluster.stream().allMatch(Details::settled) && hosts.stream().noneMatch(Candidate::isLeaving);
    }

    /**
     * An existing cluster.
     *
     * @param id the id of the cluster and of its operation; unlike {@link Cluster#id}, it never changes
     * @param state the state of the cluster
     * @param provider the title of the provider that the nodes run
     * @param driver the name of the {@link RoleDriver}
     * @param content the content item that the driver runs; empty if it does not need one
     * @param previous the title of the version that a rollback would restore; empty if there is none
     * @param by the host that created the cluster or is deleting it
     * @param warning a warning about an even number of control-plane nodes; empty if the number is odd
     * @param parameters the value of each parameter by name
     * @param parameterDefinitions the driver's parameters; empty while the driver is unavailable on this host
     * @param hasCredentials whether the driver offers {@linkplain Clusters#credentials credentials}
     * @param health the driver's assessment; empty if it has none, or no reachable node reports it
     * @param pending what the current change still has to do apart from adding and removing nodes, one sentence each
     * @param afterTheft what users have to do themselves because hosts of this cluster were stolen
     */
    public record Details(
            String id,
            String name,
            State state,
            String provider,
            String driver,
            Optional<Digest> content,
            Optional<String> previous,
            HostId by,
            Instant since,
            String warning,
            List<Node> nodes,
            Map<String, String> parameters,
            List<ClusterParameter> parameterDefinitions,
            boolean hasCredentials,
            Optional<ClusterHealth> health,
            List<String> pending,
            List<String> afterTheft) {
        private static final int MAX_NAMED_NODES = 3;

        public Details {
            nodes = List.copyOf(nodes);
            parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
            parameterDefinitions = List.copyOf(parameterDefinitions);
            pending = List.copyOf(pending);
            afterTheft = List.copyOf(afterTheft);
        }

        /**
         * Returns why a running cluster is degraded, such as {@code b is unreachable}. This is the driver's root cause
         * if it has one. Otherwise, unreachable and failed nodes are named first, because they usually cause the
         * problems that other nodes report. Empty if every node is healthy or the state is not {@link State#RUNNING}.
         */
        @JsonProperty
        public Optional<String> degraded() {
            Optional<String> cause = health.map(ClusterHealth::reason).filter(reason -> !reason.isEmpty());
            return state == State.RUNNING ? cause.or(this::nodeProblems) : Optional.empty();
        }

        private Optional<String> nodeProblems() {
            // A node that works is also starting while it waits for its turn in a change. The driver knows which it is.
            List<String> starting = health.isPresent() ? List.of() : describe(NodeState.STARTING, " is not ready");
            List<String> problems = Stream.of(
                            describe(NodeState.AWAY, " is unreachable"),
                            describe(NodeState.FAILED, " has failed"),
                            describe(NodeState.UNHEALTHY, " is unhealthy"),
                            starting,
                            describe(NodeState.ROTATING, " still has to replace its keys"),
                            describe(NodeState.RUNNING, " reports a problem"))
                    .flatMap(List::stream)
                    .toList();
            if (problems.isEmpty()) {
                return Optional.empty();
            }
            int shown = Math.min(problems.size(), MAX_NAMED_NODES);
            String others = shown == problems.size() ? "" : ", and " + (problems.size() - shown) + " more";
            return Optional.of(String.join(", ", problems.subList(0, shown)) + others);
        }

        private List<String> describe(NodeState wanted, String problem) {
            return nodes.stream()
                    .filter(node -> node.state() == wanted)
                    .filter(node ->
                            wanted != NodeState.RUNNING || !node.reason().isEmpty())
                    .map(node -> node.name() + problem)
                    .toList();
        }

        private boolean settled() {
            return state == State.UPGRADE_STOPPED
                    || (state == State.RUNNING
                            && nodes.stream()
                                    .noneMatch(node -> node.state() == NodeState.STARTING
                                            || node.state() == NodeState.UNHEALTHY
                                            || node.state() == NodeState.ROTATING));
        }
    }

    /** The state of a cluster. */
    public enum State {
        /** The initial nodes are starting. */
        @JsonProperty("forming")
        FORMING,
        /** All nodes have joined. */
        @JsonProperty("running")
        RUNNING,
        /** Nodes are being added or removed. */
        @JsonProperty("scaling")
        SCALING,
        /** The nodes are being upgraded to another version. */
        @JsonProperty("upgrading")
        UPGRADING,
        /**
         * The new version failed on one node. The upgrade waits until that node recovers or another version is
         * selected.
         */
        @JsonProperty("upgrade-stopped")
        UPGRADE_STOPPED,
        /** The nodes are replacing the cluster's keys. */
        @JsonProperty("rotating")
        ROTATING,
        /** The cluster is being deleted, and its hosts are returning to Ready. */
        @JsonProperty("deleting")
        DELETING
    }

    /**
     * A node of the cluster.
     *
     * @param host the host id
     * @param name the host name
     * @param address the IP address at which the other nodes reach this node
     * @param role the node's role
     * @param state the node's state
     * @param reason why the role is not running; empty if it is running
     * @param fix the suggested fix; empty if no action is needed
     * @param facts the information that the role publishes; see {@link RoleState#facts}. Empty while the node is
     *     unreachable
     * @param outdated the title of the older version that the node is still running; empty if the node is up to date
     * @param deciding whether the node is already a voter; every control-plane node eventually becomes one
     * @param cannotRemove why this host cannot remove the node; empty if that is allowed
     */
    public record Node(
            HostId host,
            String name,
            String address,
            NodeRole role,
            NodeState state,
            String reason,
            String fix,
            Map<String, String> facts,
            Optional<String> outdated,
            boolean deciding,
            Optional<Reason> cannotRemove) {
        public Node {
            facts = Map.copyOf(facts);
        }
    }

    /** The state of a node. */
    public enum NodeState {
        /** The node is waiting for other nodes to join first. */
        @JsonProperty("waiting")
        WAITING,
        /** The node is starting its role for the first time. */
        @JsonProperty("joining")
        JOINING,
        /** The node has already joined and is restarting its role. */
        @JsonProperty("starting")
        STARTING,
        /** The node was running, but fails a check. It is {@link #FAILED} if that lasts. */
        @JsonProperty("unhealthy")
        UNHEALTHY,
        /** The node is being upgraded to the cluster's version. */
        @JsonProperty("upgrading")
        UPGRADING,
        /** The node is replacing its keys. */
        @JsonProperty("rotating")
        ROTATING,
        /** The node's role is running. */
        @JsonProperty("running")
        RUNNING,
        /** The node's role has failed. */
        @JsonProperty("failed")
        FAILED,
        /** The node is unreachable. */
        @JsonProperty("away")
        AWAY,
        /** The node is leaving the cluster and returning to Ready. */
        @JsonProperty("leaving")
        LEAVING
    }

    /**
     * A linked host that is not in the cluster.
     *
     * @param host the host id
     * @param name the host name
     * @param address the IP address at which other hosts reach this host
     * @param self whether this is the local host, which must be a control-plane node of a new cluster
     * @param unfit why the host cannot be given a role now; empty if it can
     */
    public record Candidate(HostId host, String name, String address, boolean self, Optional<Reason> unfit) {
        /** Returns whether the host is still shutting down a previous role. */
        boolean isLeaving() {
            return unfit.filter(reason -> reason.refusal() == Refusal.IN_USE).isPresent();
        }
    }

    /**
     * A provider that can be selected for a cluster.
     *
     * @param driver the name of its {@link RoleDriver}
     * @param content the content item; empty if the driver does not need one
     * @param title a human-readable title
     * @param unfit why the provider cannot be run; empty if it can
     * @param parameters the parameters that its driver accepts
     */
    public record ProviderOption(
            String driver,
            Optional<Digest> content,
            String title,
            Optional<Reason> unfit,
            List<ClusterParameter> parameters) {
        public ProviderOption {
            parameters = List.copyOf(parameters);
        }
    }
}
