package org.bowline.group;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.OptionalLong;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.group.raft.RaftCommit;
import org.bowline.group.raft.RaftVoter;
import org.bowline.group.state.LogEntry;

/** Commits entries through the current Raft leader and waits until they are applied on this host. */
record EntryCommitter(HostId self, ChangeSignal changes) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Rejects changes that other modules are not allowed to make. */
    static void check(Change change) {
        if ((change instanceof Change.Put put && put.slice().equals(VoterSlice.SLICE))
                || (change instanceof Change.Remove remove && remove.slice().equals(VoterSlice.SLICE))) {
            throw new IllegalArgumentException("only the group module may write to slice " + VoterSlice.SLICE);
        }
        if (change instanceof Change.Admit admit) {
            check(admit.member());
        }
    }

    /** Verifies that the member's key matches its host id. */
    static void check(Member member) {
        byte[] key = Base64.getDecoder().decode(member.key());
        if (!HostId.of(key).equals(member.id())) {
            throw new IllegalArgumentException("the key of " + member.id() + " does not match its host id");
        }
    }

    /**
     * Like {@link ReplicatedGroup#commit}, but may write to the group's own slice and ignores challenges. In a new
     * group, it waits for the founding entry; committing any other entry first would leave the group without members.
     */
    long commit(Membership to, Commit commit) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        if (!changes.await(() -> !to.isNew() || to.replicated().isClosed(), remaining(deadline))) {
            throw noQuorum(to);
        }
        return commit(to, commit, deadline);
    }

    /** Commits the first entry of a new group. */
    void found(Membership opened, Commit first) throws IOException {
        commit(opened, first, System.nanoTime() + TIMEOUT.toNanos());
    }

    private long commit(Membership to, Commit commit, long deadline) throws IOException {
        RefusedException.throwIf(to.view().unchallenged().cannotChange(Instant.now()));
        RaftVoter voter = to.voter();
        if (voter == null) {
            throw noQuorum(to); // the voter is restarting
        }
        Instant time = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        LogEntry entry = new LogEntry(commit.actor(), self, time, commit.changes(), commit.preconditions());
        long revision = awaitOutcome(voter.commit(entry.toBytes()), to, deadline);
        boolean applied = changes.await(() -> to.state().revision() >= Math.abs(revision), remaining(deadline));
        if (revision <= 0) { // the conflicting change has already been applied locally, so a retry will see it
            throw new RefusedException(Refusal.STALE_REVISION, "The data was changed by someone else in the meantime");
        }
        if (!applied) {
            throw noQuorum(to);
        }
        return revision;
    }

    private long awaitOutcome(RaftCommit commit, Membership to, long deadline) throws IOException {
        while (!remaining(deadline).isZero()) {
            OptionalLong revision = commit.attempt(remaining(deadline));
            if (revision.isPresent()) {
                return revision.getAsLong();
            }
            if (to.replicated().isClosed() || Thread.currentThread().isInterrupted()) {
                break;
            }
            changes.pause(remaining(deadline));
        }
        throw noQuorum(to);
    }

    private static Duration remaining(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    /**
     * Whether the commit does nothing but remove the challenging host and its data. Such a commit is allowed during a
     * challenge, so that an untrusted host cannot block its own removal.
     */
    static boolean removesChallenger(Membership now, Commit commit) {
        Takeover challenge = now.current().challenge();
        if (challenge == null) {
            return false;
        }
        boolean expels = false;
        for (Change change : commit.changes()) {
            if (change instanceof Change.Expel expel && expel.host().equals(challenge.by())) {
                expels = true;
            } else if (!(change instanceof Change.Remove remove
                    && remove.key().endsWith("/" + challenge.by().value()))) {
                return false;
            }
        }
        return expels;
    }

    private static RefusedException noQuorum(Membership of) {
        String unreachable = of.view().unreachableVoterNames();
        return new RefusedException(
                Refusal.NO_QUORUM,
                "No quorum in the control plane"
                        + (unreachable.isEmpty() ? "" : " (unreachable: " + unreachable + ")")
                        + ". The change may still be committed; check before you retry");
    }
}
