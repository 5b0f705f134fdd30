package org.bowline.group.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ImmutableSortedMap;
import org.bowline.group.state.ReplicatedState;
import org.bowline.group.state.SnapshotCodec;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeedFollowerTest {
    private static final String GROUP = "aaaaaaaaaaaaaaaa";
    private static final long LINK = 2;
    private static final long NEWEST = 9;

    @TempDir
    Path data;

    private final TestIdentity voter = new TestIdentity();
    private final TestIdentity self = new TestIdentity();
    private final List<Long> requestTimes = new CopyOnWriteArrayList<>(); // nanoTime
    private final ReplicatedState replicated = new ReplicatedState(state(LINK, ""), () -> {});
    private final AtomicBoolean threadless = new AtomicBoolean();
    private volatile boolean readable = true;
    private volatile long newest = NEWEST;
    private volatile String leaderLog = "";
    private LoopbackPeers serving;
    private LoopbackPeers client;
    private FeedFollower follower;

    @BeforeEach
    void start() throws IOException {
        LoopbackNetwork network = new LoopbackNetwork();
        Endpoint there = network.reserve();
        Endpoint here = network.reserve();
        MemoryTrust trust = new MemoryTrust(new TrustedHost[] {voter.trusted(there), self.trusted(here)});
        serving = new LoopbackPeers(network.join(there, voter, trust), trust);
        client = new LoopbackPeers(network.join(here, self, trust), trust);
        serving.host(new Feed(new FeedServer(this::source)));
        follower = new FeedFollower(
                new FeedFollower.Target(self.id(), GROUP, 1, LINK, new Dialing(), () -> Set.of(voter.id())),
                FeedStorage.open(data, replicated.state()),
                replicated,
                () -> {});
    }

    private final class Dialing implements Peers {
        @Override
        public Channel open(HostId member, String protocol) throws IOException {
            if (threadless.getAndSet(false)) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            return client.open(member, protocol);
        }

        @Override
        public Channel open(Endpoint at, HostId expected, String protocol, Duration timeout) throws IOException {
            return client.open(at, expected, protocol, timeout);
        }
    }

    private final class Feed implements ProtocolHandler {
        private final FeedServer server;

        Feed(FeedServer server) {
            this.server = server;
        }

        @Override
        public String protocol() {
            return "feed/1";
        }

        @Override
        public void handle(Channel channel) throws IOException {
            requestTimes.add(System.nanoTime());
            if (readable) {
                server.handle(channel);
            } else {
                new FeedFrame(FeedFrame.SNAPSHOT, new byte[] {1}).write(channel.output());
                new FeedFrame(FeedFrame.SNAPSHOT, new byte[0]).write(channel.output());
            }
        }
    }

    private GroupState state(long revision, String log) {
        Member member = new Member(
                self.id(), self.key(), TestHost.linkableFacts("self", new LoopbackNetwork().reserve()), LINK);
        ImmutableSortedMap<Member> members =
                ImmutableSortedMap.<Member>empty().put(self.id().value(), member);
        return new GroupState(revision, log, ImmutableSortedMap.empty(), members, ImmutableSortedMap.empty());
    }

    private FeedServer.Source source() {
        return new FeedServer.Source(
                GROUP,
                1,
                new ReplicatedState(state(newest, leaderLog), () -> {}),
                () -> true,
                () -> Set.of(voter.id()));
    }

    @AfterEach
    void stop() throws IOException {
        follower.close();
        client.close();
        serving.close();
    }

    @Test
    void appliesChangesEvenIfTheyCannotBeStored() throws IOException {
        Path obstacle = data.resolve("snapshot.tmp/in the way"); // blocks the temporary file of the next snapshot
        Files.createDirectories(obstacle);

        follower.start();

        await().until(() -> replicated.state().revision() == NEWEST);
        assertThat(stored()).isEqualTo(LINK);

        Files.delete(obstacle); // the next write deletes the empty directory

        await().until(() -> stored() == NEWEST);
        assertThat(requestTimes).hasSizeLessThan(3); // allow one reconnect after a read timeout
    }

    private long stored() throws IOException {
        try (InputStream snapshot = Files.newInputStream(data.resolve("snapshot"))) {
            return SnapshotCodec.read(snapshot).revision();
        }
    }

    @Test
    void retriesAfterAThreadShortage() {
        threadless.set(true);

        follower.start();

        await().until(() -> replicated.state().revision() == NEWEST);
    }

    @Test
    void backsOffIfTheFeedIsUnreadable() {
        readable = false;

        follower.start();

        await().until(() -> requestTimes.size() >= 4);
        assertThat(requestTimes.get(3) - requestTimes.get(0)).isGreaterThan(1_000_000_000L);
    }

    /**
     * The leader has the same revision but a different history, as happens after a host has followed a copy of the
     * leader.
     */
    @Test
    void replacesADivergentHistoryWithTheLeaders() {
        newest = LINK;
        leaderLog = "the leader's log";

        follower.start();

        await().until(() -> replicated.state().logHash().equals(leaderLog));
    }
}
