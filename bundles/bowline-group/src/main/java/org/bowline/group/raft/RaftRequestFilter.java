package org.bowline.group.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.bowline.api.identity.HostId;
import org.bowline.group.state.LogEntry;

/**
 * Lets in what other voters ask, and only them: Ratis itself checks nobody. Who asks must be one that may vote, and
 * must call itself by the name that its channel proved.
 */
final class RaftRequestFilter {
    private static final Duration LIMIT = Duration.ofSeconds(1);
    private static final long VALID = Duration.ofSeconds(2).toNanos();

    /** Whether other voters know a host that this one does not, and until when that counts. */
    private record Answer(boolean known, long until) {}

    private final RaftVoter voter;
    private final Predicate<HostId> mayVote;
    private final RaftChannelPool channels;
    private final Map<HostId, Answer> answers = new ConcurrentHashMap<>();
    private final Semaphore receiving = new Semaphore(1); // held while a snapshot is written

    RaftRequestFilter(RaftVoter voter, Predicate<HostId> mayVote, RaftChannelPool channels) {
        this.voter = voter;
        this.mayVote = mayVote;
        this.channels = channels;
    }

    /** Whether what that host asks is read at all; may wait for what other voters say of it. */
    boolean listensTo(HostId peer) {
        return mayVote.test(peer) || isKnownToOthers(peer);
    }

    /**
     * A host may have become a voter while this one was away, and lead by now. If it is refused it can send nothing
     * that says so. So this voter asks those that it knows.
     */
    private boolean isKnownToOthers(HostId peer) {
        Answer last = answers.get(peer);
        if (last == null || System.nanoTime() - last.until() > 0) {
            boolean known = voter.voters().stream()
                    .filter(other -> !other.equals(voter.self()) && !other.equals(peer))
                    .anyMatch(other -> isKnown(peer, other));
            last = new Answer(known, System.nanoTime() + VALID);
            answers.put(peer, last);
        }
        return last.known();
    }

    private boolean isKnown(HostId peer, HostId by) {
        try {
            byte[] id = peer.value().getBytes(StandardCharsets.UTF_8);
            byte[] answer = channels.call(by, RaftFrame.KNOWS, id, LIMIT);
            return answer.length == 1 && answer[0] == 1;
        } catch (IOException e) {
            return false; // the next one may know it
        }
    }

    RaftFrame answer(HostId peer, RaftFrame request) {
        try {
            if (!listensTo(peer)) {
                return RaftFrame.failed("no voter any more");
            }
            return new RaftFrame(RaftFrame.DONE, serve(peer, request));
        } catch (IOException | RuntimeException e) {
            // whatever a voter sends, or Ratis makes of it, must not end this host's part
            return RaftFrame.failed(String.valueOf(e));
        }
    }

    private byte[] serve(HostId peer, RaftFrame request) throws IOException {
        switch (request.kind()) {
            case RaftFrame.APPEND -> {
                var append = AppendEntriesRequestProto.parseFrom(request.payload());
                check(peer, append.getServerRequest());
                var division = voter.running().getDivision(voter.groupId());
                byte[] reply = voter.running()
                        .appendEntries(RatisWorkarounds.withPreviousEntry(division, append))
                        .toByteArray();
                if (append.getEntriesCount() > 0) {
                    RatisWorkarounds.requireWritten(division, append.getLeaderTerm());
                }
                return reply;
            }
            case RaftFrame.VOTE -> {
                var vote = RequestVoteRequestProto.parseFrom(request.payload());
                check(peer, vote.getServerRequest());
                RatisWorkarounds.letVote(voter.running().getDivision(voter.groupId()));
                return voter.running().requestVote(vote).toByteArray();
            }
            case RaftFrame.SNAPSHOT -> {
                var snapshot = InstallSnapshotRequestProto.parseFrom(request.payload());
                check(peer, snapshot.getServerRequest());
                return receive(snapshot);
            }
            case RaftFrame.ELECT -> {
                var elect = StartLeaderElectionRequestProto.parseFrom(request.payload());
                check(peer, elect.getServerRequest());
                return voter.running().startLeaderElection(elect).toByteArray();
            }
            case RaftFrame.COMMIT -> {
                return commit(peer, ByteBuffer.wrap(request.payload()));
            }
            case RaftFrame.KNOWS -> {
                HostId asked = new HostId(new String(request.payload(), StandardCharsets.UTF_8));
                return new byte[] {(byte) (mayVote.test(asked) ? 1 : 0)};
            }
            default -> throw new IOException("unknown kind of request " + request.kind());
        }
    }

    private byte[] receive(InstallSnapshotRequestProto snapshot) throws IOException {
        receiving.acquireUninterruptibly();
        try {
            return voter.running().installSnapshot(snapshot).toByteArray();
        } finally {
            receiving.release();
        }
    }

    /**
     * Waits for the disk if a snapshot is being received. Ratis goes on with that after it was closed, in a folder that
     * the next voter may use by then.
     */
    void awaitSnapshot() {
        receiving.acquireUninterruptibly();
        receiving.release();
    }

    private void check(HostId peer, RaftRpcRequestProto header) throws IOException {
        if (!header.getRequestorId().toStringUtf8().equals(peer.value())) {
            throw new IOException("the request does not come from the host on this channel");
        }
        if (!header.getReplyId().toStringUtf8().equals(voter.self().value())) {
            throw new IOException("the request is for another host");
        }
    }

    private byte[] commit(HostId peer, ByteBuffer request) throws IOException {
        if (request.remaining() < 24 || request.remaining() > 24 + LogEntry.MAX_LENGTH) {
            throw new IOException("commit of " + request.remaining() + " bytes");
        }
        ClientId client = ClientId.valueOf(new UUID(request.getLong(), request.getLong()));
        long call = request.getLong();
        byte[] entry = new byte[request.remaining()];
        request.get(entry);
        if (!LogEntry.of(entry).host().equals(peer)) {
            throw new IOException("the entry names another host than the one on this channel");
        }
        return voter.submit(client, call, entry, RaftCommit.TRY);
    }
}
