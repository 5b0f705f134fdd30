package org.bowline.group.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.bowline.api.identity.HostId;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ReplicatedState;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.ScriptedChannel;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fuzzes the requests that another voter can send over {@code raft/1}. */
class RaftFuzzTest {
    private static final String GROUP = "aaaaaaaaaaaaaaaa";

    private final HostId self = new TestIdentity().id();
    private final HostId other = new TestIdentity().id();

    @Test
    void anyRequest(@TempDir Path directory) throws IOException {
        RaftVoter voter = new RaftVoter(
                new RaftVoter.Options(
                        directory.resolve("raft"),
                        GROUP,
                        self,
                        new ReplicatedState(GroupState.EMPTY, () -> {}),
                        ScriptedChannel.peers(new byte[0]),
                        Duration.ofMillis(100)),
                other::equals,
                () -> {},
                revision -> {});
        voter.start(Set.of(self), null);
        await().until(voter::leads);
        RaftChannelHandler handler = new RaftChannelHandler(
                () -> voter, () -> new RaftChannelHandler.VoterView(GROUP, 1, other::equals, Map.of()));

        Fuzz.feed(
                frames -> {
                    ByteArrayOutputStream response = new ByteArrayOutputStream();
                    handler.handle(new ScriptedChannel(other, new ByteArrayInputStream(frames), response));
                    return response.size();
                },
                Fuzz.framed(request(RaftFrame.VOTE, vote())),
                Fuzz.framed(request(RaftFrame.COMMIT, new byte[60])));

        assertThat(voter.state()).isNotNull();
        voter.close();
    }

    private static byte[] request(byte kind, byte[] payload) {
        byte[] request = new byte[1 + payload.length];
        request[0] = kind;
        System.arraycopy(payload, 0, request, 1, payload.length);
        return request;
    }

    /** Builds a vote request for a different group, so that it cannot trigger an election. */
    private byte[] vote() {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8(other.value()))
                        .setReplyId(ByteString.copyFromUtf8(self.value()))
                        .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                .setId(RaftGroupId.randomId().toByteString())))
                .build()
                .toByteArray();
    }
}
