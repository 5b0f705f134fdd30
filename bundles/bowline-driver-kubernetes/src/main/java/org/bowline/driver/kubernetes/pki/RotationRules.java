package org.bowline.driver.kubernetes.pki;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.driver.kubernetes.model.KeyReport;
import org.bowline.driver.kubernetes.model.KeyState;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;

/**
 * Decides from the nodes' reports how a key rotation continues. All methods are pure functions.
 *
 * <p>In each {@linkplain KeyState.Stage stage}, the nodes restart their daemons one at a time, control-plane nodes
 * first. The first control-plane node that has the newest ring is the coordinator: it names the node whose turn it is,
 * and creates the ring of the next stage.
 *
 * @param lost the nodes whose hosts are off. They catch up when they return
 */
record RotationRules(NodeSpec spec, NodeReports.Snapshot reports, List<Peer> lost) {
    /**
     * Returns the coordinator, or empty if no control-plane node has reported its keys. One that knows another cluster
     * secret is ignored. So a node gets the new keys only once it also knows that a stolen host has been removed.
     */
    Optional<Peer> coordinator() {
        String secretHash = spec.secretHash();
        return spec.controlPlane().stream()
                .filter(node -> !spec.isLeaving(node))
                .filter(node -> reports.keysOf(node).ring() != null)
                .filter(node -> reports.keysOf(node).secretHash().equals(secretHash))
                .reduce((first, later) -> KeyState.ORDER.compare(ringOf(later), ringOf(first)) > 0 ? later : first);
    }

    KeyState ringOf(Peer coordinator) {
        return Objects.requireNonNull(reports.keysOf(coordinator).ring());
    }

    /** Returns whether this node switches to the coordinator's keys now. One that was left behind does not wait. */
    boolean mustApply(Peer coordinator, KeyState.Ids applied) {
        KeyState ring = ringOf(coordinator);
        boolean leftBehind = ring.stage() == KeyState.Stage.STABLE || !applied.worksWith(ring.ids());
        boolean hasTurn = reports.keysOf(coordinator).turn().equals(spec.self().name());
        return !applied.equals(ring.ids()) && (leftBehind || hasTurn);
    }

    /**
     * Returns the node that the stage is waiting for, or empty if all are done.
     *
     * @param overdue matches the nodes that have used up their time. They are skipped, unless etcd needs them
     */
    Optional<Peer> awaited(KeyState ring, Predicate<Peer> overdue) {
        List<Peer> pending = spec.nodes().stream()
                .filter(node -> !isDone(node, ring))
                .sorted(Comparator.comparing((Peer node) -> node.role() == NodeRole.WORKER)
                        .thenComparingInt(Peer::number))
                .toList();
        List<Peer> skipped = pending.stream().filter(overdue.or(lost::contains)).toList();
        Predicate<Peer> hasApplied = node -> reports.keysOf(node).applied().equals(ring.ids());
        List<Peer> missingMembers = skipped.stream()
                .filter(spec.controlPlane()::contains)
                .filter(node -> !hasApplied.test(node) || !reports.of(node).servesApi())
                .toList();
        if (2 * missingMembers.size() >= spec.controlPlane().size()) {
            return preferring(hasApplied.negate().and(reports::isReachable), missingMembers);
        }
        List<Peer> remaining =
                pending.stream().filter(node -> !skipped.contains(node)).toList();
        if (remaining.isEmpty() && ring.stage() == KeyState.Stage.RETIRING) {
            // An API server outlives its agent, and would still accept the old keys.
            return missingMembers.stream()
                    .filter(node -> !lost.contains(node) && !hasApplied.test(node))
                    .findFirst();
        }
        return preferring(hasApplied, remaining); // a node that is already restarting finishes first
    }

    private static Optional<Peer> preferring(Predicate<Peer> preferred, List<Peer> nodes) {
        return Stream.concat(nodes.stream().filter(preferred), nodes.stream()).findFirst();
    }

    private boolean isDone(Peer node, KeyState ring) {
        KeyReport report = reports.keysOf(node);
        if (node.role() == NodeRole.WORKER) {
            return ring.stage() == KeyState.Stage.STABLE || report.runsWith(ring.ids());
        }
        return report.runsWith(ring.ids()) && report.secretHash().equals(spec.secretHash());
    }

    /**
     * Explains the wait for a node, as a clause.
     *
     * @param overdue whether the node has used up its time
     */
    String describeWait(Peer node, boolean overdue) {
        boolean removable = spec.controlPlane().stream() // a removal needs etcd's quorum
                .anyMatch(other -> !other.equals(node) && reports.of(other).servesApi());
        String orRemove = removable ? ", or remove the node" : "";
        if (!reports.isReachable(node)) {
            return "waiting for " + node.name() + ", which is unreachable. Bring it back" + orRemove;
        }
        if (node.role() == NodeRole.CONTROL_PLANE && spec.isLeaving(node)) {
            return "waiting for " + node.name() + " to leave the cluster";
        }
        return "waiting for " + node.name() + (overdue ? ", which is overdue. Repair it" + orRemove : "");
    }

    /** Returns whether a node has removed the keys before this ring's from the Kubernetes objects. */
    boolean isCleaned(KeyState ring) {
        return spec.controlPlane().stream()
                .map(reports::keysOf)
                .anyMatch(report -> report.cleaned() && report.applied().equals(ring.ids()));
    }
}
