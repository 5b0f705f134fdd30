package org.bowline.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
 * A group without disk or network: hosts of one {@link World} that follow one another see each entry at once. Its
 * founder is the only voter until others are wanted. Callbacks run on the thread that commits.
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

        /** The number in eleven letters, so that the id looks like a real one. */
        private static String letters(int number) {
            return String.format("%011d", number)
                    .chars()
                    .map(digit -> digit - '0' + 'a')
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, (a, b) -> {})
                    .toString();
        }
    }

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
    private volatile boolean heedsClaims = true;
    private volatile Optional<Takeover> challenge = Optional.empty();
    private volatile List<SetAsideChanges> aside = List.of();
    private volatile OptionalLong fedUpTo = OptionalLong.empty();

    /** A host in a group of one. */
    public MemoryGroup(World world, Member self) {
        this(world, self, new MemoryTrust());
    }

    /** A host in a group of one, which keeps that trust in step with its members. */
    public MemoryGroup(World world, Member self, Trust trust) {
        this(world, self, trust, message -> new byte[0]);
    }

    /** The same, with signed takeovers. */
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
            throw new UncheckedIOException("trust did not take the members", e);
        }
        watchers.forEach(Runnable::run);
    }

    /** A follower that was taken out sees a feed that is refused. */
    @Override
    public GroupView view() {
        MemoryReplicatedState now = state;
        boolean voter = now.voters().contains(self.id());
        boolean member =
                now.members().stream().anyMatch(candidate -> candidate.id().equals(self.id()));
        FeedState feed = member ? FeedState.CONNECTED : FeedState.REFUSED;
        Optional<Duration> lost = decidesAlone(now) ? Optional.empty() : leaderLost;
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
        return heedsClaims ? view : view.unchallenged();
    }

    /** Whether a takeover of this group stops it from changing anything. */
    public void heedClaims(boolean heeds) {
        heedsClaims = heeds;
        changed();
    }

    private Set<HostId> others(Set<HostId> voters) {
        return voters.stream().filter(id -> !id.equals(self.id())).collect(Collectors.toSet());
    }

    private boolean decidesAlone(MemoryReplicatedState now) {
        return now.voters().equals(Set.of(self.id()));
    }

    /**
     * From now on this host has lost its leader for so long, or as one of several voters the majority; empty: it is
     * back.
     */
    public void loseLeader(Optional<Duration> since) {
        leaderLost = since;
        changed();
    }

    /** From now on this host is off, so that another voter orders changes; or it is there again. */
    public void away(boolean off) {
        MemoryReplicatedState now = state;
        now.away(self.id(), off);
        now.watchers.forEach(Runnable::run);
    }

    /**
     * From now on this host's slices are empty, as if it had not been fed yet, and it says that it knows this revision;
     * empty: it is fed.
     */
    public void starve(OptionalLong revision) {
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
        if (heedsClaims && challenge.isPresent()) {
            throw new RefusedException(Refusal.SUPERSEDED, challenge.get().by() + " took over");
        }
        long revision = now.commit(commit, self.id());
        if (revision == 0) {
            throw new RefusedException(Refusal.STALE_REVISION, "A precondition did not hold");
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
    public MembershipStatus standing(HostId host, String groupId) {
        MemoryReplicatedState now = state;
        long generation = now.generation();
        if (!now.id.equals(groupId)) {
            boolean retired = now.cameFrom(groupId);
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
            throw new RefusedException(Refusal.ALREADY_FOLLOWER, "Linked to " + state.leader());
        }
        if (!view().alone()) {
            throw new RefusedException(Refusal.HAS_FOLLOWERS, "This host has followers");
        }
        moveTo(world.states.get(invitation.groupId()));
    }

    @Override
    public void leave() throws IOException {
        if (view().voter()) {
            throw new RefusedException(Refusal.NOT_FOLLOWER, "This host follows nobody");
        }
        moveTo(world.found(self));
    }

    @Override
    public Takeover takeOver(Actor actor) throws IOException {
        MemoryReplicatedState old = state;
        boolean challenged = old.leader().equals(self.id()) && challenge.isPresent();
        if (!challenged && decidesAlone(old)) {
            throw new RefusedException(Refusal.NOT_FOLLOWER, "This host leads");
        }
        if (!challenged && leaderLost.filter(lost -> lost.compareTo(LOST) >= 0).isEmpty()) {
            throw new RefusedException(Refusal.LEADER_REACHABLE, "The leader is not lost");
        }
        List<Takeover.Ancestor> ancestors =
                new ArrayList<>(old.origin.map(Takeover::ancestors).orElse(List.of()));
        ancestors.add(new Takeover.Ancestor(old.id, old.generation(), old.revision()));
        long above = challenge.map(Takeover::generation).orElse(old.generation());
        Takeover bare = new Takeover(world.nextId(), above + 1, self.id(), ancestors, new byte[0]);
        Takeover takeover = new Takeover(
                bare.group(), bare.generation(), bare.by(), bare.ancestors(), signer.apply(bare.message()));
        world.states.put(takeover.group(), new MemoryReplicatedState(takeover, old));
        moveTo(world.states.get(takeover.group()));
        return takeover;
    }

    @Override
    public void consider(Takeover takeover, HostId from) throws IOException {
        MemoryReplicatedState now = state;
        if (now.id.equals(takeover.group())) {
            return;
        }
        if (takeover.generation() <= now.generation()) {
            throw new RefusedException(Refusal.TAKEOVER_REFUSED, "It does not outrank this group");
        }
        if (now.leader().equals(self.id())) {
            challenge = Optional.of(takeover);
            changed();
            return;
        }
        boolean lost = leaderLost.filter(since -> since.compareTo(LOST) >= 0).isPresent();
        if (!lost && !from.equals(now.leader())) {
            throw new RefusedException(Refusal.LEADER_REACHABLE, "It follows " + now.leader());
        }
        moveTo(world.states.get(takeover.group()));
    }

    @Override
    public void yieldTo(Takeover wanted) throws IOException {
        if (challenge.filter(wanted::equals).isEmpty()) {
            throw new RefusedException(Refusal.NOT_CHALLENGED, "Nobody took over");
        }
        moveTo(world.states.get(wanted.group()));
    }

    @Override
    public boolean wasDownFor(HostId member) {
        return stranded.contains(member);
    }

    /** From now on this host reports that these members lost it because it was down. */
    public void returnFromOutage(HostId... members) {
        stranded = Set.of(members);
    }

    /** What {@link #setAside} was told last: a group in memory sets nothing aside by itself. */
    @Override
    public List<SetAsideChanges> aside() {
        return aside;
    }

    /** From now on so much has been set aside on this host, the newest first. */
    public void setAside(List<SetAsideChanges> now) {
        aside = List.copyOf(now);
        changed();
    }

    @Override
    public void dropAside(String id) {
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

    /** They vote at once. */
    @Override
    public void wantVoters(Set<HostId> voters) throws IOException {
        MemoryReplicatedState now = state;
        byte[] wanted = Json.MAPPER.writeValueAsBytes(new TreeSet<>(voters));
        commit(Commit.of(Actor.SYSTEM, new Change.Put("group", "wanted", wanted)));
        now.vote(self.id(), voters);
        now.watchers.forEach(Runnable::run);
    }

    @Override
    public Set<HostId> wantedVoters() {
        return slice("group", HostId[].class)
                .get("wanted")
                .map(entry -> Set.of(entry.value()))
                .orElse(Set.of());
    }

    @Override
    public boolean isRestoring() {
        return restoring;
    }

    /** From now on this host says that it was restored from a backup, and is not back in its group yet. */
    public void restoring() {
        restoring = true;
    }

    /** One file, {@code current}, with the group's id. */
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
