package org.bowline.group;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bowline.api.group.FeedState;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.AtomicFiles;
import org.bowline.group.feed.FeedFollower;
import org.bowline.group.feed.FeedServer;
import org.bowline.group.feed.FeedStorage;
import org.bowline.group.raft.RaftVoter;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ReplicatedState;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This host's membership in one group, from joining to leaving. The host is a voter with a Raft division, a follower
 * with a feed, or both while it changes roles.
 */
final class Membership implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    private static final Duration NOT_DESIRED_TIMEOUT = Duration.ofMinutes(1); // longer than a network stall
    private static final Duration RESTART_DELAY = Duration.ofSeconds(10);

    private final HostId self;
    private final VoterSlice voterSlice;
    private final GroupStorage storage;
    private final MembershipDependencies dependencies;
    private final ReplicatedState replicated;
    private final VoterLauncher launcher;
    private volatile CurrentGroup current;
    private volatile @Nullable RaftVoter voter;
    private volatile @Nullable FeedFollower follower;
    private volatile long removedAt; // revision
    private volatile long votingSince; // nanoTime
    private final ConditionTimer leaderless = new ConditionTimer();
    private final ConditionTimer notDesired = new ConditionTimer(); // while joining the voters
    private final ConditionTimer stalled = new ConditionTimer();
    private final ConditionTimer removed = new ConditionTimer(); // removed, but still receiving entries

    private Membership(MembershipDependencies dependencies, CurrentGroup current, GroupState first) {
        this.self = dependencies.self();
        this.voterSlice = dependencies.voters();
        this.storage = dependencies.storage();
        this.dependencies = dependencies;
        this.current = current;
        this.launcher = new VoterLauncher(storage, dependencies.restored());
        this.replicated = new ReplicatedState(first, dependencies.changed());
    }

    /**
     * Opens the group named by {@code current} and starts the voter or follower.
     *
     * @param first the initial state, or a placeholder until the real state has been loaded
     */
    static Membership open(MembershipDependencies dependencies, CurrentGroup current, GroupState first)
            throws IOException {
        if (current.voter()) {
            Membership membership = new Membership(dependencies, current, first);
            membership.startVoter(current.voters(), first.revision() == 0 ? null : first);
            return membership;
        }
        FeedStorage feedStorage = FeedStorage.open(dependencies.storage().feed(current.group()), first);
        Membership membership = new Membership(dependencies, current, feedStorage.state());
        membership.startFollower(feedStorage);
        return membership;
    }

    private void startVoter(Set<HostId> voters, @Nullable GroupState first) throws IOException {
        if (first == null && !launcher.prepare(current)) {
            if (votes()) {
                stepDown();
            }
            return;
        }
        Path directory = storage.raft(current.group());
        RaftVoter started = new RaftVoter(
                new RaftVoter.Options(
                        directory, current.group(), self, replicated, dependencies.peers(), dependencies.election()),
                this::acceptsRequestsFrom,
                dependencies.changed(),
                this::onRemovalNotice);
        voter = started;
        notDesired.update(false); // reset the timer for the new voter
        votingSince = System.nanoTime();
        try {
            launcher.start(started, voters, first);
        } catch (IOException | RuntimeException | Error e) { // for example, if thread creation fails
            voter = null;
            started.close();
            throw e;
        }
    }

    private void startFollower(FeedStorage feedStorage) {
        Supplier<Set<HostId>> sources = () -> dependencies.restored().feedSources(this);
        var target = new FeedFollower.Target(
                self, current.group(), current.generation(), current.link(), dependencies.peers(), sources);
        FeedFollower started = new FeedFollower(target, feedStorage, replicated, dependencies.changed());
        follower = started;
        started.start();
    }

    CurrentGroup current() {
        return current;
    }

    GroupState state() {
        return replicated.state();
    }

    ReplicatedState replicated() {
        return replicated;
    }

    @Nullable
    RaftVoter voter() {
        return voter;
    }

    Optional<Throwable> startFailure() {
        return launcher.failure();
    }

    boolean votes() {
        return current.voter();
    }

    boolean leads() {
        RaftVoter now = voter;
        return now != null && now.leads();
    }

    Optional<HostId> leader() {
        FeedFollower feed = follower;
        if (!votes()) {
            return feed == null ? Optional.empty() : feed.source();
        }
        RaftVoter now = voter;
        return now == null ? Optional.empty() : now.leader();
    }

    /** Returns the voters from the Raft configuration, falling back to the log and then to the stored list. */
    Set<HostId> voters() {
        RaftVoter now = voter;
        Set<HostId> configured = votes() && now != null ? now.voters() : Set.of();
        return configured.isEmpty() ? settledVoters() : configured;
    }

    private Set<HostId> settledVoters() {
        return voterSlice.settled(state()).orElse(current.voters());
    }

    /**
     * Whether the local voter accepts requests from the host, which must be a current or desired voter. A joining voter
     * ignores its own log, because the log may still list former voters. If it accepted their requests, they could
     * regain a quorum using a vote from a host that has lost entries it once acknowledged.
     */
    boolean acceptsRequestsFrom(HostId host) {
        GroupState state = state();
        RaftVoter now = voter;
        return voterSlice.isDesired(state, host)
                || (state.has(host) && settledVoters().contains(host))
                || (votes() && now != null && now.isVoter(host));
    }

    /** Accepts a removal notice only if the sender has a newer revision. */
    private void onRemovalNotice(long revision) {
        if (revision > state().revision()) {
            removedAt = revision;
            dependencies.changed().run();
        }
    }

    FeedState feedState() {
        FeedFollower feed = follower;
        return votes() || feed == null ? FeedState.NONE : feed.state();
    }

    GroupView view() {
        GroupState state = state();
        RaftVoter now = voter;
        Optional<Takeover> claim = Optional.ofNullable(current.challenge());
        return new GroupView(
                current.group(),
                current.generation(),
                self,
                votes(),
                leader(),
                voters(),
                state.memberList(),
                state.revision(),
                feedState(),
                leaderLost(),
                Optional.ofNullable(current.origin()),
                claim,
                claim,
                votes() && now != null ? now.unreachableVoters() : Set.of());
    }

    /** Returns how long this host has been without a feed (as a follower) or a quorum (as one of several voters). */
    Optional<Duration> leaderLost() {
        FeedFollower feed = follower;
        if (!votes()) {
            return feed == null ? Optional.empty() : feed.lost();
        }
        return leaderless.elapsed();
    }

    /** This host's link number; 0 before its first entry. */
    long link() {
        Member member = state().members().get(self.value());
        return member == null || !votes() ? current.link() : member.link();
    }

    /** Whether this host has yet to commit the group's founding entry, which must precede all others. */
    boolean isNew() {
        Takeover origin = current.origin();
        long seeded =
                origin != null && origin.by().equals(self) ? origin.parent().revision() : 0;
        return state().revision() == seeded && voters().equals(Set.of(self));
    }

    /** Records on this voter that another host has taken over the group. */
    void challengedBy(Takeover takeover) throws IOException {
        CurrentGroup next = current.challengedBy(takeover);
        storage.write(next);
        current = next;
    }

    FeedServer.Source source() {
        return new FeedServer.Source(
                current.group(),
                current.generation(),
                replicated,
                () -> votes() && leader().isPresent() && !replicated.isClosed(),
                this::voters);
    }

    /** Saves this host's role and the current members for the next start. */
    void saveCurrent() throws IOException {
        boolean complete = leads() && isReadable(); // checked first, so that the state is at least as new
        GroupState state = state();
        CurrentGroup next =
                current.withMembership(voters(), link(), state.memberList(), voterSlice.origin(state, current));
        if (state.revision() == 0) {
            return;
        }
        if (TakeoverRules.isChallengerOut(next, state, complete)) {
            LOG.warn("The host that took over is no longer a member; accepting changes again");
            next = next.challengedBy(null);
        }
        if (!next.equals(current)) {
            storage.write(next);
        }
        current = next; // assign even if equal, so that the state's list instances are shared
    }

    /** Moves this host towards its desired role, as far as the Raft configuration allows. */
    void adjustRole() throws IOException {
        leaderless.update(votes() && voters().size() > 1 && leader().isEmpty());
        boolean isWanted = voterSlice.isDesired(state(), self);
        RaftVoter now = voter;
        stalled.update(now != null && (now.stalled() || hasOldVoters(now)));
        removed.update(now != null
                && votes()
                && !now.voters().contains(self)
                && !settledVoters().contains(self));
        if (now == null) {
            boolean isDue = votes() || isWanted || storage.hasRaft(current.group());
            if (isDue && launcher.mayStart()) {
                LOG.info("Starting the Raft voter on this host");
                startVoter(votes() ? current.voters() : Set.of(), null);
            }
        } else if (stalled.exceeds(RESTART_DELAY)) {
            restartVoter(now);
        } else if (votes()) {
            if (isRemoved(now)) {
                stepDown();
            } else if (now.broken() && System.nanoTime() - votingSince > RESTART_DELAY.toNanos()) {
                restartVoter(now);
            }
        } else if (hasJoined(now)) {
            stepUp(now);
        } else if (now.broken()) {
            restartVoter(now); // keep the files: the leader may already have added this voter
        } else if (isJoinCancelled(now, isWanted)) {
            stopVoter(now);
            storage.dropRaft(current.group());
        }
    }

    /** Whether Ratis has missed a configuration change in its log. Ratis picks up the change after a restart. */
    private boolean hasOldVoters(RaftVoter now) {
        return votes() && !now.leads() && now.caughtUp() && !settledVoters().equals(now.voters());
    }

    /** Stops the voter. A later round starts a new one from the same files. */
    private void restartVoter(RaftVoter now) throws IOException {
        LOG.warn("Restarting the Raft voter on this host");
        stopVoter(now);
    }

    private void stopVoter(RaftVoter now) throws IOException {
        voter = null;
        now.close();
        dependencies.changed().run();
    }

    private boolean hasJoined(RaftVoter now) {
        return now.voters().contains(self)
                && now.leader().isPresent()
                && now.state().revision() >= state().revision();
    }

    /**
     * Whether this joining voter is no longer wanted and has not heard from a live leader for a while. Stopping any
     * sooner is unsafe: a leader that is still adding the voter would wait indefinitely, even across a restart.
     */
    private boolean isJoinCancelled(RaftVoter now, boolean isWanted) {
        boolean isIsolated = now.leader().isEmpty() || !now.voters().contains(self);
        notDesired.update(!isWanted && isIsolated && feedState() == FeedState.CONNECTED);
        return notDesired.exceeds(NOT_DESIRED_TIMEOUT);
    }

    /**
     * Whether this voter has lost contact with the leader and a peer with a newer revision confirms its removal. The
     * local log may show the removal too early, because the old voters still vote during a configuration change.
     */
    private boolean isRemoved(RaftVoter now) {
        boolean isIsolated = now.broken() || now.leader().isEmpty();
        if (isIsolated && !now.voters().contains(self)) {
            now.checkVoterStatus();
        }
        boolean isConfirmed = removedAt > state().revision(); // ignore outdated notices
        return (isIsolated && isConfirmed) || removed.exceeds(RESTART_DELAY);
    }

    private void stepUp(RaftVoter now) throws IOException {
        CurrentGroup next = current.as(true, now.voters());
        storage.write(next);
        current = next;
        FeedFollower feed = follower;
        follower = null;
        if (feed != null) {
            feed.close();
        }
        AtomicFiles.deleteTree(storage.feed(current.group()));
        LOG.info("This host is now a voter");
    }

    private void stepDown() throws IOException {
        RaftVoter now = voter;
        Set<HostId> others = new HashSet<>(voters());
        others.remove(self);
        FeedStorage feedStorage = FeedStorage.open(storage.feed(current.group()), state());
        feedStorage.replace(state());
        CurrentGroup next =
                current.as(false, others).withMembership(others, link(), state().memberList(), current.origin());
        storage.write(next);
        current = next;
        startFollower(feedStorage); // must come first: no later round would start it if the steps below failed
        if (now != null) {
            stopVoter(now);
        }
        storage.dropRaft(current.group());
        LOG.info("This host is no longer a voter and now follows the feed");
    }

    /** Whether this host has applied every entry that it knows to be committed. */
    boolean isReadable() {
        RaftVoter now = voter;
        return !votes() || (now != null && now.caughtUp() && state().revision() > 0);
    }

    @Override
    public void close() throws IOException {
        FeedFollower feed = follower;
        RaftVoter now = voter;
        try (Closeable ending = feed == null ? () -> {} : feed;
                Closeable stopping = now == null ? () -> {} : now) {
            replicated.close();
        }
    }
}
