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
 * Performs takeovers on this host and follows those of other hosts, setting aside any unreplicated changes.
 * {@link TakeoverRules} decides what is allowed.
 */
record Takeovers(HostId self, SetAsideStorage storage, TakeoverRules rules, MembershipHolder memberships) {
    private static final Logger LOG = LoggerFactory.getLogger(Takeovers.class);

    /** See {@link org.bowline.api.group.Group#takeOver}. */
    Takeover takeOver(Actor actor) throws IOException {
        Takeover[] created = new Takeover[1];
        memberships.move(now -> {
            GroupState state = now.state();
            Takeover takeover = rules.takeOver(now, state);
            storage.drop(now.current().group()); // these changes all carry over to the new group
            created[0] = takeover;
            return Optional.of(new Move(next(now, state, takeover), state, actor));
        });
        LOG.info(
                "This host has taken over and now leads group {} in generation {}",
                created[0].group(),
                created[0].generation());
        return created[0];
    }

    private CurrentGroup next(Membership now, GroupState state, Takeover takeover) {
        return now.current().succeededBy(takeover, now.link(), state.memberList(), self);
    }

    /** See {@link org.bowline.api.group.Group#onTakeover}. */
    void consider(Takeover takeover, HostId from) throws IOException {
        Membership before = memberships.current();
        if (isKnown(before, takeover)) {
            return;
        }
        rules.check(before, takeover); // check before locking, so that an invalid takeover cannot block commits
        boolean follows = memberships.move(now -> {
            if (isKnown(now, takeover)) {
                return Optional.empty();
            }
            rules.check(now, takeover);
            if (!now.votes()) {
                rules.checkMayFollow(now, takeover, from);
                return moveTo(now, takeover);
            }
            rules.checkMayChallenge(now, takeover);
            now.challengedBy(takeover);
            LOG.warn("Host {} claims to have taken over the group", takeover.by());
            return Optional.empty();
        });
        if (follows) {
            follows(takeover);
        }
    }

    private static void follows(Takeover takeover) {
        LOG.info("This host now follows group {} in generation {}", takeover.group(), takeover.generation());
    }

    /** Whether this host already follows the takeover, or has recorded a challenge of equal or higher rank. */
    private static boolean isKnown(Membership now, Takeover takeover) {
        Takeover challenge = now.current().challenge();
        return takeover.group().equals(now.current().group())
                || (challenge != null && Takeover.RANK.compare(takeover, challenge) <= 0);
    }

    /** Prepares the move to the new leader's group, after saving the changes that exist only on this host. */
    private Optional<Move> moveTo(Membership now, Takeover takeover) throws IOException {
        GroupState state = now.state();
        long forkRevision = TakeoverRules.fork(now.current(), takeover).orElse(0);
        storage.keep(now.current(), state, forkRevision, takeover);
        return Optional.of(new Move(next(now, state, takeover), resumeState(state, forkRevision), Actor.SYSTEM));
    }

    /**
     * Returns the state from which the feed resumes. History up to {@code forkRevision} is identical on all hosts, so a
     * host with no later revisions needs only the new entries. Any other host needs a snapshot, and shows its old data
     * until the snapshot arrives.
     */
    private static GroupState resumeState(GroupState state, long forkRevision) {
        boolean same = state.revision() <= forkRevision;
        return new GroupState(
                same ? state.revision() : 0,
                same ? state.logHash() : "",
                state.slices().remove(VoterSlice.SLICE), // the new group has different voters
                state.members(),
                state.removed());
    }

    /** See {@link org.bowline.api.group.Group#yieldTo}. */
    void yieldTo(Takeover challenge) throws IOException {
        memberships.move(now -> {
            Takeover recorded = now.current().challenge();
            if (!now.votes() || recorded == null || !recorded.group().equals(challenge.group())) {
                throw new RefusedException(
                        Refusal.NOT_CHALLENGED, "Group " + challenge.group() + " is not challenging this host");
            }
            rules.checkIsMember(now, recorded);
            return moveTo(now, recorded);
        });
        follows(challenge);
    }

    /** Returns the set-aside changes, excluding any that are still in effect because a move was aborted. */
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
