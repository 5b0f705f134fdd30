package org.bowline.group.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.bowline.api.peers.Peers;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeersRpcTest {
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final TestIdentity unreachable = new TestIdentity();
    private LoopbackPeers peers;
    private PeersRpc rpc;

    @BeforeEach
    void start() throws IOException {
        MemoryTrust trust = new MemoryTrust(unreachable.trusted(network.reserve()));
        peers = new LoopbackPeers(network.join(network.reserve(), new TestIdentity(), trust), trust);
        rpc = new PeersRpc(new PeersRpcType(), new RaftChannelPool(peers, "aaaaaaaaaaaaaaaa", revision -> {}));
    }

    @AfterEach
    void stop() throws IOException {
        rpc.close();
        peers.close();
    }

    private InstallSnapshotRequestProto snapshot() {
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(header())
                .build();
    }

    private RaftRpcRequestProto header() {
        return RaftRpcRequestProto.newBuilder()
                .setReplyId(ByteString.copyFromUtf8(unreachable.id().value()))
                .build();
    }

    @Test
    void delaysSnapshotRetriesWhileAVoterIsUnreachable() {
        long start = System.nanoTime();

        assertThatThrownBy(() -> rpc.installSnapshot(snapshot()))
                .hasMessageContaining(unreachable.id().toString());

        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(PeersRpc.SNAPSHOT_PAUSE.toNanos());
    }

    @Test
    void stopsWaitingWhenInterrupted() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> rpc.installSnapshot(snapshot())).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aTimeoutDoesNotLookLikeAnInterrupt() {
        Peers silent = TestServices.proxy(Peers.class, (self, method, arguments) -> {
            throw new SocketTimeoutException("no response");
        });
        var request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .build();

        try (PeersRpc timingOut =
                new PeersRpc(new PeersRpcType(), new RaftChannelPool(silent, "aaaaaaaaaaaaaaaa", revision -> {}))) {
            assertThatThrownBy(() -> timingOut.appendEntries(request))
                    .isExactlyInstanceOf(IOException.class)
                    .hasCauseInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void rejectsALeadershipTransferToAnUnreachableVoter() {
        var request = StartLeaderElectionRequestProto.newBuilder().setServerRequest(header());

        var reply = rpc.startLeaderElection(request.build());

        assertThat(reply.getServerReply().getSuccess()).isFalse();
    }
}
