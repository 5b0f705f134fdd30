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
 * This host's part in one group, from the day it joins to the day it leaves: as a voter with a Raft division, as a
 * follower with a feed, or on the way from the one to the other with both.
 */
final class Membership implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    private static final Duration UNWANTED = Duration.ofMinutes(1); // longer than a line stalls
    private static final Duration RESTART = Duration.ofSeconds(10);

    private final HostId self;
    private final VoterSlice voterSlice;
    private final GroupStorage storage;
    private final MembershipDependencies dependencies;
    private final ReplicatedState replicated;
    private final VoterLauncher launcher;
    private volatile CurrentGroup current;
    private volatile @Nullable RaftVoter voter;
    private volatile @Nullable FeedFollower follower;
    private volatile long disownedAt; // revision
    private volatile long votingSince; // nanoTime
    private final ConditionTimer leaderless = new ConditionTimer();
    private final ConditionTimer unwanted = new ConditionTimer(); // on its way in
    private final ConditionTimer stalled = new ConditionTimer();
    private final ConditionTimer removed = new ConditionTimer(); // though a leader still feeds it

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
     * Opens the group that {@code current} names, and starts this host's part in it.
     *
     * @param first what the group begins with, or is shown with until the state itself is read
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
                this::answers,
                dependencies.changed(),
                this::disown);
        voter = started;
        unwanted.see(false); // anew, however long ago the voter before it was
        votingSince = System.nanoTime();
        try {
            launcher.start(started, voters, first);
        } catch (IOException | RuntimeException | Error e) { // such as that no thread can be made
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

    /** Those who decide: by Raft's configuration on a voter, else by the log, else as last known. */
    Set<HostId> voters() {
        RaftVoter now = voter;
        Set<HostId> configured = votes() && now != null ? now.voters() : Set.of();
        return configured.isEmpty() ? settledVoters() : configured;
    }

    private Set<HostId> settledVoters() {
        return voterSlice.settled(state()).orElse(current.voters());
    }

    /**
     * Whether this host's voter answers that one: it is a voter, or wanted as one. On its way in it does not ask its
     * own log, which may end among those who voted long ago: with a vote of a host that forgot what it once said yes
     * to, they could decide again.
     */
    boolean answers(HostId host) {
        GroupState state = state();
        RaftVoter now = voter;
        return voterSlice.isWanted(state, host)
                || state.has(host) && settledVoters().contains(host)
                || votes() && now != null && now.knows(host);
    }

    /** Only who knows more than this host can tell it that it was removed meanwhile. */
    private void disown(long revision) {
        if (revision > state().revision()) {
            disownedAt = revision;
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
                votes() && now != null ? now.silent() : Set.of());
    }

    /** For how long a follower has found nobody that feeds it, and one of several voters no majority. */
    Optional<Duration> leaderLost() {
        FeedFollower feed = follower;
        if (!votes()) {
            return feed == null ? Optional.empty() : feed.lost();
        }
        return leaderless.lasts();
    }

    /** This host's link number; 0 before its first entry. */
    long link() {
        Member member = state().members().get(self.value());
        return member == null || !votes() ? current.link() : member.link();
    }

    /** Whether the first entry of this group is to come, from this host: none may be before it. */
    boolean isNew() {
        Takeover origin = current.origin();
        boolean seeded = origin != null && origin.by().equals(self);
        return state().revision() == (seeded ? origin.parent().revision() : 0) && voters().equals(Set.of(self));
    }

    /** Keeps, as a voter, that another host has taken over this group. */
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

    /** Keeps what is known now for the next start, and as what this host takes part. */
    void remember() throws IOException {
        boolean complete = leads() && isReadable(); // asked first: the state is no older
        GroupState state = state();
        CurrentGroup next = current.knowing(voters(), link(), state.memberList(), voterSlice.origin(state, current));
        if (state.revision() == 0) {
            return;
        }
        if (TakeoverRules.isChallengerOut(next, state, complete)) {
            LOG.warn("Who took over is no member any more: changes are accepted again");
            next = next.challengedBy(null);
        }
        if (!next.equals(current)) {
            storage.write(next);
        }
        current = next; // also if it says the same: then its lists are the state's own
    }

    /** Moves this host's role towards what the group wants and Raft has settled. */
    void adjustRole() throws IOException {
        leaderless.see(votes() && voters().size() > 1 && leader().isEmpty());
        boolean isWanted = voterSlice.isWanted(state(), self);
        RaftVoter now = voter;
        stalled.see(now != null && (now.stalled() || hasOldVoters(now)));
        removed.see(now != null
                && votes()
                && !now.voters().contains(self)
                && !settledVoters().contains(self));
        if (now == null) {
            boolean isDue = votes() || isWanted || storage.hasRaft(current.group());
            if (isDue && launcher.mayStart()) {
                LOG.info("This host takes part in the group's decisions, or is on its way in");
                startVoter(votes() ? current.voters() : Set.of(), null);
            }
        } else if (stalled.exceeds(RESTART)) {
            startAgain(now);
        } else if (votes()) {
            if (isOut(now)) {
                stepDown();
            } else if (now.broken() && System.nanoTime() - votingSince > RESTART.toNanos()) {
                startAgain(now);
            }
        } else if (isIn(now)) {
            stepUp(now);
        } else if (now.broken()) {
            startAgain(now); // from the same files: the leader may have taken it in
        } else if (isLeftOut(now, isWanted)) {
            endVoter(now);
            storage.dropRaft(current.group());
        }
    }

    /** Whether Ratis has lost a change of the voters that is in its log, where it reads it when it starts again. */
    private boolean hasOldVoters(RaftVoter now) {
        return votes() && !now.leads() && now.caughtUp() && !settledVoters().equals(now.voters());
    }

    /** Ends it; a later round starts another from the same files. */
    private void startAgain(RaftVoter now) throws IOException {
        LOG.warn("The voter of this host is started again");
        endVoter(now);
    }

    private void endVoter(RaftVoter now) throws IOException {
        voter = null;
        now.close();
        dependencies.changed().run();
    }

    private boolean isIn(RaftVoter now) {
        return now.voters().contains(self)
                && now.leader().isPresent()
                && now.state().revision() >= state().revision();
    }

    /**
     * Wanted no more, and left alone for a while by a leader that is there. One that takes it in at this very moment
     * would wait for it from then on, also after a power cut.
     */
    private boolean isLeftOut(RaftVoter now, boolean isWanted) {
        boolean isAlone = now.leader().isEmpty() || !now.voters().contains(self);
        unwanted.see(!isWanted && isAlone && feedState() == FeedState.CONNECTED);
        return unwanted.exceeds(UNWANTED);
    }

    /**
     * Left alone by the leader, and removed for good as others say that know more than this host. Its own log may say
     * so too early: while the voters change, those before decide too.
     */
    private boolean isOut(RaftVoter now) {
        boolean isAlone = now.broken() || now.leader().isEmpty();
        if (isAlone && !now.voters().contains(self)) {
            now.askOthers();
        }
        boolean isDisowned = disownedAt > state().revision(); // else it was heard of a past
        return isAlone && isDisowned || removed.exceeds(RESTART);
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
        LOG.info("This host is a voter now");
    }

    private void stepDown() throws IOException {
        RaftVoter now = voter;
        Set<HostId> others = new HashSet<>(voters());
        others.remove(self);
        FeedStorage feedStorage = FeedStorage.open(storage.feed(current.group()), state());
        feedStorage.replace(state());
        CurrentGroup next = current.as(false, others).knowing(others, link(), state().memberList(), current.origin());
        storage.write(next);
        current = next;
        startFollower(feedStorage); // at once: if the rest fails, no later round does it
        if (now != null) {
            endVoter(now);
        }
        storage.dropRaft(current.group());
        LOG.info("This host is no voter any more and follows the feed");
    }

    /** Whether all that was committed is applied here, as far as this host can know. */
    boolean isReadable() {
        RaftVoter now = voter;
        return !votes() || now != null && now.caughtUp() && state().revision() > 0;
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
