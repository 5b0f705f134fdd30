package org.bowline.api.update;

import java.io.IOException;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Manages the group's releases and rollouts. Changing code requires two approvals: a publisher must sign the release
 * with a key that an operator has installed on each host, and a deployer must start the rollout on a leader. Each host
 * verifies both before it installs anything, and rolls back automatically if the new version does not work. A method
 * that takes an {@link Approval} refuses with {@code PLAN_CHANGED} if its plan is no longer the confirmed one.
 *
 * <p>Thread-safe. {@link #view} does not block. The other methods block on disk I/O and on the group's commit.
 */
@ProviderType
public interface Updates {
    /** Returns the releases and rollouts of this host and its group. */
    UpdatesView view();

    /**
     * Returns the effects of rolling out a release, without starting the rollout.
     *
     * @throws org.bowline.api.RefusedException {@code CONTENT_UNKNOWN}, {@code NOT_A_RELEASE}
     */
    default Plan plan(Digest release) throws IOException {
        return plan(release, Set.of());
    }

    /**
     * Like {@link #plan(Digest)}, but with the given hosts as canaries.
     *
     * @throws org.bowline.api.RefusedException {@code CONTENT_UNKNOWN}, {@code NOT_A_RELEASE} or {@code HOST_UNKNOWN}
     * @since 1.1
     */
    Plan plan(Digest release, Set<HostId> first) throws IOException;

    /**
     * Returns the effects of {@link #remove}, without removing the plug-in.
     *
     * @throws org.bowline.api.RefusedException {@code PLUGIN_UNKNOWN}
     * @since 1.1
     */
    Plan planRemoval(String name) throws IOException;

    /** Returns the effects of {@link #rollBack}, without starting the rollback. */
    Plan planRollBack() throws IOException;

    /**
     * Starts rolling out a release to all hosts.
     *
     * @param maxFailures the number of hosts that may roll back or refuse the release before the rollout stops; 0 or
     *     more. The same limit applies to a rollback of this rollout
     * @return the rollout id
     * @throws org.bowline.api.RefusedException {@code USE_THE_LEADER}, {@code CONTENT_UNKNOWN},
     *     {@code CONTENT_NOT_HERE}, {@code NOT_A_RELEASE}, {@code RELEASE_UNSIGNED}, {@code PUBLISHER_UNKNOWN},
     *     {@code NO_PUBLISHER_KEY}, {@code RELEASE_TAMPERED}, {@code RELEASE_OLDER}, {@code RELEASE_MISMATCH},
     *     {@code RELEASE_UNFIT}, {@code ROLLOUT_UNDER_WAY} or {@code UPDATES_FROZEN}, or if the group refuses the
     *     commit
     */
    default String start(Digest release, int maxFailures, Actor actor) throws IOException {
        return start(release, maxFailures, Set.of(), Approval.ANY, actor);
    }

    /**
     * Like {@link #start(Digest, int, Actor)}, but with the given hosts as canaries.
     *
     * @param first the hosts to update before all others; if empty, Bowline selects one
     * @throws org.bowline.api.RefusedException {@code HOST_UNKNOWN} or {@code PEER_UNREACHABLE}, in addition to the
     *     other overload's refusals
     * @since 1.1
     */
    String start(Digest release, int maxFailures, Set<HostId> first, Approval approval, Actor actor) throws IOException;

    /**
     * Starts a rollout that removes a plug-in from all hosts, and restores any module that the plug-in replaced. The
     * removal can be rolled back.
     *
     * @param name the plug-in's release name, or the name of one of its features
     * @return the rollout id
     * @throws org.bowline.api.RefusedException {@code PLUGIN_UNKNOWN}, {@code NO_WAY_BACK} if its release is marked as
     *     irreversible, {@code ROLLOUT_UNDER_WAY} or {@code UPDATES_FROZEN}, or if the group refuses the commit
     * @since 1.1
     */
    String remove(String name, Approval approval, Actor actor) throws IOException;

    /**
     * Pauses the rollout, so that no more hosts start updating. Has no effect if it is already paused.
     *
     * @throws org.bowline.api.RefusedException {@code NO_ROLLOUT} if no rollout is in progress
     */
    void pause(Actor actor) throws IOException;

    /** Resumes a paused or stopped rollout. Hosts that rolled back try again. */
    void resume(Actor actor) throws IOException;

    /**
     * Reverts all hosts to the versions they ran before the current rollout or, if none is in progress, before the last
     * successful one. Each subsequent call reverts one more rollout, up to ten.
     *
     * @return the id of the rollout that performs the rollback
     * @throws org.bowline.api.RefusedException {@code NO_ROLLOUT} if there is nothing to roll back, {@code NO_WAY_BACK}
     *     if the release is marked as irreversible, or for the same reasons as {@link #start}
     */
    String rollBack(Approval approval, Actor actor) throws IOException;

    /**
     * Freezes or unfreezes rollouts.
     *
     * @param reason a human-readable reason for the freeze, or an empty string to unfreeze
     */
    void freeze(String reason, Actor actor) throws IOException;

    /**
     * Returns the OSGi bundles and components of a host's agent, waiting up to 10 s for that host.
     *
     * @throws org.bowline.api.RefusedException {@code HOST_UNKNOWN}, {@code PEER_UNREACHABLE}
     */
    Inventory inventory(HostId host) throws IOException;

    /** Registers a change listener, which must not block. Notifications may be coalesced. */
    Subscription watch(Runnable changed);
}
