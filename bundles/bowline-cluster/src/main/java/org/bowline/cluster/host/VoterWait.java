package org.bowline.cluster.host;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.group.GroupView;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for a control-plane node that refuses changes because it is not a voter yet. Only the node itself knows
 * this, because the other hosts list it as a voter before it has caught up. Confined to the reconcile thread.
 */
final class VoterWait {
    /** A promotion normally takes a few seconds. After this time, the node no longer delays the cluster's change. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(60);

    private final LongSupplier nanos;
    private @Nullable Long since; // monotonic time

    VoterWait(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Restarts the grace period. */
    void reset() {
        since = null;
    }

    /** Returns the state to report instead of the driver's. A problem that the driver reports takes precedence. */
    RoleState apply(RoleState role, Cluster cluster, GroupView view) {
        Optional<Node> node = cluster.node(view.self()).filter(Node::leads);
        boolean waiting = node.isPresent() && !view.voter() && role.state() == RoleState.State.RUNNING;
        if (!waiting || view.quorumLost().isPresent()) { // a lost quorum is reported as the cause
            reset();
            return role;
        }
        long now = nanos.getAsLong();
        long began = since == null ? now : since;
        since = began;
        if (now - began < GRACE_PERIOD.toNanos()) {
            return node.get().stage() == Cluster.Stage.JOINING
                    ? new RoleState(RoleState.State.STARTING, "Waiting to become a voter", "", role.facts())
                    : role;
        }
        return role.reason().isEmpty()
                ? role.with(
                        "The node is not a voter, so it cannot act as the leader",
                        "Check the host's health and its log, or remove the node.")
                : role;
    }
}
