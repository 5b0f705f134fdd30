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
 * Authorises incoming Raft requests, since Ratis performs no authorisation. The sender must be a current or desired
 * voter, and the id in its request must match the authenticated peer of the channel.
 */
final class RaftRequestFilter {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final long CACHE_TTL = Duration.ofSeconds(2).toNanos();

    /** Caches whether other voters recognise an unknown host, along with an expiry time. */
    private record CachedResult(boolean known, long until) {}

    private final RaftVoter voter;
    private final Predicate<HostId> mayVote;
    private final RaftChannelPool channels;
    private final Map<HostId, CachedResult> cache = new ConcurrentHashMap<>();
    private final Semaphore receiving = new Semaphore(1); // held while a snapshot is being written

    RaftRequestFilter(RaftVoter voter, Predicate<HostId> mayVote, RaftChannelPool channels) {
        this.voter = voter;
        this.mayVote = mayVote;
        this.channels = channels;
    }

    /** Whether requests from the peer are accepted. May block while other voters are queried. */
    boolean acceptsRequestsFrom(HostId peer) {
        return mayVote.test(peer) || isKnownToOthers(peer);
    }

    /**
     * Asks the known voters about the peer, which may have become a voter (or even the leader) while this host was
     * offline. The peer cannot replicate that change here as long as its requests are refused.
     */
    private boolean isKnownToOthers(HostId peer) {
        CachedResult last = cache.get(peer);
        if (last == null || System.nanoTime() - last.until() > 0) {
            boolean known = voter.voters().stream()
                    .filter(other -> !other.equals(voter.self()) && !other.equals(peer))
                    .anyMatch(other -> isKnown(peer, other));
            last = new CachedResult(known, System.nanoTime() + CACHE_TTL);
            cache.put(peer, last);
        }
        return last.known();
    }

    private boolean isKnown(HostId peer, HostId by) {
        try {
            byte[] id = peer.value().getBytes(StandardCharsets.UTF_8);
            byte[] response = channels.call(by, RaftFrame.IS_VOTER, id, TIMEOUT);
            return response.length == 1 && response[0] == 1;
        } catch (IOException e) {
            return false; // another voter may still recognise the peer
        }
    }

    RaftFrame respond(HostId peer, RaftFrame request) {
        try {
            if (!acceptsRequestsFrom(peer)) {
                return RaftFrame.failed("the sender is no longer a voter");
            }
            return new RaftFrame(RaftFrame.DONE, serve(peer, request));
        } catch (IOException | RuntimeException e) {
            // a malformed request or a Ratis error must not stop this voter
            return RaftFrame.failed(String.valueOf(e));
        }
    }

    private byte[] serve(HostId peer, RaftFrame request) throws IOException {
        return switch (request.kind()) {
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
                yield reply;
            }
            case RaftFrame.VOTE -> {
                var vote = RequestVoteRequestProto.parseFrom(request.payload());
                check(peer, vote.getServerRequest());
                RatisWorkarounds.enableVoting(voter.running().getDivision(voter.groupId()));
                yield voter.running().requestVote(vote).toByteArray();
            }
            case RaftFrame.SNAPSHOT -> {
                var snapshot = InstallSnapshotRequestProto.parseFrom(request.payload());
                check(peer, snapshot.getServerRequest());
                yield receive(snapshot);
            }
            case RaftFrame.ELECT -> {
                var elect = StartLeaderElectionRequestProto.parseFrom(request.payload());
                check(peer, elect.getServerRequest());
                yield voter.running().startLeaderElection(elect).toByteArray();
            }
            case RaftFrame.COMMIT -> commit(peer, ByteBuffer.wrap(request.payload()));
            case RaftFrame.IS_VOTER -> {
                HostId asked = new HostId(new String(request.payload(), StandardCharsets.UTF_8));
                yield new byte[] {(byte) (mayVote.test(asked) ? 1 : 0)};
            }
            default -> throw new IOException("unknown request kind: " + request.kind());
        };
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
     * Waits until any incoming snapshot has been written. Ratis keeps writing after it is closed, and the next voter
     * may already be using the same directory.
     */
    void awaitSnapshot() {
        receiving.acquireUninterruptibly();
        receiving.release();
    }

    private void check(HostId peer, RaftRpcRequestProto header) throws IOException {
        if (!header.getRequestorId().toStringUtf8().equals(peer.value())) {
            throw new IOException("the sender named in the request is not the peer on this channel");
        }
        if (!header.getReplyId().toStringUtf8().equals(voter.self().value())) {
            throw new IOException("the request is for another host");
        }
    }

    private byte[] commit(HostId peer, ByteBuffer request) throws IOException {
        if (request.remaining() < 24 || request.remaining() > 24 + LogEntry.MAX_LENGTH) {
            throw new IOException("invalid commit request length: " + request.remaining());
        }
        ClientId client = ClientId.valueOf(new UUID(request.getLong(), request.getLong()));
        long call = request.getLong();
        byte[] entry = new byte[request.remaining()];
        request.get(entry);
        if (!LogEntry.of(entry).host().equals(peer)) {
            throw new IOException("the host named in the entry is not the peer on this channel");
        }
        return voter.submit(client, call, entry, RaftCommit.ATTEMPT_TIMEOUT);
    }
}
