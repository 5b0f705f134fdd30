package org.bowline.group;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Invitation;
import org.bowline.api.group.Member;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.group.MembershipStatus.State;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.group.Slice;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Trust;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.group.MembershipHolder.Move;
import org.bowline.group.feed.FeedServer;
import org.bowline.group.raft.CopyCheck;
import org.bowline.group.raft.RaftChannelHandler;
import org.bowline.group.state.GroupState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Group} implementation. Raft orders changes among the voters, and all other hosts receive them through the
 * feed. Moves to another group go through the {@link MembershipHolder}.
 */
public final class ReplicatedGroup implements Group, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedGroup.class);
    private static final Duration TRUST_TIMEOUT = Duration.ofSeconds(2);

    private final Member self;
    private final GroupReconciler reconciler = new GroupReconciler(this::reconcile);
    private final ChangeSignal changes = new ChangeSignal(reconciler::wake);
    private final Trust trust;
    private final Presence presence;
    private final CopyCheck copyCheck;
    private final VoterSlice voterSlice = new VoterSlice();
    private final SliceCache slices = new SliceCache(() -> current().state());
    private final GroupStorage storage;
    private final FeedServer feedServer = new FeedServer(() -> current().source());
    private final MemberConnections connections;
    private final GroupStatusReporter statusReporter;
    private final TakeoverClaims claims;
    private final OutageTracker outages;
    private final EntryCommitter committer;
    private final RestoredHosts restored;
    private final VoterReconciler voterReconciler;
    private final MembershipHolder memberships;
    private final Takeovers takeovers;
    private volatile Subscription presenceWatch = () -> {};

    /**
     * Creates the group without starting it; see {@link #open}.
     *
     * @param steps notified after each step of a move to another group
     */
    ReplicatedGroup(
            Peers peers,
            Trust trust,
            Identity identity,
            Host host,
            Presence presence,
            GroupTimeouts timeouts,
            Consumer<String> steps) {
        byte[] key = identity.certificate().getPublicKey().getEncoded();
        this.self = new Member(identity.id(), Base64.getEncoder().encodeToString(key), host.facts(), 0);
        this.trust = trust;
        this.presence = presence;
        this.copyCheck = new CopyCheck(peers, presence, host.bootId());
        this.storage = new GroupStorage(host.data().resolve("group"));
        this.connections =
                new MemberConnections(self, trust, presence, feedServer, timeouts.removalGrace(), System::nanoTime);
        this.statusReporter = new GroupStatusReporter(presence);
        this.claims = new TakeoverClaims(feedServer::hasLed, statusReporter::membersOf, timeouts.lost());
        this.outages = new OutageTracker(self.id(), storage.directory(), InstantSource.system(), System::nanoTime);
        this.committer = new EntryCommitter(self.id(), changes);
        this.restored = new RestoredHosts(self.id(), presence, voterSlice, storage.directory());
        this.voterReconciler = new VoterReconciler(self.id(), voterSlice, committer, restored);
        this.memberships = new MembershipHolder(
                new MembershipDependencies(
                        self.id(), voterSlice, restored, storage, copyCheck, timeouts.election(), changes::wake),
                self,
                changes,
                connections,
                committer,
                voterReconciler,
                steps);
        this.takeovers = new Takeovers(
                self.id(),
                storage.aside(),
                new TakeoverRules(identity, timeouts.lost(), feedServer::feeds),
                memberships);
    }

    /**
     * Opens this host's group, or creates one if the agent is starting for the first time. Blocks on disk I/O and waits
     * up to 6 s for a quorum; without a quorum, the last known state is used. A voter first checks with its peers that
     * it is not a copy of a running host.
     *
     * @throws IOException if the stored data cannot be read or written; the call can be retried
     */
    public void open() throws IOException {
        Optional<CurrentGroup> voting = storage.read().filter(CurrentGroup::voter);
        if (voting.isPresent()) {
            outages.resume(voting.get());
            copyCheck.begin(voting.get().group(), voting.get().listeners(self.id()));
        }
        memberships.open(() -> {
            presenceWatch.close(); // left over from an earlier attempt
            presenceWatch = presence.watch(reconciler::endIdling);
            reconciler.start();
            changes.start();
        });
    }

    private void reconcile() throws IOException {
        copyCheck.isCopy(); // wait for the copy check; otherwise peers would mistake a copy for a restarted host
        CurrentGroup current = current().current();
        try {
            outages.update(current, () -> statusReporter.membersOf(current.group()));
        } finally {
            reconcileMembership(); // must run even if the disk is full
        }
    }

    private void reconcileMembership() throws IOException {
        if (TakeoverRules.isRestoredAlone(current())) {
            takeovers.takeOver(Actor.SYSTEM);
        }
        memberships.round(now -> {
            if (!restored.mustWait(now)) {
                now.adjustRole();
            }
            try {
                now.saveCurrent();
            } finally {
                connections.settle(now); // a removed host must lose access even if the disk is full
            }
            statusReporter.publish(now);
            if (claims.evaluate(now)) {
                changes.wake(); // tell watchers whether changes are now refused
            }
            if (!claims.blocksChanges(now)) {
                voterReconciler.check(now);
            }
        });
    }

    Membership current() {
        return memberships.current();
    }

    /** Returns the protocol handlers to register once the group is open. */
    public List<ProtocolHandler> handlers() {
        return List.of(new RaftChannelHandler(() -> current().voter(), this::known), feedServer);
    }

    private RaftChannelHandler.VoterView known() {
        Membership now = current();
        return new RaftChannelHandler.VoterView(
                now.current().group(), now.state().revision(), now::acceptsRequestsFrom, presence.reports());
    }

    @Override
    public GroupView view() {
        return view(current());
    }

    private GroupView view(Membership now) {
        return claims.blocksChanges(now) ? now.view() : now.view().unchallenged();
    }

    @Override
    public <T> Slice<T> slice(String name, Class<T> type) {
        return slices.get(name, type);
    }

    @Override
    public Set<String> slices() {
        return current().state().sliceNames();
    }

    @Override
    public long commit(Commit commit) throws IOException {
        commit.changes().forEach(EntryCommitter::check);
        checkOriginal();
        return memberships.withoutMoving(now -> {
            if (!EntryCommitter.removesChallenger(now, commit)) {
                checkMayChange(now);
            }
            return committer.commit(now, commit);
        });
    }

    private void checkOriginal() throws IOException {
        if (copyCheck.isCopy()) {
            throw new RefusedException(
                    Refusal.HOST_COPIED, "Another machine is using this host's key, so changes are refused here");
        }
    }

    private void checkMayChange(Membership now) throws RefusedException {
        RefusedException.throwIf(view(now).cannotChange(Instant.now()));
    }

    @Override
    public Invitation invitation(HostId member) throws IOException {
        Membership now = current();
        checkMayChange(now);
        GroupState state = now.state();
        Member admitted = state.members().get(member.value());
        if (admitted == null) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, member + " is not a member");
        }
        changes.await(() -> trust.find(member).isPresent(), TRUST_TIMEOUT); // the new member will connect immediately
        return new Invitation(
                now.current().group(), now.current().generation(), admitted.link(), now.voters(), state.memberList());
    }

    @Override
    public MembershipStatus membershipStatus(HostId host, String groupId) {
        Membership membership = current();
        CurrentGroup now = membership.current();
        GroupState state = membership.state();
        if (!now.group().equals(groupId)) {
            // A restored single-host group must not evict hosts that were linked after its backup was taken.
            boolean unknown = state.members().size() == 1 && state.removed().get(host.value()) == null;
            return now.hasRetired(groupId) && !unknown
                    ? new MembershipStatus(State.RETIRED, now.group(), now.generation(), 0, now.origin())
                    : new MembershipStatus(State.OTHER_GROUP, now.group(), now.generation(), 0, null);
        }
        Member member = state.members().get(host.value());
        if (member != null) {
            return new MembershipStatus(State.MEMBER, now.group(), now.generation(), member.link(), null);
        }
        Long removed = state.removed().get(host.value());
        long since = removed == null ? state.revision() : removed;
        return new MembershipStatus(State.OUT, now.group(), now.generation(), since, null);
    }

    @Override
    public void follow(Invitation invitation) throws IOException {
        CurrentGroup next = CurrentGroup.following(invitation);
        check(invitation);
        memberships.move(now -> {
            GroupView view = now.view();
            if (!view.voter()) {
                throw new RefusedException(Refusal.ALREADY_FOLLOWER, "This host already follows a leader");
            }
            if (!view.hasSingleMember() || view.voters().size() > 1) {
                throw new RefusedException(Refusal.HAS_FOLLOWERS, "Other hosts are linked to this one");
            }
            return Optional.of(new Move(next, next.seed(), Actor.SYSTEM));
        });
        LOG.info("This host now follows group {}", next.group());
    }

    private void check(Invitation invitation) {
        Set<HostId> members = new HashSet<>();
        for (Member member : invitation.members()) {
            EntryCommitter.check(member);
            members.add(member.id());
        }
        if (!members.contains(self.id()) || !members.containsAll(invitation.voters())) {
            throw new IllegalArgumentException("the invitation must list this host and all voters as members");
        }
        if (invitation.groupId().equals(current().current().group())) {
            throw new IllegalArgumentException("the invitation is for this host's own group");
        }
    }

    @Override
    public void leave() throws IOException {
        memberships.move(now -> {
            if (now.votes()) {
                throw new RefusedException(Refusal.NOT_FOLLOWER, "This host is not a follower");
            }
            CurrentGroup next = CurrentGroup.founded(self);
            return Optional.of(new Move(next, next.seed(), Actor.SYSTEM));
        });
    }

    @Override
    public Takeover takeOver(Actor actor) throws IOException {
        checkOriginal();
        return takeovers.takeOver(actor);
    }

    @Override
    public void onTakeover(Takeover takeover, HostId from) throws IOException {
        takeovers.consider(takeover, from);
    }

    @Override
    public void yieldTo(Takeover challenge) throws IOException {
        takeovers.yieldTo(challenge);
    }

    @Override
    public boolean wasDownFor(HostId member) {
        return outages.wasDownFor(current().current().group(), member);
    }

    @Override
    public List<SetAsideChanges> setAsideChanges() {
        return takeovers.aside();
    }

    @Override
    public void deleteSetAsideChanges(String id) throws IOException {
        takeovers.dropAside(id);
    }

    @Override
    public void setDesiredVoters(Set<HostId> voters) throws IOException {
        GroupState state = current().state();
        if (voters.isEmpty() || !voters.stream().allMatch(state::has)) {
            throw new IllegalArgumentException("at least one voter is required, and all voters must be members");
        }
        checkOriginal();
        memberships.withoutMoving(now -> {
            checkMayChange(now);
            return committer.commit(now, Commit.of(Actor.SYSTEM, voterSlice.setDesired(voters)));
        });
    }

    @Override
    public Set<HostId> desiredVoters() {
        return voterSlice.desired(current().state()).orElse(Set.of());
    }

    @Override
    public Map<String, byte[]> backup() throws IOException {
        Membership now = current();
        GroupState state = now.state();
        if (state.revision() == 0 || state.revision() < now.link() || !state.has(self.id())) {
            throw new RefusedException(Refusal.STARTING, "This host has not received the group state yet");
        }
        return GroupStorage.backup(now.current().as(false, now.voters()), state);
    }

    @Override
    public boolean isRestoring() {
        return restored.isWaiting();
    }

    /** Returns the problem with this host's copy of the state, if there is one. The group must be open. */
    Optional<Reason> problem() {
        return GroupHealth.of(current(), restored.isRecovering(), storage.directory());
    }

    @Override
    public Subscription watch(Runnable changed) {
        return changes.watch(changed);
    }

    /** Stops the voter or follower without deleting its files. */
    @Override
    public void close() throws IOException {
        copyCheck.close();
        voterReconciler.close();
        presenceWatch.close();
        reconciler.close();
        changes.close();
        memberships.close();
    }
}
