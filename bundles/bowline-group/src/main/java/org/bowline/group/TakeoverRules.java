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
 * Who may take a group over, and whose takeover is followed: the rules alone. They see to it that a host follows one
 * generation at a time and only ever a higher one.
 *
 * @param lost for so long a follower must have lost its leader
 * @param fed whether this host feeds that one, or did so lately
 */
record TakeoverRules(Identity identity, Duration lost, BiPredicate<HostId, Duration> fed) {
    /** So many generations a host may have slept through; one by one, no attacker runs out. */
    static final long LONGEST_STEP = 1000;

    /**
     * A takeover by this host of the group that it is in.
     *
     * @param state what it keeps
     * @throws RefusedException if it may not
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
            checkMayLeadOn(now);
            return;
        }
        if (!isRestoredAlone(now)) {
            checkLost(now);
        }
        if (!state.has(identity.id()) || state.revision() < now.link()) {
            throw refused("This host has not received the state of group %s since it follows"
                    .formatted(now.current().group()));
        }
    }

    /** Whether this host follows in a group of one, as after a restore. There is nobody to wait for. */
    static boolean isRestoredAlone(Membership now) {
        if (now.votes()) {
            return false;
        }
        GroupView view = now.view();
        return view.alone() && view.voters().equals(Set.of(view.self()));
    }

    /** Of those who decide: one whom another host challenges, or who has lost the majority. */
    private void checkMayLeadOn(Membership now) throws RefusedException {
        if (now.current().challenge() != null) {
            return;
        }
        int voters = now.voters().size();
        if (voters == 1) {
            throw new RefusedException(Refusal.NOT_FOLLOWER, "This host leads, and nobody has taken over");
        }
        if (now.leaderLost().isEmpty()) {
            throw new RefusedException(Refusal.IN_CLUSTER, "A majority of its " + voters + " leaders answers");
        }
        checkLost(now);
    }

    private void checkLost(Membership now) throws RefusedException {
        Optional<Duration> since = now.leaderLost();
        if (since.isEmpty()) {
            throw new RefusedException(Refusal.LEADER_REACHABLE, "The leader " + name(now) + " feeds this host");
        }
        if (since.get().compareTo(lost) < 0) {
            throw new RefusedException(
                    Refusal.LEADER_REACHABLE,
                    "The leader %s was lost only %d s ago, expected %d s"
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
     * Whether that takeover is genuine, of this host's group, and above it.
     *
     * @throws RefusedException if not
     */
    void check(Membership now, Takeover takeover) throws RefusedException {
        CurrentGroup current = now.current();
        if (!isWellFormed(takeover) || !isSigned(now, takeover)) {
            throw refused("The takeover is not signed by a member of group %s that this host knows: %s"
                    .formatted(current.group(), takeover.by()));
        }
        if (fork(current, takeover).isEmpty()) {
            throw refused("The takeover is not of group " + current.group() + " or of one before it");
        }
        if (!outranks(takeover, current)) {
            throw refused("This host is in generation %d already, and the takeover of generation %d does not outrank it"
                    .formatted(current.generation(), takeover.generation()));
        }
        if (takeover.generation() - current.generation() > LONGEST_STEP) {
            throw refused("This host is in generation %d, and generation %d is more than %d above it"
                    .formatted(current.generation(), takeover.generation(), LONGEST_STEP));
        }
    }

    /**
     * Whether this follower follows that takeover now.
     *
     * @param from who showed it
     * @throws RefusedException if it may not, or has no place in it
     */
    void checkMayFollow(Membership now, Takeover takeover, HostId from) throws RefusedException {
        if (!now.voters().contains(from)) {
            checkLost(now);
            if (takeover.generation() == now.current().generation()) {
                throw refused("This host follows another takeover of generation %d until its leader follows this one"
                        .formatted(takeover.generation()));
            }
        }
        checkHasPlace(now, takeover);
    }

    /**
     * Whether that takeover stops this voter from changing anything.
     *
     * @throws RefusedException if several decide who still have a majority, and it is by none of them: a follower alone
     *     cannot have lost them all; {@code LEADER_REACHABLE} if who took over has lost nobody, as far as this host can
     *     tell
     */
    void checkMayChallenge(Membership now, Takeover takeover) throws RefusedException {
        Set<HostId> voters = now.voters();
        if (voters.size() > 1
                && !voters.contains(takeover.by())
                && now.leaderLost().isEmpty()) {
            throw refused("This group has %d leaders and goes on; %s is none of them"
                    .formatted(voters.size(), takeover.by()));
        }
        if (fed.test(takeover.by(), lost)) {
            throw new RefusedException(
                    Refusal.LEADER_REACHABLE,
                    "%s took over though this leader feeds it, or did so less than %d s ago"
                            .formatted(takeover.by(), lost.toSeconds()));
        }
    }

    /**
     * Whether the takeover knows this host.
     *
     * @throws RefusedException {@code HOST_UNKNOWN} if not
     */
    void checkHasPlace(Membership now, Takeover takeover) throws RefusedException {
        long fork = fork(now.current(), takeover).orElse(0);
        if (now.link() > fork) {
            throw new RefusedException(
                    Refusal.HOST_UNKNOWN,
                    "This host was linked at revision " + now.link() + ", and what was taken over ends at " + fork);
        }
    }

    /**
     * Whether who challenges this voter was taken out since. Its removal says so; that it is missing does only in a
     * complete state: it also is while a voter that has just started reads what came before. A leader restored from an
     * older copy counts its removal too low.
     *
     * @param complete whether the state holds all that was committed
     */
    static boolean isChallengerOut(CurrentGroup current, GroupState state, boolean complete) {
        Takeover challenge = current.challenge();
        if (challenge == null) {
            return false;
        }
        Long removed = state.removed().get(challenge.by().value());
        return complete && !state.has(challenge.by())
                || removed != null && removed > fork(current, challenge).orElse(0);
    }

    /** Whether to follow the one is to climb from where this host is. */
    private static boolean outranks(Takeover takeover, CurrentGroup current) {
        Takeover origin = current.origin();
        return takeover.generation() > current.generation()
                || takeover.generation() == current.generation()
                        && origin != null
                        && Takeover.RANK.compare(takeover, origin) > 0;
    }

    /** The last revision of this host's past that lives on in that takeover; empty if they have no group in common. */
    static OptionalLong fork(CurrentGroup current, Takeover takeover) {
        OptionalLong kept = kept(takeover.ancestors(), current.group());
        List<Ancestor> mine = ancestors(current);
        for (int i = mine.size() - 1; i >= 0 && kept.isEmpty(); i--) {
            String shared = mine.get(i).group();
            kept = kept(takeover.ancestors(), shared);
            if (kept.isPresent()) {
                long here = kept(mine, shared).orElse(0);
                kept = OptionalLong.of(Math.min(here, kept.getAsLong()));
            }
        }
        return kept;
    }

    /** How far that group lives on at the end of the line: no further than any after it. */
    private static OptionalLong kept(List<Ancestor> line, String group) {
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
                && kept(takeover.ancestors(), takeover.group()).isEmpty();
    }

    /** Signed by another member, with the key in this host's own last list. */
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
