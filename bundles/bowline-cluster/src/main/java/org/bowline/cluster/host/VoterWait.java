package org.bowline.cluster.host;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.cluster.RoleState.State;
import org.bowline.api.group.GroupView;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for a control-plane node that refuses changes because it is not a voter yet. Only the node itself knows
 * this, because the other hosts list it as a voter before it has caught up. Confined to the reconcile thread.
 */
final class VoterWait {
    /** A promotion normally takes a few seconds. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(60);

    private static final String PROBLEM = "The node is not a voter, so it cannot act as the leader";
    private static final String FIX = "Check the host's health and its log, or remove the node.";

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
    RoleState apply(RoleState role, Node node, GroupView view) {
        if (!node.leads() || view.voter() || role.state() != State.RUNNING) {
            reset();
            return role;
        }
        long now = nanos.getAsLong();
        boolean hasLeader = view.leaderLost().isEmpty(); // without one, the delay is not this host's fault
        long began = since != null && hasLeader ? since : now;
        since = began;
        boolean late = now - began >= GRACE_PERIOD.toNanos();
        if (node.stage() == Stage.JOINING) { // must not count as joined, or the last working node could leave
            return late ? new RoleState(State.FAILED, PROBLEM, FIX, role.facts()) : waiting(role);
        }
        if (!role.reason().isEmpty()) {
            return role;
        }
        return late ? role.with(PROBLEM, FIX) : waiting(role);
    }

    private static RoleState waiting(RoleState role) {
        return new RoleState(State.STARTING, "Waiting to become a voter", "", role.facts());
    }
}
