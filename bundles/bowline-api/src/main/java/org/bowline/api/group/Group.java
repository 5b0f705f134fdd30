package org.bowline.api.group;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.base.time.Timers;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Membership and the small facts that every member agrees on. Those who may act as leader (voters) order changes by
 * Raft; everybody else follows a feed of what was committed. Each host always belongs to exactly one group; at first
 * that is a group of one.
 *
 * <p>Safe for use by any thread. What reads ({@link #view}, slices) never waits; what changes waits for a majority of
 * the voters and the disk, at most 10 s.
 */
@ProviderType
public interface Group {
    /** For so long a follower must have lost its leader before it takes over or follows who did. */
    Duration LOST = Timers.of("leader-lost", Duration.ofSeconds(30));

    /** The group as this host knows it now. */
    GroupView view();

    /**
     * A module's slice, read as the given type.
     *
     * @param name the module's name: 1 to 32 of {@code a-z} and dash; see {@link Slice#isSecret}
     * @param type a record that Jackson reads and writes
     */
    <T> Slice<T> slice(String name, Class<T> type);

    /** The names of the slices that have values. */
    Set<String> slices();

    /**
     * Commits one atomic entry and waits until it is applied here.
     *
     * @return the revision of the entry
     * @throws org.bowline.api.RefusedException {@code STALE_REVISION} if a precondition did not hold (what was changed
     *     meanwhile is here then), {@code USE_THE_LEADER} on a host that is no voter, {@code MAJORITY_LOST} if no
     *     majority has answered for a while, {@code NO_QUORUM} if none answers in time (the entry may still come true:
     *     read before trying again), {@code SUPERSEDED} while a takeover challenges this group, unless the commit does
     *     nothing but expel who took over, and remove values whose keys end in {@code /} and that host's id: then the
     *     challenge ends
     */
    long commit(Commit commit) throws IOException;

    /** What a member that was just admitted needs to follow; called on a voter after {@link Change.Admit}. */
    Invitation invitation(HostId member) throws IOException;

    /** Whether that host is a member of the named group; asked on behalf of anyone who proved its key. */
    MembershipStatus standing(HostId host, String groupId);

    /**
     * Leaves this host's group of one and becomes a follower. Persisted and trusted before it returns; the old group is
     * gone then.
     *
     * @throws org.bowline.api.RefusedException {@code ALREADY_FOLLOWER} or {@code HAS_FOLLOWERS} if this host is not
     *     alone
     */
    void follow(Invitation invitation) throws IOException;

    /**
     * Stops following and starts a group of one with a new id and empty slices: modules fill it again with what they
     * hold. Persisted before it returns; nobody but this host is trusted then.
     *
     * @throws org.bowline.api.RefusedException {@code NOT_FOLLOWER} if this host is a voter
     */
    void leave() throws IOException;

    /**
     * Makes this host the only voter of a new group, one generation higher, with all members and all that this host
     * holds of its group. Signed, and on the disk before it returns. The others follow once they are shown the
     * takeover, which is pairing's work.
     *
     * @return the takeover, which is the new group's {@link GroupView#origin}
     * @throws org.bowline.api.RefusedException {@code LEADER_REACHABLE} if this host is a follower that has not lost
     *     its leader, or one of several voters that has not lost the majority, for {@link #LOST}; {@code NOT_FOLLOWER}
     *     if it is the only voter and nobody challenges it; {@code IN_CLUSTER} if a majority of several voters answers
     */
    Takeover takeOver(Actor actor) throws IOException;

    /**
     * Takes note of a takeover that another host showed. A follower that may do so follows it before this returns; a
     * voter follows only by {@link #yieldTo}. It stops to accept changes ({@link GroupView#challenge}) unless it was
     * there all the time, and nobody but who took over follows that ({@link GroupView#claim}). Shown again what is
     * followed or noted already: no effect.
     *
     * @param from who showed it, proven: if it is one of this follower's own voters, it is followed at once, else only
     *     after {@link #LOST}
     * @throws org.bowline.api.RefusedException {@code LEADER_REACHABLE} if this follower still has its leader, or if
     *     this voter feeds who took over or did so within {@link #LOST}; {@code TAKEOVER_REFUSED} if the takeover is
     *     not of this group or its ancestors, does not outrank it, is more than a thousand generations above it, or is
     *     not signed by one of the members this host knows; {@code HOST_UNKNOWN} if this host was admitted only after
     *     what was taken over
     */
    void consider(Takeover takeover, HostId from) throws IOException;

    /**
     * Follows the takeover that challenges this voter's group. What this host alone accepted is set aside.
     *
     * @throws org.bowline.api.RefusedException {@code NOT_CHALLENGED} if none does
     */
    void yieldTo(Takeover challenge) throws IOException;

    /**
     * Whether that member lost this voter because this host was down. That is so if the agent was stopped or frozen for
     * at least {@link #LOST}, the member was in contact until then, and it has not been back in this group since. A
     * member cannot make this true by cutting itself off. False on a follower. Does not wait.
     *
     * @since 1.4
     */
    boolean wasDownFor(HostId member);

    /**
     * What was set aside on this host, the newest first. What cannot be read is there without items: it is not gone,
     * and may be dropped.
     *
     * @throws java.io.UncheckedIOException if the disk does not tell what there is
     */
    List<SetAsideChanges> aside();

    /**
     * Deletes what was set aside; no effect if it is gone.
     *
     * @param id of the {@link SetAsideChanges}
     */
    void dropAside(String id) throws IOException;

    /**
     * Names the hosts that are to be voters; the Raft leader changes them one by one until they are.
     *
     * @throws IOException as {@link #commit}
     */
    void wantVoters(Set<HostId> voters) throws IOException;

    /** What {@link #wantVoters} was given last, on any host; empty if it was never called. */
    Set<HostId> wantedVoters();

    /**
     * The files for a backup of this host, by their paths in {@code data/group}: all that the group has agreed on, and
     * no vote. An agent that starts from them follows the group, and joins as a new voter if it is wanted as one. If it
     * was the only voter, somebody has to {@link #takeOver}; a host that was on its own does so by itself. Does not
     * wait.
     *
     * @throws org.bowline.api.RefusedException {@code STARTING} if this host has not received the state yet
     * @since 1.3
     */
    Map<String, byte[]> backup() throws IOException;

    /**
     * Whether this host was restored from a backup, and its group has not taken it back yet. Until then the slices may
     * be as old as the backup.
     *
     * @since 1.3
     */
    boolean isRestoring();

    /**
     * Calls back after something changed: an entry, a member, the leader, the feed, the group itself. Wake-ups may be
     * folded into one; read the newest state. The callback runs on a thread of the group and must not block.
     */
    Subscription watch(Runnable changed);
}
