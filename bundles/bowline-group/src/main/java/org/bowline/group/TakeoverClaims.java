package org.bowline.group;

import java.time.Duration;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether to block changes because of a takeover that this voter has not accepted. Changes are blocked if the
 * hosts that accepted the takeover were unable to reach this host. If a single host took over while this host was
 * available, it may simply have lost its connection, or an attacker may be repeating the claim with a stolen key. In
 * that case, the group keeps working and the decision is left to the operator.
 */
final class TakeoverClaims {
    private record Decision(Takeover claim, boolean counts) {}

    private final Predicate<String> led;
    private final Function<String, Set<HostId>> membersOf;
    private final Duration lost;
    private final ConditionTimer hasQuorum = new ConditionTimer(); // true while several voters have a quorum
    private volatile @Nullable Decision last;

    /**
     * @param led whether this host has had a follower in the given group since the agent started
     * @param membersOf returns the hosts that report being in the given group
     * @param lost how long the leader must be unreachable before a takeover
     */
    TakeoverClaims(Predicate<String> led, Function<String, Set<HostId>> membersOf, Duration lost) {
        this.led = led;
        this.membersOf = membersOf;
        this.lost = lost;
    }

    /** Re-evaluates the claim and returns whether the decision changed. Called by a single thread. */
    boolean evaluate(Membership now) {
        hasQuorum.update(now.votes() && now.voters().size() > 1 && now.leader().isPresent());
        Decision before = last;
        Takeover claim = now.current().challenge();
        last = claim == null ? null : decide(now, claim);
        return before != null && !before.equals(last);
    }

    /** Whether changes are refused because of a claim. */
    boolean blocksChanges(Membership now) {
        Takeover claim = now.current().challenge();
        if (claim == null) {
            return false;
        }
        Decision known = last;
        return (known != null && known.claim().equals(claim))
                ? known.counts()
                : decide(now, claim).counts();
    }

    private Decision decide(Membership now, Takeover claim) {
        boolean wasAvailable = led.test(now.current().group()) || hasQuorum.exceeds(lost.multipliedBy(2));
        boolean alone = membersOf.apply(claim.group()).stream().allMatch(claim.by()::equals);
        return new Decision(claim, !(wasAvailable && alone));
    }
}
