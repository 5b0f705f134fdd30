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
import org.bowline.api.RefusalType;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.cluster.host.RoleReport;
import org.bowline.cluster.leader.RoleReports;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/** Checks whether a cluster change is allowed, based on a single snapshot. Never blocks. */
public final class ClusterChangeChecks {
    public static final RefusalType OTHERS_JOINING = RefusalType.of(
            "control-plane-joining",
            409,
            "The node cannot leave until another has joined",
            "Wait for the control-plane nodes that are joining. If none of them can, add another or delete the cluster.");

    private final Snapshot snapshot;
    private final GroupView view;
    private final Map<HostId, HostRow> rows;
    private final RoleReports reports;

    /** @param rows the table of linked hosts */
    public ClusterChangeChecks(Snapshot snapshot, List<HostRow> rows, RoleReports reports) {
        this.reports = reports;
        this.snapshot = snapshot;
        this.view = snapshot.view();
        this.rows = rows.stream().collect(Collectors.toMap(HostRow::id, Function.identity()));
    }

    /** Returns the reason why this host cannot create a cluster, if any. */
    public Optional<Reason> toCreate() {
        Optional<Cluster> existing = snapshot.cluster();
        if (existing.isPresent()) {
            return existing.get().phase() == Cluster.Phase.DELETING
                    ? reason(
                            Refusal.CLUSTER_DELETING,
                            existing.get().name() + " is being deleted on "
                                    + view.name(existing.get().by()))
                    : reason(
                            Refusal.CLUSTER_EXISTS,
                            "The existing cluster is " + existing.get().name());
        }
        return view.cannotChange(Instant.now());
    }

    /** Returns the reason why this host cannot add or remove nodes, if any. */
    public Optional<Reason> toChange() {
        Optional<Cluster> existing = snapshot.cluster();
        if (existing.isEmpty()) {
            return reason(Refusal.NO_CLUSTER, "All linked hosts are Ready");
        }
        Cluster cluster = existing.get();
        if (cluster.phase() == Cluster.Phase.DELETING) {
            return reason(Refusal.CLUSTER_DELETING, cluster.name() + " is being deleted");
        }
        Set<HostId> needed = needed(cluster);
        return view.voter() && needed.stream().noneMatch(this::reachable)
                ? reason(
                        Refusal.CONTROL_PLANE_LOST,
                        names(needed)
                                + " cannot be reached. If no control-plane node returns, restore a site backup, or delete the cluster")
                : toLead(cluster);
    }

    /**
     * Returns the nodes that can admit and remove other nodes: the control-plane nodes that have joined, or all leaders
     * if none has joined yet.
     */
    private static Set<HostId> needed(Cluster cluster) {
        Set<HostId> up = cluster.nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                .filter(node -> node.stage() == Cluster.Stage.JOINED || node.stage() == Cluster.Stage.LEAVING)
                .map(Node::host)
                .collect(Collectors.toUnmodifiableSet());
        return up.isEmpty() ? cluster.leaders() : up;
    }

    /** Returns the reason why this host cannot delete the cluster, if any. */
    public Optional<Reason> toDelete() {
        Optional<Cluster> found = snapshot.cluster();
        if (found.isEmpty()) {
            return reason(Refusal.NO_CLUSTER, "All linked hosts are Ready");
        }
        Cluster cluster = found.get();
        if (cluster.phase() != Cluster.Phase.DELETING) {
            return toLead(cluster);
        }
        // Another host may finish the deletion if the host that started it is unreachable or no longer a voter.
        boolean available = cluster.by().equals(view.self()) || reachable(cluster.by());
        boolean inProgress = available && view.voters().contains(cluster.by());
        return inProgress
                ? reason(Refusal.CLUSTER_DELETING, view.name(cluster.by()) + " is already deleting the cluster")
                : view.cannotChange(Instant.now());
    }

    private Optional<Reason> toLead(Cluster cluster) {
        Set<HostId> leaders = cluster.leaders(view.voters());
        return leaders.contains(view.self())
                ? view.cannotChange(Instant.now())
                : reason(Refusal.USE_THE_LEADER, "Make this change on a control-plane node: " + names(leaders));
    }

    /** Returns the reason why the host cannot join the cluster now, if any. */
    public Optional<Reason> toAdd(HostId host) {
        HostRow row = rows.get(host);
        if (row == null) {
            return reason(Refusal.HOST_UNKNOWN, host + " is not linked");
        }
        if (snapshot.node(host).isPresent()) {
            return reason(Refusal.IN_USE, row.name() + " is already in the cluster");
        }
        if (!reachable(host)) {
            return reason(
                    Refusal.PEER_UNREACHABLE,
                    row.name() + " is unreachable " + row.health().reason());
        }
        if (snapshot.leaving().containsKey(host)) {
            return reason(Refusal.IN_USE, row.name() + " is still leaving a previous cluster");
        }
        return row.content().state().equals("synced")
                ? Optional.empty()
                : reason(Refusal.HOST_NOT_SYNCED, syncStatus(row));
    }

