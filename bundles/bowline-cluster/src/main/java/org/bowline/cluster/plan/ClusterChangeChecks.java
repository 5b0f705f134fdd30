package org.bowline.cluster.plan;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/** Why the cluster cannot be changed in some way, as of one moment. No call waits. */
public final class ClusterChangeChecks {
    private final Snapshot snapshot;
    private final GroupView view;
    private final Map<HostId, HostRow> rows;

    /** @param rows the table of linked hosts */
    public ClusterChangeChecks(Snapshot snapshot, List<HostRow> rows) {
        this.snapshot = snapshot;
        this.view = snapshot.view();
        this.rows = rows.stream().collect(Collectors.toMap(HostRow::id, Function.identity()));
    }

    /** Why no cluster can be created on this host. */
    public Optional<Reason> toCreate() {
        Optional<Cluster> there = snapshot.cluster();
        if (there.isPresent()) {
            return there.get().phase() == Cluster.Phase.DELETING
                    ? reason(
                            Refusal.CLUSTER_DELETING,
                            there.get().name() + " is being deleted on "
                                    + view.name(there.get().by()))
                    : reason(
                            Refusal.CLUSTER_EXISTS,
                            "It is called " + there.get().name());
        }
        return view.cannotChange(Instant.now());
    }

    /** Why no host can be added or removed on this host. */
    public Optional<Reason> toChange() {
        Optional<Cluster> there = snapshot.cluster();
        if (there.isEmpty()) {
            return reason(Refusal.NO_CLUSTER, "All linked hosts are free");
        }
        Cluster cluster = there.get();
        if (cluster.phase() == Cluster.Phase.DELETING) {
            return reason(Refusal.CLUSTER_DELETING, cluster.name() + " is being deleted");
        }
        Set<HostId> needed = needed(cluster);
        return view.voter() && needed.stream().noneMatch(this::reachable)
                ? reason(
                        Refusal.CONTROL_PLANE_LOST,
                        names(needed) + " cannot be reached: delete the cluster if none of these returns")
                : toLead(cluster);
    }

    /** Those who could let others in and out: the control-plane nodes that came up, if any did. */
    private static Set<HostId> needed(Cluster cluster) {
        Set<HostId> up = cluster.nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                .filter(node -> node.stage() == Cluster.Stage.JOINED || node.stage() == Cluster.Stage.LEAVING)
                .map(Node::host)
                .collect(Collectors.toUnmodifiableSet());
        return up.isEmpty() ? cluster.leaders() : up;
    }

    /** Why the cluster cannot be deleted on this host. */
    public Optional<Reason> toDelete() {
        Optional<Cluster> found = snapshot.cluster();
        if (found.isEmpty()) {
            return reason(Refusal.NO_CLUSTER, "All linked hosts are free");
        }
        Cluster cluster = found.get();
        if (cluster.phase() != Cluster.Phase.DELETING) {
            return toLead(cluster);
        }
        // Somebody else may end what a host began that does not return, or that follows since.
        boolean there = cluster.by().equals(view.self()) || reachable(cluster.by());
        boolean underWay = there && view.voters().contains(cluster.by());
        return underWay
                ? reason(Refusal.CLUSTER_DELETING, view.name(cluster.by()) + " deletes it")
                : view.cannotChange(Instant.now());
    }

    private Optional<Reason> toLead(Cluster cluster) {
        Set<HostId> leaders = cluster.leaders(view.voters());
        return leaders.contains(view.self())
                ? view.cannotChange(Instant.now())
                : reason(Refusal.USE_THE_LEADER, "Do it on a control-plane node: " + names(leaders));
    }

    /** Why that host can get no role now. */
    public Optional<Reason> toTake(HostId host) {
        HostRow row = rows.get(host);
        if (row == null) {
            return reason(Refusal.HOST_UNKNOWN, host + " is not linked");
        }
        if (snapshot.node(host).isPresent()) {
            return reason(Refusal.IN_USE, row.name() + " is in the cluster already");
        }
        if (!reachable(host)) {
            return reason(
                    Refusal.PEER_UNREACHABLE,
                    row.name() + " is unreachable " + row.health().reason());
        }
        if (snapshot.leaving().containsKey(host)) {
            return reason(Refusal.IN_USE, row.name() + " still ends its part of a cluster before");
        }
        return row.content().state().equals("synced")
                ? Optional.empty()
                : reason(
                        Refusal.HOST_NOT_SYNCED,
                        row.name() + ": " + row.content().reason());
    }

    /** Why no other host can take that node's place now. */
    public Optional<Reason> toReplace(Node node) {
        return node.first() && node.stage() == Cluster.Stage.JOINING
                ? reason(
                        Refusal.CONTROL_PLANE_LAST,
                        view.name(node.host()) + " begins the cluster, and no other node is up yet")
                : Optional.empty();
    }

    /** Why that node cannot be scaled down now. */
    public Optional<Reason> toRelease(HostId host) {
        Optional<Node> there = snapshot.node(host);
        if (there.isEmpty()) {
            return reason(Refusal.HOST_UNKNOWN, view.name(host) + " is not in the cluster");
        }
        if (there.get().role() == NodeRole.WORKER) {
            return Optional.empty();
        }
        boolean began = there.get().stage() != Cluster.Stage.WAITING; // else it holds nothing
        List<Node> left = snapshot.cluster().orElseThrow().nodes().stream()
                .filter(Node::leads)
                .filter(node -> !began || node.stage() == Cluster.Stage.JOINED)
                .filter(node -> !node.host().equals(host))
                .filter(node -> view.voters().contains(node.host()))
                .toList();
        if (left.isEmpty()) {
            return reason(Refusal.CONTROL_PLANE_LAST, "Beside " + view.name(host) + " no control-plane node is up");
        }
        List<String> lost = left.stream()
                .filter(node -> !reachable(node.host()))
                .map(node -> view.name(node.host()))
                .toList();
        return 2 * lost.size() < left.size()
                ? Optional.empty()
                : reason(
                        Refusal.CONTROL_PLANE_LOST,
                        "Without "
                                + view.name(host)
                                + " these would decide, and cannot be reached: "
                                + String.join(", ", lost));
    }

    boolean reachable(HostId host) {
        HostRow row = rows.get(host);
        return row != null && !row.health().state().equals("unreachable");
    }

    private String names(Set<HostId> hosts) {
        return hosts.stream().map(view::name).sorted().collect(Collectors.joining(", "));
    }

    private static Optional<Reason> reason(Refusal refusal, String detail) {
        return Optional.of(new Reason(refusal, detail));
    }
}
