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
 * Changes the voters, on the leader, until they are those that are wanted. Each step may wait for a majority, so it
 * runs on a thread of its own, {@code bowline-group-voters}, which is there only while there is something to change.
 */
final class VoterReconciler implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(VoterReconciler.class);
    private static final long RETRY = Duration.ofSeconds(1).toNanos();

    private final HostId self;
    private final VoterSlice voters;
    private final EntryCommitter committer;
    private final RestoredHosts restored;
    private volatile Thread thread = new Thread(); // never started: there was nothing to change yet
    private volatile boolean closed;
    private volatile long notBefore = System.nanoTime();
    private int turn; // the reconciling thread alone

    VoterReconciler(HostId self, VoterSlice voters, EntryCommitter committer, RestoredHosts restored) {
        this.restored = restored;
        this.self = self;
        this.voters = voters;
        this.committer = committer;
    }

    /** The first entry of a new group: it admits this host and names it as the voter. */
    Commit founding(Member first) {
        return new Commit(
                List.of(new Change.Admit(first), voters.settle(Set.of(self))),
                List.of(new Precondition(Precondition.MEMBERS, self.value(), Precondition.ABSENT)),
                Actor.SYSTEM);
    }

    /** Begins what is to be done, unless it is being done or failed a moment ago. By one thread at a time. */
    void check(Membership membership) {
        if (!closed && !thread.isAlive() && System.nanoTime() - notBefore >= 0 && isDue(membership)) {
            thread = NamedThreads.start("bowline-group-voters", () -> run(membership));
        }
    }

    private void run(Membership membership) {
        try {
            reconcile(membership);
        } catch (IOException | RuntimeException e) {
            LOG.debug("Tried again in a second", e);
            notBefore = System.nanoTime() + RETRY;
        }
    }

    private boolean isDue(Membership membership) {
        return !membership.isNew() // or it is founded first, whoever sees first that it leads
                && membership.leads()
                && !(isSettled(membership)
                        && hasWanted(membership)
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
            if (hasWanted(membership)) {
                return;
            }
            step(membership);
        }
    }

    /** Removes one restored host from the voters, or confirms that it is none; whether there was one. */
    private boolean confirmRestored(Membership membership) throws IOException {
        RaftVoter raft = membership.voter();
        Map<HostId, String> hosts = restored.unconfirmed(membership.state());
        for (HostId host : hosts.keySet()) {
            if (raft == null || raft.isAnsweredBy(host)) {
                continue; // the original still votes, and this is a copy
            }
            if (raft.knows(host)) {
                Set<HostId> others = raft.voters();
                others.remove(host);
                raft.keepVoters(others);
                LOG.info("{} was restored or has lost its Raft log, and is no voter until it has joined again", host);
            } else {
                committer.commit(membership, Commit.of(Actor.SYSTEM, voters.confirmRestore(host, hosts.get(host))));
            }
            return true;
        }
        return false;
    }

    /** Whether the log names the voters as they are. */
    private boolean isSettled(Membership membership) {
        return voters.settled(membership.state()).equals(Optional.of(membership.voters()));
    }

    private boolean hasWanted(Membership membership) {
        return wanted(membership).equals(membership.voters());
    }

    /** Members alone can vote; as long as none is wanted, all stays as it is. */
    private Set<HostId> wanted(Membership membership) {
        GroupState state = membership.state();
        Set<HostId> wanted = new TreeSet<>(voters.wanted(state).orElse(Set.of()));
        wanted.removeIf(id -> !state.has(id));
        return wanted.isEmpty() ? membership.voters() : wanted;
    }

    /** Adds one; if that fails, or there is none to add, removes those that are not wanted. */
    private void step(Membership membership) throws IOException {
        RaftVoter raft = membership.voter();
        if (raft == null) {
            return;
        }
        Set<HostId> now = membership.voters();
        Set<HostId> wanted = wanted(membership);
        List<HostId> missing = wanted.stream().filter(id -> !now.contains(id)).toList();
        if (missing.isEmpty()) {
            keepOnly(raft, wanted);
            return;
        }
        HostId next = missing.get(turn++ % missing.size()); // one that is away blocks nobody
        try {
            raft.addVoter(next);
            LOG.info("{} is a voter now", next);
        } catch (IOException e) {
            if (raft.isAnsweredBy(next)) {
                // Ratis may notice only with the next entry that it has caught up, and a quiet group writes none
                committer.commit(membership, Commit.of(Actor.SYSTEM, voters.settle(now)));
            }
            wanted.retainAll(now);
            if (wanted.isEmpty() || wanted.equals(now)) {
                throw e;
            }
            LOG.debug("{} cannot vote yet: those that are not wanted are removed before", next, e);
            keepOnly(raft, wanted);
        }
    }

    /**
     * Removes all but these, or hands the lead to one of them that does so. The others are removed at once: one by one,
     * one that is away might decide with the last of them.
     */
    private void keepOnly(RaftVoter raft, Set<HostId> remaining) throws IOException {
        if (remaining.contains(self)) {
            raft.keepVoters(remaining);
            LOG.info("The voters are {} now", remaining);
        } else { // before anybody is removed: those that remain may be away, and decide nothing then
            HostId next = raft.transfer(remaining);
            LOG.info("{} leads now, since this host is to be no voter any more", next);
        }
    }

    /** Ends the thread; what it waits for fails. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
