package org.bowline.api.cluster;

import java.io.IOException;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The group's cluster: linked hosts get a role, what the role runs is started there, and every control-plane node leads
 * the group as much as the others. A change is one entry of the log; whatever it takes after that is done by whoever
 * leads then, also after a crash.
 *
 * <p>Safe for use by any thread. {@link #view} does not wait; {@link #plan} may read content and ask other hosts;
 * {@link #change} also waits for the group's commit, never for what the hosts make of it.
 */
@ProviderType
public interface Clusters {
    /** The cluster, its nodes, and what can be done on this host. */
    ClusterView view();

    /** What that change would do, and what is missing for it. Changes nothing. */
    ClusterPlan plan(ClusterChange change) throws IOException;

    /**
     * Makes that change.
     *
     * <p>Preconditions of its entry: the cluster as it was read, and the link number of each host that is named, so
     * that no host gets a role and is unlinked at the same time.
     *
     * @throws org.bowline.api.RefusedException the first of what {@link #plan} misses, or as the group's commit
     */
    default void change(ClusterChange change, Actor actor) throws IOException {
        change(change, actor, view -> {});
    }

    /**
     * Makes the change only if the guard accepts the cluster to which it is applied. If another change commits first,
     * the guard is called again.
     *
     * @since 2.1
     */
    void change(ClusterChange change, Actor actor, Guard guard) throws IOException;

    /**
     * A caller's condition for a change, such as a permission that depends on what the cluster runs.
     *
     * @since 2.1
     */
    @FunctionalInterface
    interface Guard {
        /** Called on the caller's thread; throws to refuse the change. */
        void check(ClusterView view) throws RefusedException;
    }

    /**
     * What the programs of a node have written; waits for that node, ten seconds at most. A control-plane node may ask
     * for any node, a worker only for itself.
     *
     * @param lines how many at most, up to {@link LogPage#MAX_LINES}: the last ones
     * @param after the cursor of an earlier page, to get only what came since; else empty
     * @throws org.bowline.api.RefusedException {@code NO_CLUSTER}, {@code HOST_UNKNOWN}, {@code USE_THE_LEADER},
     *     {@code PEER_UNREACHABLE}
     */
    LogPage logs(HostId node, int lines, String after) throws IOException;

    /**
     * The {@link RoleDriver#credentials} of a node; the audit notes who read them. Waits and fails as {@link #logs}.
     */
    Map<String, String> credentials(HostId node, Actor actor) throws IOException;

    /** Calls back after something changed; folded, and must not block. */
    Subscription watch(Runnable changed);
}
