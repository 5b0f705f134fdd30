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
 * A snapshot of the group as seen from this host.
 *
 * @param id the group id; a takeover creates a new id
 * @param generation a counter that starts at 1 and increases with every takeover
 * @param self this host
 * @param voter whether this host is a voter; if not, it follows the feed
 * @param leader the Raft leader or, on a follower, the voter that sends it the feed; empty if unknown
 * @param voters the hosts that can act as the leader
 * @param members all hosts, including this one, sorted by id
 * @param revision the latest revision applied on this host
 * @param feed the state of a follower's connection to the feed
 * @param leaderLost how long this host has been without a feed (on a follower) or a quorum (on a voter), counted from
 *     no earlier than the agent's start; empty while there is a leader
 * @param origin the takeover that created this group; empty for a first-generation group
 * @param claim a higher-ranking takeover of this group that this voter does not follow; empty on a follower
 * @param challenge the claim, if the hosts that follow it lost contact because this host was down. Changes are refused
 *     until this host also follows the claim or takes over again
 * @param silent the voters that this voter cannot reach; empty on a follower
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
     * Returns a copy without the challenge, so that the claim does not block changes.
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
     * The grace period for a leader election. In tests, elections took up to 6 s when the previous leader was the only
     * eligible candidate.
     */
    private static final Duration ELECTION_GRACE = Duration.ofSeconds(8);

    /** Messages show the time of day, because an elapsed time would force every page to update once a second. */
    private static final DateTimeFormatter TIME_OF_DAY =
            DateTimeFormatter.ofPattern("HH:mm 'UTC'").withZone(ZoneOffset.UTC);

    /**
     * Returns how long this voter has been without a quorum, and thus unable to commit. Returns empty if it has a
     * quorum or an election may still be in progress.
     */
    public Optional<Duration> quorumLost() {
        return leaderLost.filter(since -> voter && since.compareTo(ELECTION_GRACE) > 0);
    }

    /**
     * Describes why this voter {@linkplain #quorumLost has no quorum}, for example "h2 and h3 have been unreachable
     * since 17:35 UTC". Returns empty if the quorum is not lost.
     *
     * @param now the current time on this host
     */
    public Optional<String> describeQuorumLoss(Instant now) {
        return quorumLost()
                .map(lost -> " since " + TIME_OF_DAY.format(now.minus(lost)))
                .map(since -> silent.isEmpty()
                        ? "The control-plane nodes have been unable to elect a leader" + since
                        : unreachableVoterNames() + (silent.size() == 1 ? " has" : " have") + " been unreachable"
                                + since);
    }

    /**
     * Returns the reason this host cannot change the group's state, or empty if it can. All modules use this check
     * before a change. The reason is {@code USE_THE_LEADER}, {@code LEADER_RESTORED}, {@code SUPERSEDED} or
     * {@code MAJORITY_LOST}.
     *
     * @param now the current time on this host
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
        return challenge // checked first, because the fix for a lost quorum would suggest another takeover
                .map(takeover -> new Reason(Refusal.SUPERSEDED, name(takeover.by()) + " has taken over this group"))
                .or(() -> describeQuorumLoss(now).map(lost -> new Reason(Refusal.MAJORITY_LOST, lost)));
    }

    /** Returns the name of the given host, or its id if it is not a member. */
    public String name(HostId host) {
        return member(host).map(member -> member.facts().name()).orElse(host.value());
    }

    /** Returns the names of the unreachable voters, for example "h2, h3 and h4". */
    public String unreachableVoterNames() {
        List<String> names = silent.stream().map(this::name).sorted().toList();
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /**
     * Returns whether this host has received the group's state. A host that has just linked or followed a takeover has
     * no state until the feed delivers it. Until this method returns true, a missing value may simply not have arrived
     * yet.
     */
    public boolean hasState() {
        long inherited = origin.map(takeover -> takeover.parent().revision()).orElse(0L);
        boolean caughtUp = member(self).map(member -> revision >= member.link()).orElse(false);
        return revision > 0 && revision >= inherited && caughtUp;
    }

    /** Returns the member with the given id. */
    public Optional<Member> member(HostId host) {
        return members.stream().filter(member -> member.id().equals(host)).findFirst();
    }

    /**
     * Returns the Local UI URL of the leader or, if there is no leader, of another voter. Returns the host name instead
     * if that host has no known address, and empty if no voter is known.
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

    /** Returns whether this host is the only member of the group. */
    public boolean hasSingleMember() {
        return members.size() == 1;
    }

    /** Returns whether this host is the Raft leader and is not challenged by a takeover. */
    public boolean leads() {
        return voter && challenge.isEmpty() && leader.equals(Optional.of(self));
    }
}
