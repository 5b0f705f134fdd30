package org.bowline.api.update;

import java.io.IOException;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The group's releases. Two people are needed to change code: a publisher's signature over the release, whose key the
 * operator of each host installed there, and a deploy order that a deployer gives on a leader. Each host verifies both
 * by itself before it installs anything, and goes back by itself if what it installed does not work.
 *
 * <p>Safe for use by any thread. {@link #view} does not wait; the others wait for the disk and the group's commit.
 */
@ProviderType
public interface Updates {
    /** The releases and rollouts of this host and its group. */
    UpdatesView view();

    /**
     * What rolling out that release would do.
     *
     * @throws org.bowline.api.RefusedException {@code CONTENT_UNKNOWN}, {@code NOT_A_RELEASE}
     */
    default UpdatePlan plan(Digest release) throws IOException {
        return plan(release, Set.of());
    }

    /**
     * The same if those hosts go first.
     *
     * @throws org.bowline.api.RefusedException also {@code HOST_UNKNOWN}
     * @since 1.1
     */
    UpdatePlan plan(Digest release, Set<HostId> first) throws IOException;

    /**
     * What {@link #remove} would do.
     *
     * @throws org.bowline.api.RefusedException {@code PLUGIN_UNKNOWN}
     * @since 1.1
     */
    UpdatePlan planRemoval(String name) throws IOException;

    /** What going back to the set before the rollout under way, else the last that held, would do. */
    UpdatePlan planRollBack() throws IOException;

    /**
     * Orders a release to be rolled out to all hosts.
     *
     * @param maxFailures how many hosts may go back or refuse it before the rollout stops, 0 or more; the same number
     *     applies if it is rolled back
     * @return the id of the rollout
     * @throws org.bowline.api.RefusedException {@code USE_THE_LEADER}, {@code CONTENT_UNKNOWN},
     *     {@code CONTENT_NOT_HERE}, {@code NOT_A_RELEASE}, {@code RELEASE_UNSIGNED}, {@code PUBLISHER_UNKNOWN},
     *     {@code NO_PUBLISHER_KEY}, {@code RELEASE_TAMPERED}, {@code RELEASE_OLDER}, {@code RELEASE_MISMATCH},
     *     {@code RELEASE_UNFIT}, {@code ROLLOUT_UNDER_WAY}, {@code UPDATES_FROZEN}, or as the group's commit
     */
    default String start(Digest release, int maxFailures, Actor actor) throws IOException {
        return start(release, maxFailures, Set.of(), actor);
    }

    /**
     * The same with chosen hosts first.
     *
     * @param first these go before all others; empty: Bowline chooses one
     * @throws org.bowline.api.RefusedException also {@code HOST_UNKNOWN}, {@code PEER_UNREACHABLE}
     * @since 1.1
     */
    String start(Digest release, int maxFailures, Set<HostId> first, Actor actor) throws IOException;

    /**
     * Takes a plug-in off all hosts, by a rollout that can be rolled back. A module that it has replaced returns.
     *
     * @param name of its releases, or of one of its features
     * @return the id of the rollout
     * @throws org.bowline.api.RefusedException {@code PLUGIN_UNKNOWN}, {@code NO_WAY_BACK} if its release says so,
     *     {@code ROLLOUT_UNDER_WAY}, {@code UPDATES_FROZEN}, or as the group's commit
     * @since 1.1
     */
    String remove(String name, Actor actor) throws IOException;

    /** No further host begins; no effect if it is paused. Refused {@code NO_ROLLOUT} if none is. */
    void pause(Actor actor) throws IOException;

    /** A paused or stopped rollout goes on; hosts that went back try once more. */
    void resume(Actor actor) throws IOException;

    /**
     * Brings all hosts back to the set before the rollout under way, else before the last that was kept. Each further
     * call goes one rollout further back, ten at most.
     *
     * @return the id of the rollout that leads back
     * @throws org.bowline.api.RefusedException {@code NO_ROLLOUT} if there is nothing to go back from,
     *     {@code NO_WAY_BACK} if the release says so, or as {@link #start}
     */
    String rollBack(Actor actor) throws IOException;

    /**
     * Forbids rollouts, or allows them again.
     *
     * @param reason for people; empty: allowed again
     */
    void freeze(String reason, Actor actor) throws IOException;

    /**
     * What runs in that host's agent; waits for the host, at most 10 s.
     *
     * @throws org.bowline.api.RefusedException {@code HOST_UNKNOWN}, {@code PEER_UNREACHABLE}
     */
    Inventory inventory(HostId host) throws IOException;

    /** Calls back after something changed; folded, and must not block. */
    Subscription watch(Runnable changed);
}
