package org.bowline.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.Takeover;
import org.bowline.api.group.Takeover.Ancestor;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.group.state.GroupState;

/**
 * The rules that determine which host may take over a group and which takeover is followed. They ensure that a host
 * follows one generation at a time and never returns to an earlier one.
 *
 * @param lost how long the leader must be unreachable before a takeover is allowed
 * @param fed whether this host is sending the feed to the given host, or did so within the given time
 */
record TakeoverRules(Identity identity, Duration lost, BiPredicate<HostId, Duration> fed) {
    /**
     * The maximum number of generations that a host may skip. This prevents an attacker from exhausting the generation
     * counter.
     */
    static final long MAX_GENERATION_STEP = 1000;

    /**
     * Creates a signed takeover of the current group by this host.
     *
     * @param state the state to carry over
     * @throws RefusedException if this host may not take over
     */
    Takeover takeOver(Membership now, GroupState state) throws RefusedException {
        checkMayTakeOver(now, state);
        CurrentGroup current = now.current();
        Takeover challenge = current.challenge();
        List<Ancestor> ancestors = new ArrayList<>(ancestors(current));
        ancestors.add(new Ancestor(current.group(), current.generation(), state.revision()));
        long below = challenge == null ? current.generation() : challenge.generation();
        Takeover unsigned =
                new Takeover(CurrentGroup.newId(), Math.addExact(below, 1), identity.id(), ancestors, new byte[] {0});
        return new Takeover(
                unsigned.group(), unsigned.generation(), unsigned.by(), ancestors, identity.sign(unsigned.message()));
    }

    private void checkMayTakeOver(Membership now, GroupState state) throws RefusedException {
        if (now.votes()) {
            checkVoterMayTakeOver(now);
            return;
        }
        if (!isRestoredAlone(now)) {
            checkLost(now);
        }
        if (!state.has(identity.id()) || state.revision() < now.link()) {
            throw refused("This host has not received the state of group %s since it joined"
                    .formatted(now.current().group()));
        }
    }

    /**
     * Whether this host is a follower in a single-member group, as happens after a restore. Such a host does not need
     * to wait for a leader.
     */
    static boolean isRestoredAlone(Membership now) {
        if (now.votes()) {
            return false;
        }
        GroupView view = now.view();
        return view.hasSingleMember() && view.voters().equals(Set.of(view.self()));
    }

    /** A voter may take over only if it has lost its quorum or is being challenged by another host. */
    private void checkVoterMayTakeOver(Membership now) throws RefusedException {
        if (now.current().challenge() != null) {
            return;
        }
        int voters = now.voters().size();
        if (voters == 1) {
            throw new RefusedException(
                    Refusal.NOT_FOLLOWER, "This host is the leader, and no other host has taken over");
        }
        if (now.leaderLost().isEmpty()) {
            throw new RefusedException(
                    Refusal.IN_CLUSTER, "A majority of the group's " + voters + " leaders are reachable");
        }
        checkLost(now);
    }

    private void checkLost(Membership now) throws RefusedException {
        Optional<Duration> since = now.leaderLost();
        if (since.isEmpty()) {
            throw new RefusedException(
                    Refusal.LEADER_REACHABLE, "The leader " + name(now) + " is still connected to this host");
        }
        if (since.get().compareTo(lost) < 0) {
            throw new RefusedException(
                    Refusal.LEADER_REACHABLE,
                    "The leader %s has been unreachable for only %d s; a takeover requires %d s"
                            .formatted(name(now), since.get().toSeconds(), lost.toSeconds()));
        }
    }

    private static String name(Membership now) {
        return now.voters().stream()
                .findFirst()
                .flatMap(now.view()::member)
                .map(member -> member.facts().name())
                .orElse("of group " + now.current().group());
    }

    /**
     * Verifies that the takeover is authentic, applies to this host's group and outranks it.
     *
     * @throws RefusedException if it fails any of these checks
     */
    void check(Membership now, Takeover takeover) throws RefusedException {
        CurrentGroup current = now.current();
        if (!isWellFormed(takeover) || !isSigned(now, takeover)) {
            throw refused("The takeover is not signed by a known member of group %s (claimed signer: %s)"
                    .formatted(current.group(), takeover.by()));
        }
        if (fork(current, takeover).isEmpty()) {
            throw refused("The takeover does not apply to group " + current.group() + " or any of its predecessors");
        }
        if (!outranks(takeover, current)) {
            throw refused("This host is already in generation %d, and the takeover of generation %d does not outrank it"
                    .formatted(current.generation(), takeover.generation()));
        }
        if (takeover.generation() - current.generation() > MAX_GENERATION_STEP) {
            throw refused("This host is in generation %d, and generation %d is more than %d generations ahead"
                    .formatted(current.generation(), takeover.generation(), MAX_GENERATION_STEP));
        }
    }

