package org.bowline.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Phase;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.Candidate;
import org.bowline.api.cluster.ClusterView.Details;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.Handover;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.leader.RoleReports;
import org.bowline.cluster.plan.ClusterChangeChecks;
import org.bowline.cluster.plan.KeyPlans;
import org.bowline.cluster.plan.PlanTexts;
import org.bowline.cluster.state.ClusterIds;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/** Builds the views of the cluster from one snapshot. */
record ClusterViews(
        Snapshot snapshot,
        ClusterChangeChecks checks,
        RoleReports hosts,
        WorkloadChoices choices,
        RoleDrivers drivers) {
    ClusterView all() {
        return new ClusterView(
                snapshot.cluster().map(this::running),
                snapshot.view().members().stream()
                        .filter(member -> snapshot.node(member.id()).isEmpty())
                        .map(this::candidate)
                        .sorted(Comparator.comparing(Candidate::name))
                        .toList(),
                choices.known(),
                checks.toCreate(),
                checks.toChange(),
                checks.toDelete());
    }

    private Candidate candidate(Member member) {
        return new Candidate(
                member.id(),
                member.facts().name(),
                snapshot.address(member.id()),
                member.id().equals(snapshot.view().self()),
                checks.toAdd(member.id()));
    }

    private Details running(Cluster cluster) {
        List<ClusterView.Node> nodes =
                cluster.nodes().stream().map(node -> node(cluster, node)).toList();
        ClusterView.State state = state(cluster, nodes);
        return new Details(
                ClusterIds.original(cluster.id()),
                cluster.name(),
                state,
                cluster.provider().title(),
                cluster.provider().driver(),
                Optional.ofNullable(cluster.provider().content()),
                Optional.ofNullable(cluster.upgrade().previous()).map(Cluster.Provider::title),
                cluster.by(),
                cluster.since(),
                cluster.phase() == Phase.DELETING ? "" : PlanTexts.warning(cluster),
                nodes,
                cluster.parameters(),
                choices.parameters(cluster.provider().driver()),
                drivers.find(cluster.provider().driver())
                        .filter(RoleDriver::hasCredentials)
                        .isPresent(),
                hosts.health(cluster),
                pending(cluster, state),
                KeyPlans.manualSteps(cluster, snapshot.stolenFromCluster()));
    }

    private List<String> pending(Cluster cluster, ClusterView.State state) {
        List<String> pending = new ArrayList<>();
        for (Handover handover : cluster.handovers()) {
            if (!handover.copies().isEmpty()) {
                String progress = handover.why().isEmpty() ? "Waiting for the node to leave" : handover.why();
                pending.add("The volumes of " + snapshot.name(handover.host()) + " are not restored yet. " + progress);
            }
        }
        if (cluster.rotation().requested()) {
            pending.add("The key rotation has not started yet, so the old keys are still valid");
        } else if (cluster.rotation().running() && state != ClusterView.State.ROTATING) {
            pending.add("The key rotation has not finished, so the old keys may still be valid");
        }
        return cluster.phase() == Phase.DELETING ? List.of() : pending;
    }

    private static ClusterView.State state(Cluster cluster, List<ClusterView.Node> nodes) {
        Optional<HostId> upgrading = cluster.upgrading();
        if (upgrading.isPresent() && cluster.phase() != Phase.DELETING) {
            boolean failed = nodes.stream()
                    .anyMatch(node -> node.host().equals(upgrading.get()) && node.state() == NodeState.FAILED);
            return failed ? ClusterView.State.UPGRADE_STOPPED : ClusterView.State.UPGRADING;
        }
        boolean scaling = cluster.nodes().stream().anyMatch(node -> node.stage() != Stage.JOINED)
                || cluster.handovers().stream()
                        .anyMatch(handover -> !handover.copies().isEmpty());
        ClusterView.State scaled =
                cluster.rotation().unfinished() ? ClusterView.State.ROTATING : ClusterView.State.RUNNING;
        return switch (cluster.phase()) {
            case FORMING -> ClusterView.State.FORMING;
            case DELETING -> ClusterView.State.DELETING;
            case RUNNING -> scaling ? ClusterView.State.SCALING : scaled;
        };
    }

    private ClusterView.Node node(Cluster cluster, Node node) {
        Optional<RoleState> role = hosts.role(cluster, node).filter(last -> hosts.reachable(node.host()));
        NodeState state = state(cluster, node, role);
        Reason unreachable = new Reason(Refusal.PEER_UNREACHABLE, "The node is unreachable");
        boolean isUnreachable = state == NodeState.AWAY;
        String reason = node.why().isEmpty() ? role.map(RoleState::reason).orElse("") : node.why();
        Optional<String> rotation = hosts.keyRotation(cluster, node.host());
        if (rotation.isPresent()
                && (state == NodeState.RUNNING
                        || (state == NodeState.STARTING && cluster.rotation().running()))) {
            state = NodeState.ROTATING;
            reason =
                    reason.isEmpty() || reason.equals(rotation.get()) ? rotation.get() : rotation.get() + ". " + reason;
        } else if (snapshot.isStolen(node.host())) {
            reason = "The host was stolen, and is unlinked" + (reason.isEmpty() ? "" : ". " + reason);
        } else if (rotation.isPresent() && state == NodeState.LEAVING && holdsUpRotation(cluster, node)) {
            reason = (reason.isEmpty() ? "" : reason + ". ") + "Key rotation: " + rotation.get();
        }
        return new ClusterView.Node(
                node.host(),
                snapshot.name(node.host()),
                snapshot.address(node.host()),
                node.role(),
                state,
                isUnreachable ? unreachable.detail() + (reason.isEmpty() ? "" : ". " + reason) : reason,
                isUnreachable ? unreachable.fix() : role.map(RoleState::fix).orElse(""),
                role.map(RoleState::facts).orElse(Map.of()),
                Optional.of(cluster.providerOf(node.host()))
                        .filter(runs -> !runs.equals(cluster.provider()))
                        .map(Cluster.Provider::title),
                snapshot.view().voters().contains(node.host()),
                checks.toChange().or(() -> checks.toRemove(node.host())));
    }

    /** A leaving control-plane node keeps its old keys, and may be the only node that can report on the rotation. */
    private static boolean holdsUpRotation(Cluster cluster, Node leaving) {
        return leaving.role() == NodeRole.CONTROL_PLANE
                && cluster.phase() == Phase.RUNNING
                && cluster.rotation().running();
    }

    private NodeState state(Cluster cluster, Node node, Optional<RoleState> role) {
        if (!hosts.reachable(node.host()) && !snapshot.isStolen(node.host())) {
            return NodeState.AWAY;
        }
        if (cluster.phase() == Phase.DELETING || node.stage() == Stage.LEAVING) {
            return NodeState.LEAVING;
        }
        if (node.stage() == Stage.WAITING) {
            return node.why().isEmpty() ? NodeState.WAITING : NodeState.FAILED;
        }
        boolean upgrading = cluster.upgrading().equals(Optional.of(node.host()));
        // A key rotation restarts the components, which can make a check fail for a moment.
        boolean faulty = role.filter(last -> !last.fix().isEmpty()).isPresent()
                && !cluster.rotation().running();
        NodeState restarting = faulty ? NodeState.UNHEALTHY : NodeState.STARTING;
        NodeState starting = node.stage() == Stage.JOINED ? restarting : NodeState.JOINING;
        return switch (role.map(RoleState::state).orElse(RoleState.State.STARTING)) {
            case STARTING -> upgrading ? NodeState.UPGRADING : starting;
            case RUNNING -> NodeState.RUNNING;
            case FAILED -> NodeState.FAILED;
        };
    }
}
