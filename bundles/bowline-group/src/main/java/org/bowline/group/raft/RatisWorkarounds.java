package org.bowline.group.raft;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** What Ratis 3.3 does wrong with votes, terms and entries, and how this module gets along with it. */
final class RatisWorkarounds {
    /** Part of the name of the thread in which Ratis runs an election. */
    private static final String ELECTION = "-LeaderElection";

    private RatisWorkarounds() {}

    /**
     * Lets a new voter vote from now on. Ratis does so only after a leader has sent it something since it was added,
     * and forgets that when the host starts again. If that leader lost the lead meanwhile, it needs this very vote to
     * lead again: both would wait for ever. Raft allows a new voter to vote at any time: it says yes only to a host
     * that has all that it has itself.
     */
    static void letVote(RaftServer.Division division) throws IOException {
        synchronized (division) { // as Ratis does itself
            if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
                startAsFollower(division);
            }
        }
    }

    /** What Ratis does at the start of a voter that is not new, and offers to nobody. */
    private static void startAsFollower(RaftServer.Division division) throws IOException {
        try {
            Method start = division.getClass().getDeclaredMethod("startAsPeer", RaftPeerRole.class);
            start.setAccessible(true);
            start.invoke(division, RaftPeerRole.FOLLOWER);
        } catch (InvocationTargetException e) {
            throw new IOException("this voter cannot start", e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IOException("this release of Ratis starts its voters in another way", e);
        }
    }

    /**
     * Lets Ratis answer a request that repeats the first entries of a group that was taken over.
     *
     * <p>Such a group starts from a snapshot of term 0, and the leader resends its log from there to a former voter
     * that is added again. Ratis takes term 0 for "no previous entry" and fails an assertion if the voter has a newer
     * snapshot, so the leader never learns where to continue. With any other term, Ratis replies that it has committed
     * these entries, and with its next index. It does so before it looks up the previous entry.
     */
    static AppendEntriesRequestProto withPreviousEntry(
            RaftServer.Division division, AppendEntriesRequestProto request) {
        if (request.getEntriesCount() == 0 || request.getPreviousLog().getTerm() > 0) {
            return request;
        }
        LogEntryProto first = request.getEntries(0);
        if (first.getIndex() == 0 || first.getIndex() > division.getRaftLog().getLastCommittedIndex()) {
            return request;
        }
        TermIndex previous = TermIndex.valueOf(first.getTerm(), first.getIndex() - 1);
        return request.toBuilder().setPreviousLog(previous.toProto()).build();
    }

    /**
     * Refuses to go on in a term that the disk did not take, which Ratis does. A voter that says that it has an entry
     * must not go back to a term before that: it would take another entry in its place from a leader that is none any
     * more.
     *
     * @throws IOException if a power cut now would bring back an older term
     */
    static void requireWritten(RaftServer.Division division, long term) throws IOException {
        if (written(division) < term) {
            throw new IOException("term " + term + " is not on the disk of this voter");
        }
    }

    private static long written(RaftServer.Division division) throws IOException {
        return division.getRaftStorage().getMetadataFile().getMetadata().getTerm();
    }

    /**
     * Whether only a new start helps: its term is not on the disk, or the thread of its election has ended for good, as
     * after a full disk or where no thread can be made. Also true for a moment with each new term.
     */
    static boolean isStalled(RaftServer.@Nullable Division division) throws IOException {
        return division != null
                && (written(division) < division.getInfo().getCurrentTerm()
                        || division.getInfo().isCandidate() && !runsElection(division.getThreadGroup()));
    }

    private static boolean runsElection(ThreadGroup group) {
        Thread[] all = new Thread[group.activeCount() + 16]; // some may be new since
        int count = group.enumerate(all);
        return Stream.of(all).limit(count).anyMatch(one -> one.getName().contains(ELECTION));
    }
}
