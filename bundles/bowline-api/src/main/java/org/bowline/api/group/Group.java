package org.bowline.api.group;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The group's membership and replicated state. The voters order changes with Raft, and all other hosts follow a feed of
 * committed entries. Every host belongs to exactly one group, which initially contains only that host.
 *
 * <p>Thread-safe. Reads ({@link #view} and slices) never block. Writes block for up to 10 s while waiting for a quorum
 * and for disk I/O.
 */
@ProviderType
public interface Group {
    /** How long the leader must be unreachable before a follower can take over or accept another host's takeover. */
    Duration LEADER_LOST_TIMEOUT = Duration.ofSeconds(Long.getLong("bowline.timer.leader-lost", 30));

    /** Returns this host's current view of the group. */
    GroupView view();

    /**
     * Returns a typed view of a module's slice. Callers share the view and its parsed values, so this call is cheap.
     * Keep the view of a large slice in a field, or its values are parsed again after each garbage collection.
     *
     * @param name the slice name: 1 to 32 lower-case letters and hyphens; see {@link Slice#isSecret}
     * @param type the value type, an immutable record that Jackson can read and write
     */
    <T> Slice<T> slice(String name, Class<T> type);

    /** Returns the names of all non-empty slices. */
    Set<String> slices();

    /**
     * Commits one atomic log entry, and waits until it has been applied on this host.
     *
     * <p>While this group is challenged by a takeover, only one kind of commit is allowed: expelling the host that took
     * over, and removing values whose keys end in a slash followed by that host's id. Such a commit ends the challenge.
     *
     * @return the revision of the entry
     * @throws org.bowline.api.RefusedException {@code STALE_REVISION} if a precondition failed (the conflicting change
     *     is then visible on this host), {@code USE_THE_LEADER} if this host is not a voter, {@code MAJORITY_LOST} if
     *     there has been no quorum for some time, {@code NO_QUORUM} on timeout (the entry may still be committed, so
     *     check before retrying), or {@code SUPERSEDED} during a challenge
     */
    long commit(Commit commit) throws IOException;

    /**
     * Returns the data that a new member needs to follow the group. Call this on a voter after {@link Change.Admit}.
     */
    Invitation invitation(HostId member) throws IOException;

    /**
     * Returns a host's membership status in the given group. Any authenticated peer may request the status, even a
     * non-member.
     */
    MembershipStatus membershipStatus(HostId host, String groupId);

    /**
     * Leaves this host's single-host group and becomes a follower. When this returns, the new membership is persisted,
     * its members are trusted, and the old group has been deleted.
     *
     * @throws org.bowline.api.RefusedException {@code ALREADY_FOLLOWER} or {@code HAS_FOLLOWERS} if this host is linked
     *     to other hosts
     */
    void follow(Invitation invitation) throws IOException;

    /**
     * Stops following, and starts a single-host group with a new id. The slices start empty, and modules repopulate
     * them from their local data. When this returns, the change is persisted and no other host is trusted.
     *
     * @throws org.bowline.api.RefusedException {@code NOT_FOLLOWER} if this host is a voter
     */
    void leave() throws IOException;

    /**
     * Makes this host the only voter of a new group with the next generation number. The new group has the same members
     * and this host's copy of the state. The takeover is signed and persisted before this returns. The other members
     * follow once the pairing module has announced the takeover to them.
     *
     * @return the takeover, which is the new group's {@link GroupView#origin}
     * @throws org.bowline.api.RefusedException {@code LEADER_REACHABLE} unless this host has been without a leader (or,
     *     as one of several voters, without a quorum) for {@link #LEADER_LOST_TIMEOUT}; {@code NOT_FOLLOWER} if it is
     *     the only voter and is not challenged; {@code IN_CLUSTER} if there are several voters and they have a quorum
     */
    Takeover takeOver(Actor actor) throws IOException;

    /**
     * Processes a takeover that another host has announced. Repeating an announcement has no effect.
     *
     * <p>An eligible follower switches to the new group before this method returns. A voter switches only through
     * {@link #yieldTo}, and refuses changes until then ({@link GroupView#challenge}). However, a voter continues to
     * accept changes if it was running the whole time and no other member follows the host that took over
     * ({@link GroupView#claim}).
     *
     * @param from the authenticated sender. A follower switches immediately if the sender is one of its voters, and
     *     otherwise only after its leader has been unreachable for {@link #LEADER_LOST_TIMEOUT}
     * @throws org.bowline.api.RefusedException {@code LEADER_REACHABLE} if this follower can still reach its leader, or
     *     if this voter has sent the feed to the host that took over within the last {@link #LEADER_LOST_TIMEOUT};
     *     {@code TAKEOVER_REFUSED} if the takeover does not concern this group or an ancestor, does not outrank this
     *     group, is more than 1000 generations ahead, or is not signed by a known member; {@code HOST_UNKNOWN} if this
     *     host was admitted after the revision that was taken over
     */
    void onTakeover(Takeover takeover, HostId from) throws IOException;

    /**
     * Steps down as a voter and follows the takeover that challenges this group. Changes that only this host accepted
     * are set aside.
     *
     * @throws org.bowline.api.RefusedException {@code NOT_CHALLENGED} if no takeover challenges the group
     */
    void yieldTo(Takeover challenge) throws IOException;

    /**
     * Returns whether the given member lost contact with this voter because this host was down. That is the case if the
     * agent was stopped or frozen for at least {@link #LEADER_LOST_TIMEOUT}, the member was in contact before that, and
     * the member has not returned to this group since. A member cannot make this true simply by disconnecting. This
     * method does not block, and always returns false on a follower.
     *
     * @since 1.4
     */
    boolean wasDownFor(HostId member);

    /**
     * Returns the changes that were set aside on this host, newest first. An unreadable record is returned without
     * items, so that it can still be deleted.
     *
     * @throws java.io.UncheckedIOException if the records cannot be listed
     */
    List<SetAsideChanges> setAsideChanges();

    /**
     * Deletes set-aside changes. Has no effect if they were already deleted.
     *
     * @param id the id of the {@link SetAsideChanges}
     */
    void deleteSetAsideChanges(String id) throws IOException;

    /**
     * Sets the desired voters. The Raft leader adds and removes voters one at a time until the actual set matches.
     *
     * @throws IOException for the same reasons as {@link #commit}
     */
    void setDesiredVoters(Set<HostId> voters) throws IOException;

    /**
     * Returns the voters last passed to {@link #setDesiredVoters} on any host, or an empty set if it was never called.
     */
    Set<HostId> desiredVoters();

    /**
     * Returns the files for a backup of this host, keyed by their paths in {@code data/group}. They contain the
     * committed state, but no Raft votes. Does not block.
     *
     * <p>An agent that is restored from these files starts as a follower, and rejoins as a new voter if it is a desired
     * voter. If it was the only voter, one of the hosts must call {@link #takeOver}. A standalone host does so
     * automatically.
     *
     * @throws org.bowline.api.RefusedException {@code STARTING} if this host has not received the state yet
     * @since 1.3
     */
    Map<String, byte[]> backup() throws IOException;

    /**
     * Returns whether this host was restored from a backup and has not yet been readmitted by its group. Until then,
     * the slices may be as old as the backup.
     *
     * @since 1.3
     */
    boolean isRestoring();

    /**
     * Registers a listener for changes to entries, members, the leader, the feed or the group itself. Notifications may
     * be coalesced, so always read the current state. The listener runs on a thread of the group module and must not
     * block.
     */
    Subscription watch(Runnable changed);
}
