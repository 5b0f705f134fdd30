package org.bowline.cluster.leader;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Phase;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.cluster.host.RoleReport;
import org.bowline.cluster.state.RollingUpgrade;

/**
 * Computes the next state of a cluster. Pure logic, with no clock or threads.
 *
 * @param view the current view of the group
 * @param hosts the status that the hosts report
 */
record ClusterTransitions(Cluster cluster, GroupView view, RoleReports hosts) {
    /**
     * Returns the host that reconciles the cluster: the first control-plane node that is running and is a voter. Two
     * hosts that disagree about reachability may both act. That is safe, because steps are idempotent and only one of
     * two conflicting commits succeeds.
     */
    Optional<HostId> acting() {
        if (cluster.phase() == Phase.DELETING) {
            return Optional.of(cluster.by());
        }
        return cluster.nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                .filter(node -> node.stage() == Stage.JOINED || node.stage() == Stage.LEAVING)
                .filter(node -> view.voters().contains(node.host()))
                .filter(node -> hosts.reachable(node.host()))
                .filter(node -> hosts.runs(node.host(), cluster.id()))
                .min(Comparator.comparing(node -> node.stage() == Stage.LEAVING))
                .map(Node::host)
                .or(view::leader);
    }

    /**
     * Returns the desired voters. An unreachable host is never added, but is kept if it is already a current or desired
     * voter, because this host may have only just started and not yet received any heartbeats. A departing node remains
     * a voter until it has left, because it may be the last one running.
     */
    Set<HostId> voters(Set<HostId> before) {
        Set<HostId> voters = new TreeSet<>();
        Stream<HostId> desired = cluster.phase() == Phase.DELETING
                ? Stream.of(cluster.by())
                : cluster.nodes().stream()
                        .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                        .filter(node -> node.leads() || hosts.reachable(node.host()))
                        .map(Node::host);
        desired.filter(host -> view.member(host).isPresent())
                .filter(host -> view.voters().contains(host) || hosts.reachable(host) || before.contains(host))
                .forEach(voters::add);
        return voters;
    }

    /**
     * Returns the cluster updated with the progress that the hosts have reported.
     *
     * @param atOnce whether nodes start without being admitted
     */
    Cluster caughtUp(boolean atOnce) {
        List<Node> nodes = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            boolean up = node.stage() == Stage.JOINING && hosts.isUpToDate(cluster, node);
            boolean starts = atOnce && node.stage() == Stage.WAITING && hosts.reachable(node.host());
            nodes.add(up ? node.withStage(Stage.JOINED, "") : starts ? node.withStage(Stage.JOINING, "") : node);
        }
        boolean formed = nodes.stream().allMatch(node -> node.stage() == Stage.JOINED);
        Phase next = cluster.phase() == Phase.FORMING && formed ? Phase.RUNNING : cluster.phase();
        return RollingUpgrade.advance(
                cluster.with(next, nodes), node -> hosts.role(cluster, node).map(RoleState::state), hosts::reachable);
    }

    /**
     * Returns the nodes that may join now, in order. Control-plane nodes join one at a time, ahead of workers. Nodes
     * that have already failed go last so that they do not block the others.
     */
    List<Node> joining() {
        boolean busy = stage(Stage.JOINING).anyMatch(node -> node.role() == NodeRole.CONTROL_PLANE);
        return stage(Stage.WAITING)
                .filter(node -> hosts.reachable(node.host()))
                .filter(node -> !busy || node.role() == NodeRole.WORKER)
                .sorted(Comparator.comparing((Node node) -> !node.why().isEmpty())
                        .thenComparing(Node::role))
                .toList();
    }

    /**
     * Returns the nodes that may leave now, in order. A worker can always leave. A control-plane node leaves once its
     * replacements have finished joining, or immediately if it is unreachable. The last joined control-plane node never
     * leaves, because its data would be lost. Nodes that have already failed go last.
     *
     * @param atOnce whether nodes start without being admitted. If so, it is enough for another control-plane node to
     *     be a voter and to have started its role, because its pods may be waiting for the departing node's pods
     */
    List<Node> leaving(boolean atOnce) {
        List<Node> leaders = cluster.nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                .toList();
        List<HostId> up = leaders.stream()
                .filter(node -> node.stage() == Stage.JOINED)
                .map(Node::host)
                .toList();
        boolean othersRun = up.stream().anyMatch(host -> hosts.reachable(host) && hosts.runs(host, cluster.id()));
        boolean othersVote = leaders.stream()
                .filter(node -> node.leads() && view.voters().contains(node.host()))
                .filter(node ->
                        hosts.report(node.host()).filter(RoleReport::voter).isPresent())
                .anyMatch(node -> hosts.reachable(node.host())
                        && hosts.role(cluster, node).isPresent());
        boolean replaceable =
                atOnce ? othersVote : othersRun && leaders.stream().noneMatch(this::isAboutToJoin);
        return stage(Stage.LEAVING)
                .filter(node ->
                        node.role() == NodeRole.WORKER || (hosts.reachable(node.host()) ? replaceable : !up.isEmpty()))
                .sorted(Comparator.comparing((Node node) -> !node.why().isEmpty())
                        .thenComparing(node -> hosts.reachable(node.host())))
                .toList();
    }

    /**
     * Whether the node is about to join. A node that has already failed does not count. A joining node counts until it
     * times out, even if it is unreachable.
     */
    private boolean isAboutToJoin(Node node) {
        return node.stage() == Stage.JOINING
                || (node.stage() == Stage.WAITING && node.why().isEmpty() && hosts.reachable(node.host()));
    }

    /** Returns the nodes at the given stage. */
    Stream<Node> stage(Stage stage) {
        return cluster.nodes().stream().filter(node -> node.stage() == stage);
    }
}
