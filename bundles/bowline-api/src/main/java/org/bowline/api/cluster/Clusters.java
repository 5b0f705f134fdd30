package org.bowline.api.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Manages the group's cluster. Each node runs the software for its role, and every control-plane node acts as a leader
 * of the group. A change is committed as a single log entry. The current leader then carries out the remaining steps,
 * and resumes them after a crash.
 *
 * <p>Thread-safe. {@link #view} does not block. {@link #plan} may read content and query other hosts. {@link #change}
 * also waits for the commit, but not for the hosts to apply the change.
 */
@ProviderType
public interface Clusters {
    /** How long {@link #suspendRole} waits. A driver may need 90 s to stop its workloads gracefully. */
    Duration STOP_TIMEOUT = Duration.ofMinutes(2);

    /** How long a role stays suspended if the machine does not go down. */
    Duration SUSPENSION = Duration.ofMinutes(5);

    /**
     * A marker file, relative to the data directory. If a restore creates it, and the driver can rotate its keys, the
     * host discards the restored cluster secret before its role starts. Unless another node has that secret, the
     * cluster gets a new one. The marker lists the names of the restored files in its directory, one per line, so that
     * it never applies to a cluster that is created later.
     *
     * @since 4.0
     */
    String DISCARD_SECRET = "cluster/discard-secret";

    /** Returns the cluster, its nodes, and the actions that are available on this host. */
    ClusterView view();

    /** Returns the effects and the unmet prerequisites of a change, without applying it. */
    Plan plan(ClusterChange change, Actor actor) throws IOException;

    /** Returns the plan for a change that the agent itself would make. */
    default Plan plan(ClusterChange change) throws IOException {
        return plan(change, Actor.SYSTEM);
    }

    /**
     * Commits a change.
     *
     * <p>The commit succeeds only if the cluster and the link number of each affected host are unchanged, so a host
     * cannot be unlinked while it is being given a role.
     *
     * @throws org.bowline.api.RefusedException for the first unmet prerequisite in the {@link #plan}, or if the group
     *     refuses the commit
     */
    default void change(ClusterChange change, Actor actor) throws IOException {
        change(change, Approval.ANY, actor, view -> {});
    }

    /**
     * Commits a change only if its plan is the approved one and the guard accepts the current cluster. If another
     * change commits first, both are checked again.
     *
     * @since 2.1
     */
    void change(ClusterChange change, Approval approval, Actor actor, Guard guard) throws IOException;

    /**
     * A caller-defined precondition for a change, such as a permission that depends on what the cluster runs.
     *
     * @since 2.1
     */
    @FunctionalInterface
    interface Guard {
        /** Called on the caller's thread; throws to refuse the change. */
        void check(ClusterView view) throws RefusedException;
    }

    /**
     * Returns the log output of a node's programs, waiting up to 10 s for the node to respond. A control-plane node can
     * read the logs of any node, but a worker can read only its own.
     *
     * @param component the program whose output to return, as named by the driver; empty for the driver's default
     * @param lines the number of recent lines to return, up to {@link LogPage#MAX_LINES}
     * @param after the cursor of an earlier page, to return only newer lines; otherwise empty
     * @throws org.bowline.api.RefusedException {@code NO_CLUSTER}, {@code HOST_UNKNOWN}, {@code USE_THE_LEADER},
     *     {@code PEER_UNREACHABLE}, or the driver's refusal of an unknown component
     */
    LogPage logs(HostId node, String component, int lines, String after) throws IOException;

    /**
     * Returns a node's {@linkplain RoleDriver#credentials credentials}, and records the access in the audit log. The
     * timeout and exceptions are the same as for {@link #logs}.
     */
    Map<String, String> credentials(HostId node, Actor actor) throws IOException;

    /**
     * Stops this host's role gracefully before the machine goes down, and keeps its data. The role stays stopped until
     * the agent next starts, {@link #resumeRole} is called, or {@link #SUSPENSION} has passed. Has no effect if this
     * host has no role.
     *
     * @throws IOException if the role cannot be stopped within {@link #STOP_TIMEOUT}; it remains suspended
     */
    void suspendRole() throws IOException;

    /** Starts this host's role again if it is suspended. Does not block. */
    void resumeRole();

    /** Registers a change listener, which must not block. Notifications may be coalesced. */
    Subscription watch(Runnable changed);
}
