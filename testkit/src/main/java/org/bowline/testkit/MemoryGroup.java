package org.bowline.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.FeedState;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Invitation;
import org.bowline.api.group.Member;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.group.Slice;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Trust;
import org.bowline.api.identity.TrustedHost;
import org.bowline.base.json.Json;

/**
 * An in-memory group. Linked hosts in the same {@link World} see each entry immediately. The founder is the only voter
 * until more voters are added. Callbacks run on the committing thread.
 */
public final class MemoryGroup implements Group {
    /** The groups that the hosts of one test can reach. */
    public static final class World {
        private final Map<String, MemoryReplicatedState> states = new ConcurrentHashMap<>();

        private MemoryReplicatedState found(Member founder) {
            String id = nextId();
            MemoryReplicatedState state = new MemoryReplicatedState(id, founder);
            states.put(id, state);
            return state;
        }

        private String nextId() {
            return "group" + letters(states.size() + 1);
        }

        /** Encodes the number as eleven letters, so that the id looks like a real one. */
        private static String letters(int number) {
            return String.format("%011d", number)
                    .chars()
                    .map(digit -> digit - '0' + 'a')
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, (a, b) -> {})
                    .toString();
        }
    }

    /** Whether this host is still catching up, and therefore does not act as a voter even if it is listed as one. */
    public volatile boolean catchingUp;

    private final Member self;
    private final World world;
    private final UnaryOperator<byte[]> signer;
    private final List<Runnable> watchers = new CopyOnWriteArrayList<>();
    private final Runnable wake = this::changed;
    private final Trust trust;
    private volatile MemoryReplicatedState state;
    private volatile boolean restoring;
    private volatile Set<HostId> stranded = Set.of();
    private volatile Optional<Duration> leaderLost = Optional.empty();
    private volatile boolean honoursClaims = true;
    private volatile Optional<Takeover> challenge = Optional.empty();
    private volatile List<SetAsideChanges> aside = List.of();
    private volatile OptionalLong fedUpTo = OptionalLong.empty();

    /** Creates a standalone host. */
    public MemoryGroup(World world, Member self) {
        this(world, self, new MemoryTrust());
    }

    /** Creates a standalone host that keeps {@code trust} in sync with the members. */
    public MemoryGroup(World world, Member self, Trust trust) {
        this(world, self, trust, message -> new byte[0]);
    }

    /** Creates a standalone host that also signs its takeovers. */
    public MemoryGroup(World world, Member self, Trust trust, UnaryOperator<byte[]> signer) {
        this.self = self;
        this.signer = signer;
        this.trust = trust;
        this.world = world;
        this.state = world.found(self);
        state.watchers.add(wake);
        changed();
    }

    private void changed() {
        GroupView now = view();
        try {
            trust.replace(
                    now.members().stream()
                            .map(member -> new TrustedHost(
                                    member.id(), member.key(), member.facts().endpoints()))
                            .toList(),
                    now.revision());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot update the trusted hosts", e);
        }
        watchers.forEach(Runnable::run);
    }

    /** A follower that has been removed from the group reports its feed as refused. */
    @Override
    public GroupView view() {
        MemoryReplicatedState now = state;
        boolean voter = now.voters().contains(self.id()) && !catchingUp;
        boolean member =
                now.members().stream().anyMatch(candidate -> candidate.id().equals(self.id()));
        FeedState feed = member ? FeedState.CONNECTED : FeedState.REFUSED;
        Optional<Duration> lost = isOnlyVoter(now) ? Optional.empty() : leaderLost;
        GroupView view = new GroupView(
                now.id,
                now.generation(),
                self.id(),
                voter,
                lost.isPresent() ? Optional.empty() : Optional.of(now.leader()),
                now.voters(),
                now.members(),
                fedUpTo.orElse(now.revision()),
                voter ? FeedState.NONE : lost.isPresent() ? FeedState.SEARCHING : feed,
                lost,
                now.origin,
                voter ? challenge : Optional.empty(),
                voter ? challenge : Optional.empty(),
                voter && lost.isPresent() ? others(now.voters()) : Set.of());
        return honoursClaims ? view : view.unchallenged();
    }

    /** Sets whether a takeover of this group blocks further changes. */
    public void setHonoursClaims(boolean heeds) {
        honoursClaims = heeds;
        changed();
    }

    private Set<HostId> others(Set<HostId> voters) {
        return voters.stream().filter(id -> !id.equals(self.id())).collect(Collectors.toSet());
    }

    private boolean isOnlyVoter(MemoryReplicatedState now) {
        return now.voters().equals(Set.of(self.id()));
    }

    /**
     * Simulates the loss of the leader (or, for a voter, of the quorum) for the given duration. Pass an empty value to
     * end the simulation.
     */
    public void loseLeader(Optional<Duration> since) {
        leaderLost = since;
        changed();
    }

    /** Takes this host offline or brings it back online. While it is offline, another voter acts as the leader. */
    public void setOffline(boolean off) {
        MemoryReplicatedState now = state;
        now.setOffline(self.id(), off);
        now.watchers.forEach(Runnable::run);
    }

    /**
     * Simulates a host that reports the given revision but has empty slices. Pass an empty value to end the simulation.
     */
    public void simulateMissingState(OptionalLong revision) {
        fedUpTo = revision;
        changed();
    }

    @Override
    public <T> Slice<T> slice(String name, Class<T> type) {
        MemoryReplicatedState nothing = new MemoryReplicatedState("", self);
        return new MemorySlice<>(name, type, () -> fedUpTo.isPresent() ? nothing : state);
    }

    @Override
    public Set<String> slices() {
        return state.sliceNames();
    }

    @Override
    public long commit(Commit commit) throws IOException {
        MemoryReplicatedState now = state;
        if (!now.voters().contains(self.id())) {
            throw new RefusedException(Refusal.USE_THE_LEADER, "This host follows " + now.leader());
        }
        if (honoursClaims && challenge.isPresent()) {
            throw new RefusedException(Refusal.SUPERSEDED, challenge.get().by() + " has taken over this group");
        }
        long revision = now.commit(commit, self.id());
        if (revision == 0) {
            throw new RefusedException(Refusal.STALE_REVISION, "The data was changed by someone else in the meantime");
        }
        now.watchers.forEach(Runnable::run);
        return revision;
    }

    @Override
    public Invitation invitation(HostId member) {
        MemoryReplicatedState now = state;
        long link = view().member(member).orElseThrow().link();
        return new Invitation(now.id, now.generation(), link, now.voters(), now.members());
    }

    @Override
    public MembershipStatus membershipStatus(HostId host, String groupId) {
        MemoryReplicatedState now = state;
        long generation = now.generation();
        if (!now.id.equals(groupId)) {
            boolean retired = now.descendsFrom(groupId);
            return new MembershipStatus(
                    retired ? MembershipStatus.State.RETIRED : MembershipStatus.State.OTHER_GROUP,
                    now.id,
                    generation,
                    0,
                    retired ? now.origin.orElseThrow() : null);
        }
        Optional<Member> member = view().member(host);
        return new MembershipStatus(
                member.isPresent() ? MembershipStatus.State.MEMBER : MembershipStatus.State.OUT,
                now.id,
                generation,
                member.map(Member::link).orElse(now.revision()),
                null);
    }

    @Override
    public void follow(Invitation invitation) throws IOException {
        if (!view().voter()) {
            throw new RefusedException(Refusal.ALREADY_FOLLOWER, "This host already follows a leader");
        }
        if (!view().hasSingleMember()) {
            throw new RefusedException(Refusal.HAS_FOLLOWERS, "Other hosts are linked to this one");
        }
        moveTo(Objects.requireNonNull(world.states.get(invitation.groupId())));
    }

    @Override
    public void leave() throws IOException {
        if (view().voter()) {
            throw new RefusedException(Refusal.NOT_FOLLOWER, "This host is not a follower");
        }
        moveTo(world.found(self));
    }

    @Override
    public Takeover takeOver(Actor actor) throws IOException {
        MemoryReplicatedState old = state;
        boolean challenged = old.leader().equals(self.id()) && challenge.isPresent();
        if (!challenged && isOnlyVoter(old)) {
            throw new RefusedException(Refusal.NOT_FOLLOWER, "This host is a leader");
        }
        if (!challenged
                && leaderLost
                        .filter(lost -> lost.compareTo(LEADER_LOST_TIMEOUT) >= 0)
                        .isEmpty()) {
            throw new RefusedException(Refusal.LEADER_REACHABLE, "The leader is not considered lost");
        }
        List<Takeover.Ancestor> ancestors =
                new ArrayList<>(old.origin.map(Takeover::ancestors).orElse(List.of()));
        ancestors.add(new Takeover.Ancestor(old.id, old.generation(), old.revision()));
        long above = challenge.map(Takeover::generation).orElse(old.generation());
        Takeover bare = new Takeover(world.nextId(), above + 1, self.id(), ancestors, new byte[0]);
        Takeover takeover = new Takeover(
                bare.group(), bare.generation(), bare.by(), bare.ancestors(), signer.apply(bare.message()));
        world.states.put(takeover.group(), new MemoryReplicatedState(takeover, old));
        moveTo(Objects.requireNonNull(world.states.get(takeover.group())));
        return takeover;
    }

    @Override
    public void onTakeover(Takeover takeover, HostId from) throws IOException {
        MemoryReplicatedState now = state;
        if (now.id.equals(takeover.group())) {
            return;
        }
        if (takeover.generation() <= now.generation()) {
            throw new RefusedException(Refusal.TAKEOVER_REFUSED, "The takeover does not outrank this group");
        }
        if (now.leader().equals(self.id())) {
            challenge = Optional.of(takeover);
            changed();
            return;
        }
        boolean lost = leaderLost
                .filter(since -> since.compareTo(LEADER_LOST_TIMEOUT) >= 0)
                .isPresent();
        if (!lost && !from.equals(now.leader())) {
            throw new RefusedException(Refusal.LEADER_REACHABLE, "This host follows " + now.leader());
        }
        moveTo(Objects.requireNonNull(world.states.get(takeover.group())));
    }

    @Override
    public void yieldTo(Takeover desired) throws IOException {
        if (challenge.filter(desired::equals).isEmpty()) {
            throw new RefusedException(Refusal.NOT_CHALLENGED, "No host has taken over");
        }
        moveTo(Objects.requireNonNull(world.states.get(desired.group())));
    }

    @Override
    public boolean wasDownFor(HostId member) {
        return stranded.contains(member);
    }

    /** Makes this host report that the given members lost contact with it because it was down. */
    public void returnFromOutage(HostId... members) {
        stranded = Set.of(members);
    }

    /** Returns the value last passed to {@link #setAside}. */
    @Override
    public List<SetAsideChanges> setAsideChanges() {
        return aside;
    }

    /** Sets the list of set-aside changes that this host reports, newest first. */
    public void setAside(List<SetAsideChanges> now) {
        aside = List.copyOf(now);
        changed();
    }

    @Override
    public void deleteSetAsideChanges(String id) {
        setAside(aside.stream().filter(one -> !one.id().equals(id)).toList());
    }

    private void moveTo(MemoryReplicatedState next) {
        leaderLost = Optional.empty();
        challenge = Optional.empty();
        state.watchers.remove(wake);
        state = next;
        next.watchers.add(wake);
        changed();
    }

    /** The new voters take effect immediately. */
    @Override
    public void setDesiredVoters(Set<HostId> voters) throws IOException {
        MemoryReplicatedState now = state;
        byte[] desired = Json.MAPPER.writeValueAsBytes(new TreeSet<>(voters));
        commit(Commit.of(Actor.SYSTEM, new Change.Put("group", "wanted", desired)));
        now.vote(self.id(), voters);
        now.watchers.forEach(Runnable::run);
    }

    @Override
    public Set<HostId> desiredVoters() {
        return slice("group", HostId[].class)
                .get("wanted")
                .map(entry -> Set.of(entry.value()))
                .orElse(Set.of());
    }

    @Override
    public boolean isRestoring() {
        return restoring;
    }

    /** Makes this host report that it was restored from a backup and has not rejoined yet. */
    public void restoring() {
        restoring = true;
    }

    /** Returns a single file, {@code current}, that contains the group id. */
    @Override
    public Map<String, byte[]> backup() {
        return Map.of("current", view().id().getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public Subscription watch(Runnable changed) {
        watchers.add(changed);
        return () -> watchers.remove(changed);
    }
}
