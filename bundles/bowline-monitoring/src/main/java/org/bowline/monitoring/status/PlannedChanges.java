package org.bowline.monitoring.status;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;

/**
 * What the running operations are doing to hosts and nodes. The states that follow from that are not incidents.
 *
 * @param restarting the hosts that may be unreachable, because they are being rebooted or updated
 * @param clusterIsChanging whether an operation on the cluster is in progress, and shows what each node waits for
 * @param nodes the nodes of the cluster; empty if there is none
 * @param rebooting those of the restarting hosts that also stop Kubernetes
 */
record PlannedChanges(
        Set<HostId> restarting, boolean clusterIsChanging, List<ClusterView.Node> nodes, Set<HostId> rebooting) {
    /** Updated modules read the cluster's objects again, which took four seconds on a busy host. */
    private static final Duration SETTLING = Duration.ofSeconds(20);

    /** A restarted agent is unhealthy for a moment, before it reports on its update again. */
    private static final Duration UNHEALTHY_RESTART = Duration.ofMinutes(5);

    private static final Set<NodeState> CHANGING = EnumSet.of(
            NodeState.WAITING, NodeState.JOINING, NodeState.UPGRADING, NodeState.ROTATING, NodeState.LEAVING);
    private static final Set<ClusterView.State> IN_PROGRESS = EnumSet.of(
            ClusterView.State.FORMING,
            ClusterView.State.SCALING,
            ClusterView.State.UPGRADING,
            ClusterView.State.ROTATING);

    /** Creates changes without a reboot. */
    PlannedChanges(Set<HostId> updating, boolean clusterIsChanging, List<ClusterView.Node> nodes) {
        this(updating, clusterIsChanging, nodes, Set.of());
    }

    /** Returns the nodes without any planned change. */
    static PlannedChanges none(Optional<ClusterView.Details> cluster) {
        return new PlannedChanges(Set.of(), false, nodesOf(cluster));
    }

    private static List<ClusterView.Node> nodesOf(Optional<ClusterView.Details> cluster) {
        return cluster.map(ClusterView.Details::nodes).orElse(List.of());
    }

    static PlannedChanges of(
            List<HostRow> hosts,
            Set<HostId> rebooting,
            Optional<RolloutView> rollout,
            Optional<ClusterView.Details> cluster) {
        Set<HostId> restarting = new HashSet<>(rebooting);
        rollout.ifPresent(one -> restarting.addAll(updating(one, hosts, Instant.now())));
        boolean changing =
                cluster.filter(one -> IN_PROGRESS.contains(one.state())).isPresent();
        return new PlannedChanges(restarting, changing, nodesOf(cluster), rebooting);
    }

    /**
     * Returns the hosts that a rollout is updating or has just updated. A rollout marks a host as unreachable if its
     * agent takes too long to restart, which ends the exemption.
     */
    static Set<HostId> updating(RolloutView rollout, List<HostRow> hosts, Instant now) {
        Set<HostId> updating = new HashSet<>();
        for (HostRollout lane : rollout.lanes()) {
            String health = hosts.stream()
                    .filter(host -> host.id().equals(lane.host()))
                    .map(host -> host.health().state())
                    .findFirst()
                    .orElse("unreachable");
            Duration age = Duration.between(lane.since(), now).abs(); // clocks may differ
            boolean blocked =
                    health.equals("unhealthy") && (lane.reason().isPresent() || age.compareTo(UNHEALTHY_RESTART) > 0);
            boolean exempt = switch (lane.state()) {
                case STAGING -> isRunning(rollout) && !blocked; // a full disk blocks it forever
                case INSTALLING -> isRunning(rollout);
                case DONE -> age.compareTo(SETTLING) < 0 && !health.equals("unreachable");
                case WAITING, AWAY, RETURNED, REFUSED -> false;
            };
            if (exempt) {
                updating.add(lane.host());
            }
        }
        return updating;
    }

    static boolean isRunning(RolloutView rollout) {
        return rollout.state() == RolloutView.State.RUNNING;
    }

    /** Returns whether a node is being changed or restarted, and no other node has a problem. */
    boolean explainsTheNodes() {
        return othersWork() && nodes.stream().anyMatch(this::isPlanned);
    }

    /**
     * Returns the nodes that are being restarted, or are starting for any reason. It is empty if another node has a
     * problem. A node that takes too long to start fails, which ends this exemption.
     */
    List<ClusterView.Node> starting() {
        if (!othersWork()) {
            return List.of();
        }
        return nodes.stream()
                .filter(node -> reportsStarting(node) || isRestarting(node))
                .toList();
    }

    /** Returns whether a voter that the majority needs is being rebooted, which stops Kubernetes. */
    boolean stopsKubernetes() {
        List<ClusterView.Node> voters = voters();
        return voters.size() <= 2 && voters.stream().anyMatch(voter -> rebooting.contains(voter.host()));
    }

    /** Returns whether at least half of the voters are unreachable. After a recovery, the lost nodes do not vote. */
    boolean lacksMajority() {
        List<ClusterView.Node> voters = voters();
        long away =
                voters.stream().filter(node -> node.state() == NodeState.AWAY).count();
        return away > 0 && 2 * away >= voters.size();
    }

    /** Returns whether there is a cluster, and all of its control-plane nodes are unreachable. */
    boolean lacksControlPlane() {
        List<ClusterView.Node> controlPlane = nodes.stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                .toList();
        return !controlPlane.isEmpty() && controlPlane.stream().allMatch(node -> node.state() == NodeState.AWAY);
    }

    private List<ClusterView.Node> voters() {
        return nodes.stream().filter(ClusterView.Node::deciding).toList();
    }

    /** A node that reports nothing also counts as starting, but no time limit makes it fail. */
    private static boolean reportsStarting(ClusterView.Node node) {
        return node.state() == NodeState.STARTING && !node.reason().isEmpty();
    }

    private boolean othersWork() {
        return nodes.stream()
                .filter(node -> !isPlanned(node))
                .allMatch(node -> node.state() == NodeState.RUNNING || node.state() == NodeState.STARTING);
    }

    private boolean isRestarting(ClusterView.Node node) {
        return restarting.contains(node.host()) && node.state() != NodeState.FAILED;
    }

    private boolean isPlanned(ClusterView.Node node) {
        return (clusterIsChanging && CHANGING.contains(node.state())) || isRestarting(node);
    }
}
