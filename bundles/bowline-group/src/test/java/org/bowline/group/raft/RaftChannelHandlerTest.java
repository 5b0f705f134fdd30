package org.bowline.group.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.group.raft.RaftChannelHandler.VoterView;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests sending Raft requests to a host that is not running a voter. */
class RaftChannelHandlerTest {
    private static final String GROUP = "aaaaaaaaaaaaaaaa";
    private static final byte[] REQUEST = new byte[RaftFrame.MAX_LENGTH - 1];

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final TestIdentity client = new TestIdentity();
    private final TestIdentity server = new TestIdentity();
    private final List<Long> disowned = new ArrayList<>();
    private Set<HostId> voters = Set.of();
    private LoopbackPeers from;
    private LoopbackPeers to;

    @BeforeEach
    void start() throws IOException {
        var here = network.reserve();
        var there = network.reserve();
        MemoryTrust trust = new MemoryTrust(client.trusted(here), server.trusted(there));
        from = new LoopbackPeers(network.join(here, client, trust), trust);
        to = new LoopbackPeers(network.join(there, server, trust), trust);
        to.host(new Serving());
    }

    @AfterEach
    void stop() throws IOException {
        from.close();
        to.close();
    }

    @Test
    void aNonVoterIsRefusedBeforeItSendsARequest() throws IOException {
        Channel channel = from.open(server.id(), RaftChannelPool.PROTOCOL);
        channel.readTimeout(AwaitDefaults.LIMIT);

        assertThat(RaftFrame.read(channel).orElseThrow().kind()).isEqualTo(RaftFrame.NOT_A_VOTER);
    }

    @Test
    void aReplacedVoterLearnsOfItsRemovalFromAnyRequest() throws IOException {
        try (RaftChannelPool links = new RaftChannelPool(from, GROUP, disowned::add)) {
            assertThatThrownBy(() -> requestVote(links)).hasMessageContaining("does not recognise");
        }

        assertThat(disowned).containsExactly(7L);
    }

    @Test
    void aVoterOfAnotherGroupIsNotTreatedAsRemoved() throws IOException {
        try (RaftChannelPool links = new RaftChannelPool(from, "bbbbbbbbbbbbbbbb", disowned::add)) {
            assertThatThrownBy(() -> requestVote(links)).hasMessageContaining("does not recognise");
        }

        assertThat(disowned).containsExactly(0L);
    }

    @Test
    void aVotersRequestsAreAccepted() throws IOException {
        voters = Set.of(client.id());
        try (RaftChannelPool links = new RaftChannelPool(from, GROUP, disowned::add)) {
            assertThatThrownBy(() -> requestVote(links)).hasMessageContaining("not running a voter");
            assertThatThrownBy(() -> requestVote(links)).hasMessageContaining("not running a voter");
        }

        assertThat(disowned).isEmpty();
    }

    private byte[] requestVote(RaftChannelPool links) throws IOException {
        return links.call(server.id(), RaftFrame.VOTE, REQUEST, Duration.ofSeconds(30));
    }

    private final class Serving implements ProtocolHandler {
        @Override
        public String protocol() {
            return RaftChannelPool.PROTOCOL;
        }

        @Override
        public void handle(Channel channel) throws IOException {
            new RaftChannelHandler(() -> null, () -> new VoterView(GROUP, 7, voters::contains, Map.of()))
                    .handle(channel);
        }
    }
}
