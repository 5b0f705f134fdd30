package org.bowline.group.raft;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.com.google.protobuf.AbstractMessage;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends Ratis requests to other voters over Peers. Incoming requests are handled by {@link RaftVoter}. */
record PeersRpc(RpcType type, RaftChannelPool channels) implements RaftServerRpc {
    private static final Logger LOG = LoggerFactory.getLogger(PeersRpc.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(20);

    /** Without this pause, Ratis 3.3 would retry a failed snapshot in a tight loop while the voter is unreachable. */
    static final Duration SNAPSHOT_PAUSE = Duration.ofMillis(250);

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return AppendEntriesReplyProto.parseFrom(call(request.getServerRequest(), RaftFrame.APPEND, request, TIMEOUT));
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return RequestVoteReplyProto.parseFrom(call(request.getServerRequest(), RaftFrame.VOTE, request, TIMEOUT));
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        try {
            return InstallSnapshotReplyProto.parseFrom(
                    call(request.getServerRequest(), RaftFrame.SNAPSHOT, request, SNAPSHOT_TIMEOUT));
        } catch (IOException e) {
            pause(e);
            throw e;
        }
    }

    private static void pause(IOException failed) throws InterruptedIOException {
        try {
            TimeUnit.MILLISECONDS.sleep(SNAPSHOT_PAUSE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            InterruptedIOException ended = new InterruptedIOException("the voter is stopping");
            ended.addSuppressed(failed);
            throw ended;
        }
    }

    /**
     * Returns a rejection instead of throwing if the voter is unreachable. Ratis 3.3 never times out a leadership
     * transfer whose request failed immediately, so throwing would make this leader refuse all further commits.
     */
    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request) {
        try {
            return StartLeaderElectionReplyProto.parseFrom(
                    call(request.getServerRequest(), RaftFrame.ELECT, request, TIMEOUT));
        } catch (IOException e) {
            LOG.debug("Cannot reach the target of the leadership transfer", e);
            return StartLeaderElectionReplyProto.getDefaultInstance();
        }
    }

    private byte[] call(RaftRpcRequestProto header, byte kind, AbstractMessage request, Duration limit)
            throws IOException {
        HostId voter = new HostId(header.getReplyId().toStringUtf8());
        try {
            return channels.call(voter, kind, request.toByteArray(), limit);
        } catch (SocketTimeoutException e) {
            // Ratis takes every InterruptedIOException for an interrupt; see RatisWorkarounds.hasLostAnAppender.
            throw new IOException(voter + " did not respond in time", e);
        }
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public void start() {
        // RaftVoter delivers incoming requests
    }

    @Override
    public @Nullable InetSocketAddress getInetSocketAddress() {
        return null; // peers are found by their host id
    }

    @Override
    public void handleException(RaftPeerId serverId, Exception e, boolean reconnect) {
        // a failed channel is already closed, and the next request opens a new one
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        // peers are found by their host id
    }

    @Override
    public void close() {
        channels.close();
    }
}
