package org.bowline.group.raft;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.bowline.api.ConditionWait;
import org.jspecify.annotations.Nullable;

/** Workarounds for bugs in how Ratis 3.3 handles votes, terms and entries. */
final class RatisWorkarounds {
    /** A substring of the name of the Ratis election thread. */
    private static final String ELECTION = "-LeaderElection";

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private RatisWorkarounds() {}

    /**
     * Allows a newly added voter to vote. Ratis waits until a leader has contacted the voter, and forgets that contact
     * on restart. If the leader has since stepped down and needs this vote to be re-elected, the two hosts deadlock.
     * Raft itself lets a new voter vote at any time, because a voter only supports candidates whose log is at least as
     * up to date as its own.
     */
    static void enableVoting(RaftServer.Division division) throws IOException {
        synchronized (division) { // the same lock that Ratis uses
            if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
                startAsFollower(division);
            }
        }
    }

    /** Calls the private method that Ratis uses to start an existing voter. */
    private static void startAsFollower(RaftServer.Division division) throws IOException {
        try {
            Method start = division.getClass().getDeclaredMethod("startAsPeer", RaftPeerRole.class);
            start.setAccessible(true);
            start.invoke(division, RaftPeerRole.FOLLOWER);
        } catch (InvocationTargetException e) {
            throw new IOException("this voter cannot start", e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IOException("cannot call startAsPeer in this version of Ratis", e);
        }
    }

    /**
     * Allows Ratis to respond to a request that resends the first entries of a group created by a takeover.
     *
     * <p>Such a group starts from a snapshot with term 0, and the leader resends its log from that point when a former
     * voter is added again. Ratis interprets term 0 as "no previous entry" and fails an assertion if the voter has a
     * newer snapshot, so the leader never learns where to resume. With any other term, Ratis replies that it has
     * already committed these entries and reports its next index, without looking up the previous entry.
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
     * Refuses to continue in a term that has not been persisted, even though Ratis would allow it. A voter that has
     * acknowledged an entry must never fall back to an earlier term; otherwise a deposed leader could overwrite the
     * entry.
     *
     * @throws IOException if a power failure at this point would revert the voter to an older term
     */
    static void requireWritten(RaftServer.Division division, long term) throws IOException {
        if (written(division) < term) {
            throw new IOException("term " + term + " has not been written to this voter's disk");
        }
    }

    private static long written(RaftServer.Division division) throws IOException {
        return division.getRaftStorage().getMetadataFile().getMetadata().getTerm();
    }

    /**
     * Whether the voter needs a restart because its term was not persisted or its election thread has died, for example
     * after running out of disk space or threads. Also true briefly at the start of each term.
     */
    static boolean isStalled(RaftServer.@Nullable Division division) throws IOException {
        return division != null
                && (written(division) < division.getInfo().getCurrentTerm()
                        || (division.getInfo().isCandidate() && !runsElection(division.getThreadGroup())));
    }

    /**
     * Whether this leader no longer sends anything to one of its voters. Ratis treats a voter whose appender it has
     * restarted like a new one, and drops that appender for good if the voter is unreachable while another is added.
     */
    static boolean hasLostAnAppender(RaftServer.@Nullable Division division) {
        if (division == null || !division.getInfo().isLeaderReady()) {
            return false;
        }
        Set<RaftPeerId> served = division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .map(follower -> RaftPeerId.valueOf(follower.getId().getId()))
                .collect(Collectors.toSet());
        return division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .anyMatch(voter -> !voter.equals(division.getId()) && !served.contains(voter));
    }

    /**
     * Waits briefly for a shutdown that Ratis has begun on its own thread, as it does for a removed voter. Closing the
     * server does not wait for that, so the next voter would find the directory locked.
     */
    static void awaitShutdown(RaftServer.Division division) throws InterruptedException {
        ConditionWait.until(
                changed -> () -> {},
                () -> division.getInfo().getLifeCycleState() != LifeCycle.State.CLOSING,
                SHUTDOWN_TIMEOUT);
    }

    private static boolean runsElection(ThreadGroup group) {
        Thread[] all = new Thread[group.activeCount() + 16]; // allow for threads that start in the meantime
        int count = group.enumerate(all);
        return Stream.of(all).limit(count).anyMatch(one -> one.getName().contains(ELECTION));
    }
}
