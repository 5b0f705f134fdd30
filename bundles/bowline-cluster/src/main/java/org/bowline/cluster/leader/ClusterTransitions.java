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
import org.bowline.cluster.state.RollingUpgrade;

/**
 * What comes next for a cluster: the rules alone, without a clock or a thread.
 *
 * @param view of the group
 * @param hosts what they say
 */
record ClusterTransitions(Cluster cluster, GroupView view, ClusterHosts hosts) {
    /**
     * The one host that moves the cluster on: the first control-plane node that runs and decides. Two hosts that see
     * others as reachable may both think that they are it; each step can be taken twice, and each entry holds once.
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
     * Who is to decide in the group. Nobody is waited for who cannot be reached, unless it was wanted already: this
     * host may have started a moment ago, and heard of nobody yet. Who leaves decides until it has left: it may be the
     * last that runs.
     */
    Set<HostId> voters(Set<HostId> before) {
        Set<HostId> voters = new TreeSet<>();
        Stream<HostId> wanted = cluster.phase() == Phase.DELETING
                ? Stream.of(cluster.by())
                : cluster.nodes().stream()
                        .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                        .filter(node -> node.leads() || hosts.reachable(node.host()))
                        .map(Node::host);
        wanted.filter(host -> view.member(host).isPresent())
                .filter(host -> view.voters().contains(host) || hosts.reachable(host) || before.contains(host))
                .forEach(voters::add);
        return voters;
    }

    /**
     * The cluster with all that the hosts have come to by themselves.
     *
     * @param atOnce whether nodes start without being admitted
     */
    Cluster caughtUp(boolean atOnce) {
        List<Node> nodes = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            boolean up = node.stage() == Stage.JOINING && hosts.runsAsWanted(cluster, node);
            boolean starts = atOnce && node.stage() == Stage.WAITING && hosts.reachable(node.host());
            nodes.add(up ? node.to(Stage.JOINED, "") : starts ? node.to(Stage.JOINING, "") : node);
        }
        boolean formed = nodes.stream().allMatch(node -> node.stage() == Stage.JOINED);
        Phase next = cluster.phase() == Phase.FORMING && formed ? Phase.RUNNING : cluster.phase();
        return RollingUpgrade.advance(
                cluster.with(next, nodes), node -> hosts.role(cluster, node).map(RoleState::state), hosts::reachable);
    }

    /**
     * Who may join now, the first of them first. Control-plane nodes come one by one, before the workers; one that
     * failed before goes last, so that it holds up nobody.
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
     * Who may leave now, the first of them first: any worker; a control-plane node as soon as nobody is about to take
     * its place, or at once if it cannot be reached, and never the last that came up: what it holds would be gone. One
     * that failed before goes last.
     *
     * @param atOnce whether nodes start without being admitted. Then it is enough that another control-plane node
     *     decides and has begun its role: its pods may wait for those of the node that leaves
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
        boolean othersDecide = leaders.stream()
                .filter(node -> node.leads() && view.voters().contains(node.host()))
                .anyMatch(node -> hosts.reachable(node.host())
                        && hosts.role(cluster, node).isPresent());
        boolean replaceable =
                atOnce ? othersDecide : othersRun && leaders.stream().noneMatch(this::isComing);
        return stage(Stage.LEAVING)
                .filter(node ->
                        node.role() == NodeRole.WORKER || (hosts.reachable(node.host()) ? replaceable : !up.isEmpty()))
                .sorted(Comparator.comparing((Node node) -> !node.why().isEmpty())
                        .thenComparing(node -> hosts.reachable(node.host())))
                .toList();
    }

    /** Who failed before is not waited for. Who has its turn keeps it while it is unheard, until it is taken back. */
    private boolean isComing(Node node) {
        return node.stage() == Stage.JOINING
                || node.stage() == Stage.WAITING && node.why().isEmpty() && hosts.reachable(node.host());
    }

    /** Those that are at that stage. */
    Stream<Node> stage(Stage stage) {
        return cluster.nodes().stream().filter(node -> node.stage() == stage);
    }
}