    /** Describes why a host is not synced. A host reports no reason if its sync is progressing normally. */
    private static String syncStatus(HostRow row) {
        HostRow.Cell content = row.content();
        String status = row.name()
                + (content.state().equals("syncing")
                        ? " is still syncing (" + content.percent() + " %)"
                        : " is not synced");
        return content.reason().isBlank() ? status : status + ": " + content.reason();
    }

    /** Returns the reason why the node cannot be replaced now, if any. */
    public Optional<Reason> toReplace(Node node) {
        return node.first() && node.stage() == Cluster.Stage.JOINING
                ? reason(
                        noOtherRunning(node.host()),
                        view.name(node.host()) + " is bootstrapping the cluster, and no other node is running yet")
                : Optional.empty();
    }

    /** Returns the reason why the node cannot be removed now, if any. */
    public Optional<Reason> toRemove(HostId host) {
        Optional<Node> existing = snapshot.node(host);
        if (existing.isEmpty()) {
            return reason(Refusal.HOST_UNKNOWN, view.name(host) + " is not in the cluster");
        }
        if (existing.get().role() == NodeRole.WORKER) {
            return Optional.empty();
        }
        boolean began = existing.get().stage() != Cluster.Stage.WAITING; // a waiting node has no data yet
        List<Node> remaining = snapshot.cluster().orElseThrow().nodes().stream()
                .filter(Node::leads)
                .filter(node -> !began || node.stage() == Cluster.Stage.JOINED)
                .filter(node -> !node.host().equals(host))
                .filter(node -> view.voters().contains(node.host()))
                .toList();
        if (remaining.isEmpty()) {
            return reason(noOtherRunning(host), describeLastNode(host));
        }
        List<String> lost = remaining.stream()
                .filter(node -> !reachable(node.host()) || hasLostItsVote(node))
                .map(node -> view.name(node.host()))
                .toList();
        return 2 * lost.size() < remaining.size()
                ? Optional.empty()
                : reason(
                        Refusal.CONTROL_PLANE_LOST,
                        "Removing " + view.name(host) + " would leave no quorum. Unavailable control-plane nodes: "
                                + String.join(", ", lost));
    }

    /**
     * A host that cannot open the group's state reports nothing. This host's own report can be outdated just after a
     * takeover, and {@link #toChange} checks its vote.
     */
    private boolean hasLostItsVote(Node node) {
        return node.stage() == Cluster.Stage.JOINED
                && !node.host().equals(view.self())
                && reports.report(node.host()).filter(RoleReport::voter).isEmpty();
    }

    private String describeLastNode(HostId host) {
        Set<HostId> replaced = snapshot.cluster().orElseThrow().nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE && node.evacuating())
                .map(Node::host)
                .filter(other -> !other.equals(host))
                .collect(Collectors.toSet());
        return replaced.isEmpty()
                ? "No control-plane node other than " + view.name(host) + " is running"
                : view.name(host) + " is the only control-plane node that is not leaving. To keep " + names(replaced)
                        + " instead, first cancel the cluster's operation with op:cancel";
    }

    /** Chooses the refusal, so that its fix does not ask for a node that has already been added. */
    private RefusalType noOtherRunning(HostId host) {
        boolean added = snapshot.cluster().orElseThrow().nodes().stream()
                .filter(node -> node.leads() && node.stage() != Cluster.Stage.JOINED)
                .anyMatch(node -> !node.host().equals(host) && reachable(node.host()));
        return added ? OTHERS_JOINING : Refusal.CONTROL_PLANE_LAST;
    }

    /** Whether a reachable node has yet to carry out its latest assignment. */
    boolean isStarting(Cluster cluster, Node node) {
        RoleState.State state =
                reports.role(cluster, node).map(RoleState::state).orElse(RoleState.State.STARTING);
        return reachable(node.host()) && state == RoleState.State.STARTING;
    }

    boolean hasFailed(Cluster cluster, HostId host) {
        return reports.report(host)
                .filter(report -> report.is(cluster.id(), RoleState.State.FAILED))
                .isPresent();
    }

    boolean reachable(HostId host) {
        HostRow row = rows.get(host);
        return row != null && !row.health().state().equals("unreachable");
    }

    private String names(Set<HostId> hosts) {
        return hosts.stream().map(view::name).sorted().collect(Collectors.joining(", "));
    }

    private static Optional<Reason> reason(RefusalType refusal, String detail) {
        return Optional.of(new Reason(refusal, detail));
    }
}
