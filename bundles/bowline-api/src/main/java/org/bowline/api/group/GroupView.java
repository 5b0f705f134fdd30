package org.bowline.api.group;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.identity.HostId;

/**
 * The group as this host knows it, at one revision.
 *
 * @param id names the group; a takeover makes a new one
 * @param generation 1 at birth, one more with every takeover
 * @param self this host
 * @param voter whether this host takes part in decisions (may act as leader); if not, it follows the feed
 * @param leader who orders changes now (Raft's leader), or for a feed follower the voter it feeds from; empty if
 *     unknown
 * @param voters those who may act as leader
 * @param members all hosts, this one included, by id
 * @param revision of the newest entry applied here
 * @param feed whether a follower receives the feed
 * @param leaderLost for how long a follower has found no leader that feeds it, and one of several voters no majority,
 *     since the start of the agent at most; empty while there is one
 * @param origin the takeover by which this group came to be; empty if it was founded
 * @param claim a takeover of this group that outranks it and that this voter does not follow; empty on a follower
 * @param challenge the claim, if this host was away for those who follow it: until it follows too, or takes over
 *     itself, changes are refused
 * @param silent the voters that do not answer this one; empty on a follower
 */
public record GroupView(
        String id,
        long generation,
        HostId self,
        boolean voter,
        Optional<HostId> leader,
        Set<HostId> voters,
        List<Member> members,
        long revision,
        FeedState feed,
        Optional<Duration> leaderLost,
        Optional<Takeover> origin,
        Optional<Takeover> claim,
        Optional<Takeover> challenge,
        Set<HostId> silent) {
    public GroupView {
        voters = Set.copyOf(voters);
        members = List.copyOf(members);
        silent = Set.copyOf(silent);
    }

    /**
     * The same, where the claim stops nothing.
     *
     * @since 1.2
     */
    public GroupView unchallenged() {
        return new GroupView(
                id,
                generation,
                self,
                voter,
                leader,
                voters,
                members,
                revision,
                feed,
                leaderLost,
                origin,
                claim,
                Optional.empty(),
                silent);
    }

    /**
     * Between two leaders there is none for a moment; this is longer. Up to 6 s were measured where only the leader
     * before could be elected again.
     */
    private static final Duration ELECTION = Duration.ofSeconds(8);

    /** A time that stays: for how long it has been would be news to every page each second. */
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("HH:mm 'UTC'").withZone(ZoneOffset.UTC);

    /**
     * For how long this voter has had no majority, and so can change nothing; empty if it has one, or lost it a moment
     * ago.
     */
    public Optional<Duration> majorityLost() {
        return leaderLost.filter(since -> voter && since.compareTo(ELECTION) > 0);
    }

    /**
     * Who holds this voter up, and since when, if it has no {@link #majorityLost majority}: "h2 and h3 have not
     * answered since 17:35 UTC".
     *
     * @param now by the clock of this host
     */
    public Optional<String> withoutMajority(Instant now) {
        return majorityLost()
                .map(lost -> " since " + MINUTE.format(now.minus(lost)))
                .map(since -> silent.isEmpty()
                        ? "The control-plane nodes have been unable to elect a leader" + since
                        : silentNames() + (silent.size() == 1 ? " has" : " have") + " been unreachable" + since);
    }

    /**
     * Why this host can change nothing of the group now; empty if it can. The one rule for everybody who changes
     * something: {@code USE_THE_LEADER}, {@code LEADER_RESTORED}, {@code SUPERSEDED} or {@code MAJORITY_LOST}.
     *
     * @param now by the clock of this host
     */
    public Optional<Reason> cannotChange(Instant now) {
        if (!voter && voters.equals(Set.of(self))) {
            return Optional.of(
                    new Reason(Refusal.LEADER_RESTORED, "This host was the only leader before it was restored"));
        }
        if (!voter) {
            return Optional.of(new Reason(
                    Refusal.USE_THE_LEADER, "Use the leader " + leaderAddress().orElse("of the group")));
        }
        return challenge // first: the fix of a lost majority is to take over
                .map(takeover -> new Reason(Refusal.SUPERSEDED, name(takeover.by()) + " has taken over this group"))
                .or(() -> withoutMajority(now).map(lost -> new Reason(Refusal.MAJORITY_LOST, lost)));
    }

    /** What people call that host; its id if it is no member. */
    public String name(HostId host) {
        return member(host).map(member -> member.facts().name()).orElse(host.value());
    }

    /** The names of the voters that do not answer this one: "h2, h3 and h4". */
    public String silentNames() {
        List<String> names = silent.stream().map(this::name).sorted().toList();
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /**
     * Whether what the group has agreed is here. A host that was just linked, or has just followed a takeover, knows
     * nothing until it was fed: that something is missing means nothing then.
     */
    public boolean known() {
        long kept = origin.map(takeover -> takeover.parent().revision()).orElse(0L);
        boolean fed = member(self).map(member -> revision >= member.link()).orElse(false);
        return revision > 0 && revision >= kept && fed;
    }

    /** The member of that id. */
    public Optional<Member> member(HostId host) {
        return members.stream().filter(member -> member.id().equals(host)).findFirst();
    }

    /**
     * Where people find the Local UI of the leader, or of another voter if none leads now: its URL, or its name if it
     * has told no address; empty if no voter is known.
     */
    public Optional<String> leaderAddress() {
        return leader.or(() -> voters.stream().findFirst())
                .flatMap(this::member)
                .map(GroupView::address);
    }

    private static String address(Member leader) {
        return leader.facts().addresses().stream()
                .findFirst()
                .map(ip -> "https://" + (ip.contains(":") ? "[" + ip + "]" : ip) + ":"
                        + leader.facts().uiPort())
                .orElse(leader.facts().name());
    }

    /** Whether the group is this host alone. */
    public boolean alone() {
        return members.size() == 1;
    }

    /** Whether this host orders the changes now: it is Raft's leader, and no takeover stops it. */
    public boolean leads() {
        return voter && challenge.isEmpty() && leader.equals(Optional.of(self));
    }
}
