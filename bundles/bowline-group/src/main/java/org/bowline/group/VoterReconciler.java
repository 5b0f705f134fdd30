package org.bowline.group;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.group.Precondition;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.NamedThreads;
import org.bowline.group.raft.RaftVoter;
import org.bowline.group.state.GroupState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs on the Raft leader and changes the voters until they match the desired set. Each step may wait for a quorum, so
 * it runs on a dedicated thread, {@code bowline-group-voters}, which exists only while there is work to do.
 */
final class VoterReconciler implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(VoterReconciler.class);
    private static final long RETRY = Duration.ofSeconds(1).toNanos();

    private final HostId self;
    private final VoterSlice voters;
    private final EntryCommitter committer;
    private final RestoredHosts restored;
    private volatile Thread thread = new Thread(); // initially a placeholder that is never started
    private volatile boolean closed;
    private volatile long notBefore = System.nanoTime();
    private int turn; // accessed only by the reconciling thread

    VoterReconciler(HostId self, VoterSlice voters, EntryCommitter committer, RestoredHosts restored) {
        this.restored = restored;
        this.self = self;
        this.voters = voters;
        this.committer = committer;
    }

    /** Returns the first entry of a new group, which makes this host a member and the only voter. */
    Commit founding(Member first) {
        return new Commit(
                List.of(new Change.Admit(first), voters.settle(Set.of(self))),
                List.of(new Precondition(Precondition.MEMBERS, self.value(), Precondition.ABSENT)),
                Actor.SYSTEM);
    }

    /** Starts reconciliation if needed, unless it is already running or has just failed. Not thread-safe. */
    void check(Membership membership) {
        if (!closed && !thread.isAlive() && System.nanoTime() - notBefore >= 0 && isDue(membership)) {
            thread = NamedThreads.start("bowline-group-voters", () -> run(membership));
        }
    }

    private void run(Membership membership) {
        try {
            reconcile(membership);
        } catch (IOException | RuntimeException e) {
            LOG.debug("Cannot change the voters; retrying in a second", e);
            notBefore = System.nanoTime() + RETRY;
        }
    }

    private boolean isDue(Membership membership) {
        return !membership.isNew() // the founding entry must be committed first
                && membership.leads()
                && !(isSettled(membership)
                        && hasDesiredVoters(membership)
                        && restored.unconfirmed(membership.state()).isEmpty());
    }

    private void reconcile(Membership membership) throws IOException {
        while (membership.leads()) {
            if (!isSettled(membership)) {
                Change settle = voters.settle(membership.voters());
                committer.commit(membership, Commit.of(Actor.SYSTEM, settle));
            }
            if (confirmRestored(membership)) {
                continue;
            }
            if (hasDesiredVoters(membership)) {
                return;
            }
            step(membership);
        }
    }

    /** Removes one restored host from the voters, or confirms its removal. Returns whether such a host was found. */
    private boolean confirmRestored(Membership membership) throws IOException {
        RaftVoter raft = membership.voter();
        Map<HostId, String> hosts = restored.unconfirmed(membership.state());
        for (HostId host : hosts.keySet()) {
            if (raft == null || raft.isResponsive(host)) {
                continue; // the original is still voting, so the request comes from a copy
            }
            if (raft.isVoter(host)) {
                Set<HostId> others = raft.voters();
                others.remove(host);
                raft.keepVoters(others);
                LOG.info("Host {} was restored or has lost its Raft log, and cannot vote until it rejoins", host);
            } else {
                committer.commit(membership, Commit.of(Actor.SYSTEM, voters.confirmRestore(host, hosts.get(host))));
            }
            return true;
        }
        return false;
    }

    /** Whether the voters recorded in the log match the Raft configuration. */
    private boolean isSettled(Membership membership) {
        return voters.settled(membership.state()).equals(Optional.of(membership.voters()));
    }

    private boolean hasDesiredVoters(Membership membership) {
        return desired(membership).equals(membership.voters());
    }

    /** Returns the desired voters that are members. If there are none, returns the current voters. */
    private Set<HostId> desired(Membership membership) {
        GroupState state = membership.state();
        Set<HostId> desired = new TreeSet<>(voters.desired(state).orElse(Set.of()));
        desired.removeIf(id -> !state.has(id));
        return desired.isEmpty() ? membership.voters() : desired;
    }

    /** Adds one missing voter. If that fails, or if no voter is missing, removes any surplus voters. */
    private void step(Membership membership) throws IOException {
        RaftVoter raft = membership.voter();
        if (raft == null) {
            return;
        }
        Set<HostId> now = membership.voters();
        Set<HostId> desired = desired(membership);
        List<HostId> missing = desired.stream().filter(id -> !now.contains(id)).toList();
        if (missing.isEmpty()) {
            keepOnly(raft, desired);
            return;
        }
        HostId next = missing.get(turn++ % missing.size()); // rotate, so an unreachable host cannot block the rest
        try {
            raft.addVoter(next);
            LOG.info("Host {} is now a voter", next);
        } catch (IOException e) {
            if (raft.isResponsive(next)) {
                // Ratis may not notice that the voter has caught up until the next entry is written, and an idle group
                // does not write any.
                committer.commit(membership, Commit.of(Actor.SYSTEM, voters.settle(now)));
            }
            desired.retainAll(now);
            if (desired.isEmpty() || desired.equals(now)) {
                throw e;
            }
            LOG.debug("Host {} cannot vote yet; removing surplus voters first", next, e);
            keepOnly(raft, desired);
        }
    }

    /**
     * Removes all voters other than the given ones. If this host is being removed, it transfers leadership instead, and
     * the new leader performs the removal. The voters are removed in a single step, because an intermediate quorum
     * could depend on an unreachable voter.
     */
    private void keepOnly(RaftVoter raft, Set<HostId> remaining) throws IOException {
        if (remaining.contains(self)) {
            raft.keepVoters(remaining);
            LOG.info("The voters are now {}", remaining);
        } else { // transfer first: a removal would break the quorum if the remaining voters were unreachable
            HostId next = raft.transfer(remaining);
            LOG.info("Transferred leadership to {} because this host is being removed as a voter", next);
        }
    }

    /** Stops the thread and aborts its pending request. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
