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

/** Brings entries into the log, whichever voter leads, and waits until they are applied here. */
record EntryCommitter(HostId self, ChangeSignal changes) {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Whether a module may ask for that. */
    static void check(Change change) {
        if (change instanceof Change.Put put && put.slice().equals(VoterSlice.SLICE)
                || change instanceof Change.Remove remove && remove.slice().equals(VoterSlice.SLICE)) {
            throw new IllegalArgumentException("the group alone writes slice " + VoterSlice.SLICE);
        }
        if (change instanceof Change.Admit admit) {
            check(admit.member());
        }
    }

    /** Whether that member's key is its own. */
    static void check(Member member) {
        byte[] key = Base64.getDecoder().decode(member.key());
        if (!HostId.of(key).equals(member.id())) {
            throw new IllegalArgumentException("the key of " + member.id() + " is not its own");
        }
    }

    /**
     * Commits to that group, also to its own slice, and whoever challenges it; as {@link ReplicatedGroup#commit}. In a
     * new group it waits for the first entry: with another in its place nobody would be a member.
     */
    long commit(Membership to, Commit commit) throws IOException {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        if (!changes.await(() -> !to.isNew() || to.replicated().isClosed(), left(deadline))) {
            throw noQuorum(to);
        }
        return commit(to, commit, deadline);
    }

    /** Commits the first entry of a new group. */
    void found(Membership opened, Commit first) throws IOException {
        commit(opened, first, System.nanoTime() + LIMIT.toNanos());
    }

    private long commit(Membership to, Commit commit, long deadline) throws IOException {
        RefusedException.throwIf(to.view().unchallenged().cannotChange(Instant.now()));
        RaftVoter voter = to.voter();
        if (voter == null) {
            throw noQuorum(to); // it is being started again
        }
        Instant time = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        LogEntry entry = new LogEntry(commit.actor(), self, time, commit.changes(), commit.preconditions());
        long revision = settled(voter.commit(entry.toBytes()), to, deadline);
        boolean seen = changes.await(() -> to.state().revision() >= Math.abs(revision), left(deadline));
        if (revision <= 0) { // who tries again builds on what was in the way
            throw new RefusedException(Refusal.STALE_REVISION, "What this change builds on is not so any more");
        }
        if (!seen) {
            throw noQuorum(to);
        }
        return revision;
    }

    private long settled(RaftCommit commit, Membership to, long deadline) throws IOException {
        while (!left(deadline).isZero()) {
            OptionalLong revision = commit.attempt(left(deadline));
            if (revision.isPresent()) {
                return revision.getAsLong();
            }
            if (to.replicated().isClosed() || Thread.currentThread().isInterrupted()) {
                break;
            }
            changes.pause(left(deadline));
        }
        throw noQuorum(to);
    }

    private static Duration left(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    /**
     * Whether that does nothing but remove the host that challenges this one, and what is kept of it: a host that
     * cannot be trusted must not be able to keep itself in.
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
        String silent = of.view().silentNames();
        return new RefusedException(
                Refusal.NO_QUORUM,
                "No majority of the control plane answers"
                        + (silent.isEmpty() ? "" : ", without " + silent)
                        + "; the change may still come true");
    }
}
