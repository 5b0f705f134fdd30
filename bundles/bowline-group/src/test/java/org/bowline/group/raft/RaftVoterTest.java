package org.bowline.group.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.bowline.api.identity.HostId;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ReplicatedState;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftVoterTest {
    private static final String GROUP = "aaaaaaaaaaaaaaaa";
    private static final long LATER = 9; // term
    private static final HostId LEADER = new TestIdentity().id();

    @TempDir
    Path directory;

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final TestIdentity identity = new TestIdentity();
    private LoopbackPeers peers;
    private RaftVoter voter;
    private volatile Runnable changed = () -> {};

    @BeforeEach
    void start() throws IOException {
        MemoryTrust trust = new MemoryTrust(identity.trusted(network.reserve()));
        peers = new LoopbackPeers(network.join(network.reserve(), identity, trust), trust);
        voter = started();
    }

    @AfterEach
    void stop() throws IOException {
        voter.close();
        peers.close();
    }

    /** Starts a single voter and waits until it is the leader. */
    private RaftVoter started() throws IOException {
        HostId self = identity.id();
        RaftVoter created = new RaftVoter(
                new RaftVoter.Options(
                        directory.resolve("raft"),
                        GROUP,
                        self,
                        new ReplicatedState(GroupState.EMPTY, () -> {}),
                        peers,
                        Duration.ofMillis(100)),
                LEADER::equals,
                () -> changed.run(),
                revision -> {});
        created.start(Set.of(self), null);
        await().until(created::leads);
        return created;
    }

    /** Makes the leader step down, as it would after a long JVM pause. */
    private void stepDown() throws IOException {
        RaftPeerId nobody = null;
        voter.running()
                .transferLeadershipAsync(new TransferLeadershipRequest(
                        ClientId.randomId(),
                        RaftPeerId.valueOf(identity.id().value()),
                        voter.groupId(),
                        1,
                        nobody,
                        3000));
    }

    private Path vote() {
        return directory.resolve("raft").resolve(voter.groupId().getUuid() + "/current/raft-meta");
    }

    /** Makes further writes of the vote file fail, as on a full disk. */
    private static Path blockWrites(Path vote) throws IOException {
        return Files.createDirectories(vote.resolveSibling("raft-meta.tmp/in the way"));
    }

    @Test
    void keepsItsVoteWhileWritesFailAndLeadsAfterARestart() throws IOException {
        Path file = vote();
        String vote = Files.readString(file);
        Path obstacle = blockWrites(file);
        assertThat(voter.stalled()).isFalse();

        stepDown();

        await().until(voter::stalled);
        assertThat(file).hasContent(vote);
        Files.delete(obstacle);
        voter.close();
        voter = started();
        assertThat(voter.stalled()).isFalse();
    }

    private RaftRpcRequestProto header() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(LEADER.value()))
                .setReplyId(ByteString.copyFromUtf8(identity.id().value()))
                .setRaftGroupId(
                        RaftGroupIdProto.newBuilder().setId(voter.groupId().toByteString()))
                .build();
    }

    /** Builds the first chunk of a snapshot sent by a leader with a higher term. */
    private RaftFrame snapshot() {
        return new RaftFrame(
                RaftFrame.SNAPSHOT,
                InstallSnapshotRequestProto.newBuilder()
                        .setServerRequest(header())
                        .setLeaderTerm(LATER)
                        .setSnapshotChunk(SnapshotChunkProto.newBuilder()
                                .setRequestId("first")
                                .setTermIndex(TermIndex.valueOf(LATER, 100).toProto()))
                        .build()
                        .toByteArray());
    }

    /** The next voter uses the same directory, so the files must not change once this voter has been closed. */
    @Test
    void closeWaitsForAnIncomingSnapshot() throws Exception {
        CompletableFuture<Void> began = new CompletableFuture<>();
        CompletableFuture<Void> resume = new CompletableFuture<>();
        Thread receiving = new Thread(() -> voter.respond(LEADER, snapshot()));
        changed = () -> {
            if (Thread.currentThread() == receiving && voter.leader().equals(Optional.of(LEADER))) {
                began.complete(null);
                resume.join();
            }
        };
        receiving.start();
        assertThat(began).succeedsWithin(Duration.ofSeconds(10));
        FutureTask<Void> closing = new FutureTask<>(() -> {
            voter.close();
            return null;
        });

        new Thread(closing).start();

        try {
            assertThatThrownBy(() -> closing.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        } finally {
            resume.complete(null);
        }
        assertThat(closing).succeedsWithin(Duration.ofSeconds(10));
        voter = started();
    }

    /** Ratis shuts a removed voter down on its own thread, and holds the directory's lock until it has finished. */
    @Test
    void closeWaitsForAShutdownThatRatisHasBegun() throws Exception {
        RaftServer.Division division = voter.running().getDivision(voter.groupId());
        FutureTask<Void> closing = new FutureTask<>(() -> {
            voter.close();
            return null;
        });
        try (AutoCloseable blocksShutdown = ((RaftLogBase) division.getRaftLog()).writeLock()) {
            new Thread(division::close).start();
            await().until(voter::broken);

            new Thread(closing).start();

            assertThatThrownBy(() -> closing.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        }
        assertThat(closing).succeedsWithin(Duration.ofSeconds(30));
        voter = started();
    }

    /** Builds an append request sent by a leader with a higher term. */
    private RaftFrame entry() throws IOException {
        TermIndex last =
                voter.running().getDivision(voter.groupId()).getRaftLog().getLastEntryTermIndex();
        return new RaftFrame(
                RaftFrame.APPEND,
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(header())
                        .setLeaderTerm(LATER)
                        .setPreviousLog(last.toProto())
                        .addEntries(LogProtoUtils.toLogEntryProto(0, LATER, last.getIndex() + 1))
                        .build()
                        .toByteArray());
    }

    @Test
    void rejectsEntriesOfATermThatCannotBePersisted() throws IOException {
        RaftFrame entry = entry();
        blockWrites(vote()); // left in place, because the voter keeps retrying until it is closed

        assertThat(voter.respond(LEADER, entry).kind()).isEqualTo(RaftFrame.FAILED);
        assertThat(voter.respond(LEADER, entry).kind()).isEqualTo(RaftFrame.FAILED);

        assertThat(voter.stalled()).isTrue();
    }

    @Test
    void acceptsEntriesOfAPersistedTerm() throws IOException {
        assertThat(voter.respond(LEADER, entry()).kind()).isEqualTo(RaftFrame.DONE);
    }
}
