package org.bowline.group.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.json.Json;
import org.bowline.group.feed.FeedFrame.Hello;
import org.bowline.group.feed.FeedFrame.Refused;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ImmutableSortedMap;
import org.bowline.group.state.ReplicatedState;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class FeedServerTest {
    private static final String GROUP = "aaaaaaaaaaaaaaaa";
    private static final long REVISION = 5;
    private static final long LINK = 2;
    private static final Duration RIGHT_NOW = Duration.ZERO;

    private final ObjectMapper json = Json.MAPPER;
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final TestIdentity voter = new TestIdentity();
    private final TestIdentity follower = new TestIdentity();
    private volatile boolean ready = true;
    private final FeedServer server = new FeedServer(this::source);
    private LoopbackPeers serving;
    private LoopbackPeers client;

    @BeforeEach
    void start() throws IOException {
        Endpoint there = network.reserve();
        Endpoint here = network.reserve();
        TrustedHost[] both = {voter.trusted(there), follower.trusted(here)};
        MemoryTrust trust = new MemoryTrust(both);
        serving = new LoopbackPeers(network.join(there, voter, trust), trust);
        client = new LoopbackPeers(network.join(here, follower, trust), trust);
        serving.host(new Feed(server));
    }

    private record Feed(FeedServer server) implements ProtocolHandler {
        @Override
        public String protocol() {
            return "feed/1";
        }

        @Override
        public void handle(Channel channel) throws IOException {
            server.handle(channel);
        }
    }

    private FeedServer.Source source() {
        Member member =
                new Member(follower.id(), follower.key(), TestHost.linkableFacts("follower", network.reserve()), LINK);
        ImmutableSortedMap<Member> members =
                ImmutableSortedMap.<Member>empty().put(follower.id().value(), member);
        GroupState state =
                new GroupState(REVISION, "", ImmutableSortedMap.empty(), members, ImmutableSortedMap.empty());
        Set<HostId> voters = Set.of(voter.id());
        return new FeedServer.Source(GROUP, 1, new ReplicatedState(state, () -> {}), () -> ready, () -> voters);
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        serving.close();
    }

    private FeedFrame response(Hello hello) throws IOException {
        try (Channel channel = client.open(voter.id(), "feed/1")) {
            greet(channel, hello);
            return FeedFrame.read(channel).orElseThrow();
        }
    }

    private void greet(Channel channel, Hello hello) throws IOException {
        new FeedFrame(FeedFrame.HELLO, json.writeValueAsBytes(hello)).write(channel.output());
        channel.output().flush();
    }

    private Refused refusal(Hello hello) throws IOException {
        FeedFrame response = response(hello);
        assertThat(response.kind()).isEqualTo(FeedFrame.REFUSED);
        return json.readValue(response.payload(), Refused.class);
    }

    /** This happens when a host has been following a copy of the leader. */
    @Test
    void sendsASnapshotToAFollowerWithADivergentHistory() throws IOException {
        FeedFrame response = response(new Hello(1, GROUP, 1, LINK, REVISION, "another log"));

        assertThat(response.kind()).isEqualTo(FeedFrame.SNAPSHOT);
    }

    @Test
    void sendsItsRevisionImmediately() throws IOException {
        FeedFrame response = response(new Hello(1, GROUP, 1, LINK, REVISION, ""));

        assertThat(response.kind()).isEqualTo(FeedFrame.BEAT);
        assertThat(ByteBuffer.wrap(response.payload()).getLong()).isEqualTo(REVISION);
    }

    @Test
    void countsAFollowerUntilPresenceReportsItUnreachable() throws IOException {
        assertThat(server.feeds(follower.id(), RIGHT_NOW)).isFalse();
        try (Channel channel = client.open(voter.id(), "feed/1")) {
            greet(channel, new Hello(1, GROUP, 1, LINK, REVISION, ""));
            FeedFrame.read(channel);
            FeedFrame.read(channel); // the first frame is recorded as contact before the second is sent
            server.updateReachable(Set.of()); // presence may lag behind the feed
            assertThat(server.feeds(follower.id(), RIGHT_NOW)).isTrue();
            assertThat(server.fed()).containsExactly(follower.id());

            server.updateReachable(Set.of(follower.id()));
            server.updateReachable(Set.of());
            server.updateReachable(Set.of(follower.id()));

            assertThat(server.feeds(follower.id(), RIGHT_NOW)).isFalse(); // even though the channel is still open
            assertThat(server.fed()).isEmpty();
            assertThat(server.feeds(follower.id(), Duration.ofMinutes(1))).isTrue();
        }
    }

    @Test
    void closesTheOldFeedOfAFollowerThatIsReachableAgain() throws IOException {
        try (Channel channel = client.open(voter.id(), "feed/1")) {
            greet(channel, new Hello(1, GROUP, 1, LINK, REVISION, ""));
            FeedFrame.read(channel);
            server.updateReachable(Set.of(follower.id()));
            server.updateReachable(Set.of());

            long later = System.nanoTime() + Duration.ofMinutes(2).toNanos();
            server.updateReachable(Set.of(follower.id()), later);

            while (FeedFrame.read(channel).isPresent()) {
                assertThat(server.fed()).isEmpty();
            }
        }
    }

    @Test
    void rejectsAnOversizedHello() throws IOException {
        try (Channel channel = client.open(voter.id(), "feed/1")) {
            channel.output().write(ByteBuffer.allocate(4).putInt(5000).array()); // the body is never sent
            channel.output().flush();
            assertThat(FeedFrame.read(channel)).isEmpty();
        }
    }

    @Test
    void refusesAFollowerWithANewerRevision() throws IOException {
        Refused refused = refusal(new Hello(1, GROUP, 1, LINK, REVISION + 1, ""));

        assertThat(refused).isEqualTo(new Refused(Refused.NOT_READY, GROUP, 1, REVISION, Set.of(voter.id())));
    }

    @Test
    void suggestsTheVotersWhenItIsNotReady() throws IOException {
        ready = false;

        Refused refused = refusal(new Hello(1, GROUP, 1, LINK, 3, ""));

        assertThat(refused.code()).isEqualTo(Refused.NOT_READY);
        assertThat(refused.voters()).containsExactly(voter.id());
    }

    @Test
    void doesNotRevealTheVotersToNonMembers() throws IOException {
        List<Hello> invalid = List.of(
                new Hello(1, GROUP, 1, LINK - 1, 3, ""),
                new Hello(1, GROUP, 2, LINK, 3, ""),
                new Hello(1, "b".repeat(16), 1, LINK, 3, ""));

        for (Hello hello : invalid) {
            assertThat(refusal(hello).voters()).isEmpty();
        }
        assertThat(refusal(invalid.get(0)).code()).isEqualTo(Refused.NOT_A_MEMBER);
        assertThat(refusal(invalid.get(1)).code()).isEqualTo(Refused.OTHER_GROUP);
        assertThat(refusal(invalid.get(2)).code()).isEqualTo(Refused.OTHER_GROUP);
    }

    @Test
    void parsesARefusalWithoutVoters() throws IOException {
        String old = "{\"code\":\"not-ready\",\"group\":\"g\",\"generation\":1,\"revision\":2}";

        assertThat(json.readValue(old, Refused.class).voters()).isEmpty();
    }
}
