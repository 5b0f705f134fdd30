package org.bowline.group;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.group.MembershipHolder.Move;
import org.bowline.group.state.GroupState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How this host takes its group over, or goes with who did; what it alone held is set aside. May it do so,
 * {@link TakeoverRules} says.
 */
record Takeovers(HostId self, SetAsideStorage storage, TakeoverRules rules, MembershipHolder memberships) {
    private static final Logger LOG = LoggerFactory.getLogger(Takeovers.class);

    /** As {@link org.bowline.api.group.Group#takeOver}. */
    Takeover takeOver(Actor actor) throws IOException {
        Takeover[] made = new Takeover[1];
        memberships.move(now -> {
            GroupState state = now.state();
            Takeover takeover = rules.takeOver(now, state);
            storage.drop(now.current().group()); // nothing of it is lost
            made[0] = takeover;
            return Optional.of(new Move(next(now, state, takeover), state, actor));
        });
        LOG.info("This host has taken over: it leads group {} in generation {}", made[0].group(), made[0].generation());
        return made[0];
    }

    private CurrentGroup next(Membership now, GroupState state, Takeover takeover) {
        return now.current().succeededBy(takeover, now.link(), state.memberList(), self);
    }

    /** As {@link org.bowline.api.group.Group#consider}. */
    void consider(Takeover takeover, HostId from) throws IOException {
        Membership before = memberships.current();
        if (isKnown(before, takeover)) {
            return;
        }
        rules.check(before, takeover); // what is not believed holds up no commit
        boolean follows = memberships.move(now -> {
            if (isKnown(now, takeover)) {
                return Optional.empty();
            }
            rules.check(now, takeover);
            if (!now.votes()) {
                rules.checkMayFollow(now, takeover, from);
                return behind(now, takeover);
            }
            rules.checkMayChallenge(now, takeover);
            now.challengedBy(takeover);
            LOG.warn("{} says that it has taken over", takeover.by());
            return Optional.empty();
        });
        if (follows) {
            follows(takeover);
        }
    }

    private static void follows(Takeover takeover) {
        LOG.info("This host follows group {} in generation {}", takeover.group(), takeover.generation());
    }

    /** Whether it is followed already, or the challenge, or below the one. */
    private static boolean isKnown(Membership now, Takeover takeover) {
        Takeover challenge = now.current().challenge();
        return takeover.group().equals(now.current().group())
                || challenge != null && Takeover.RANK.compare(takeover, challenge) <= 0;
    }

    /** The way to who took over. What this host alone holds is on the disk before it goes. */
    private Optional<Move> behind(Membership now, Takeover takeover) throws IOException {
        GroupState state = now.state();
        long kept = TakeoverRules.fork(now.current(), takeover).orElse(0);
        storage.keep(now.current(), state, kept, takeover);
        return Optional.of(new Move(next(now, state, takeover), shown(state, kept), Actor.SYSTEM));
    }

    /**
     * What the feed goes on from. What was kept is the same on every host, so who has no more than that needs but what
     * is new; who has more gets all from the new leader, and shows until then what it had.
     */
    private static GroupState shown(GroupState state, long kept) {
        boolean same = state.revision() <= kept;
        return new GroupState(
                same ? state.revision() : 0,
                same ? state.logHash() : "",
                state.slices().remove(VoterSlice.SLICE), // others vote now
                state.members(),
                state.removed());
    }

    /** As {@link org.bowline.api.group.Group#yieldTo}. */
    void yieldTo(Takeover challenge) throws IOException {
        memberships.move(now -> {
            Takeover noted = now.current().challenge();
            if (!now.votes() || noted == null || !noted.group().equals(challenge.group())) {
                throw new RefusedException(
                        Refusal.NOT_CHALLENGED, "Group " + challenge.group() + " does not challenge this host");
            }
            rules.checkHasPlace(now, noted);
            return behind(now, noted);
        });
        follows(challenge);
    }

    /** What was set aside; not what is still in force, as when a move was broken off. */
    List<SetAsideChanges> aside() {
        String present = memberships.current().current().group();
        return storage.all().stream()
                .filter(changes -> !changes.group().equals(present))
                .toList();
    }

    void dropAside(String id) throws IOException {
        storage.drop(id);
    }
}