    /**
     * Verifies that this follower may follow the takeover now.
     *
     * @param from the host that presented the takeover
     * @throws RefusedException if this host may not follow it, or is not a member of the new group
     */
    void checkMayFollow(Membership now, Takeover takeover, HostId from) throws RefusedException {
        if (!now.voters().contains(from)) {
            checkLost(now);
            if (takeover.generation() == now.current().generation()) {
                throw refused("This host accepted another takeover (generation %d) and switches only if its leader does"
                        .formatted(takeover.generation()));
            }
        }
        checkIsMember(now, takeover);
    }

    /**
     * Verifies that the takeover is a valid challenge to this voter.
     *
     * @throws RefusedException if a follower took over while several voters still have a quorum, since that follower
     *     cannot have lost contact with all of them; with {@code LEADER_REACHABLE} if this host recently sent the feed
     *     to the host that took over
     */
    void checkMayChallenge(Membership now, Takeover takeover) throws RefusedException {
        Set<HostId> voters = now.voters();
        if (voters.size() > 1
                && !voters.contains(takeover.by())
                && now.leaderLost().isEmpty()) {
            throw refused("This group has %d leaders and still has a quorum; %s is not one of the leaders"
                    .formatted(voters.size(), takeover.by()));
        }
        if (fed.test(takeover.by(), lost)) {
            throw new RefusedException(
                    Refusal.LEADER_REACHABLE,
                    "%s took over even though it was connected to this leader less than %d s ago"
                            .formatted(takeover.by(), lost.toSeconds()));
        }
    }

    /**
     * Verifies that this host is a member of the group that the takeover created.
     *
     * @throws RefusedException with {@code HOST_UNKNOWN} if it is not
     */
    void checkIsMember(Membership now, Takeover takeover) throws RefusedException {
        long fork = fork(now.current(), takeover).orElse(0);
        if (now.link() > fork) {
            throw new RefusedException(
                    Refusal.HOST_UNKNOWN,
                    "This host was linked at revision " + now.link() + ", after the takeover's last revision " + fork);
        }
    }

    /**
     * Whether the challenging host has since been removed. A removal record is sufficient proof, but a leader that was
     * restored from an older copy records the removal at too low a revision. The member list is therefore checked as
     * well. Absence from that list counts as proof only if the state is complete, because members are also missing
     * while a voter replays its log.
     *
     * @param complete whether the state includes every committed entry
     */
    static boolean isChallengerOut(CurrentGroup current, GroupState state, boolean complete) {
        Takeover challenge = current.challenge();
        if (challenge == null) {
            return false;
        }
        Long removed = state.removed().get(challenge.by().value());
        return (complete && !state.has(challenge.by()))
                || (removed != null && removed > fork(current, challenge).orElse(0));
    }

    /** Whether the takeover ranks higher than this host's current group. */
    private static boolean outranks(Takeover takeover, CurrentGroup current) {
        Takeover origin = current.origin();
        return takeover.generation() > current.generation()
                || (takeover.generation() == current.generation()
                        && origin != null
                        && Takeover.RANK.compare(takeover, origin) > 0);
    }

    /** Returns the last revision that this host and the takeover have in common, or empty if they share no group. */
    static OptionalLong fork(CurrentGroup current, Takeover takeover) {
        OptionalLong kept = lastSurvivingRevision(takeover.ancestors(), current.group());
        List<Ancestor> mine = ancestors(current);
        for (int i = mine.size() - 1; i >= 0 && kept.isEmpty(); i--) {
            String shared = mine.get(i).group();
            kept = lastSurvivingRevision(takeover.ancestors(), shared);
            if (kept.isPresent()) {
                long here = lastSurvivingRevision(mine, shared).orElse(0);
                kept = OptionalLong.of(Math.min(here, kept.getAsLong()));
            }
        }
        return kept;
    }

    /** Returns the last revision of the group that survived all later takeovers in the list. */
    private static OptionalLong lastSurvivingRevision(List<Ancestor> line, String group) {
        return line.stream()
                .dropWhile(ancestor -> !ancestor.group().equals(group))
                .mapToLong(Ancestor::revision)
                .min();
    }

    private static List<Ancestor> ancestors(CurrentGroup current) {
        return current.origin() == null ? List.of() : current.origin().ancestors();
    }

    private static boolean isWellFormed(Takeover takeover) {
        long below = 0;
        for (Ancestor ancestor : takeover.ancestors()) {
            if (!CurrentGroup.isId(ancestor.group()) || ancestor.generation() <= below) {
                return false;
            }
            below = ancestor.generation();
        }
        return CurrentGroup.isId(takeover.group())
                && takeover.generation() > below
                && lastSurvivingRevision(takeover.ancestors(), takeover.group()).isEmpty();
    }

    /** Whether another member signed the takeover, according to the key in this host's member list. */
    private boolean isSigned(Membership now, Takeover takeover) {
        Member signer = now.state().members().get(takeover.by().value());
        return signer != null
                && !signer.id().equals(identity.id())
                && takeover.by().hasSigned(signer.key(), takeover.message(), takeover.signature());
    }

    private static RefusedException refused(String detail) {
        return new RefusedException(Refusal.TAKEOVER_REFUSED, detail);
    }
}
