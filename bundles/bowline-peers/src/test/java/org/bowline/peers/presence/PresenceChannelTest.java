package org.bowline.peers.presence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.peers.FailingThreadFactory;
import org.bowline.peers.Node;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class PresenceChannelTest {
    private static final Duration MOMENT = Duration.ofMillis(1);

    /** Timing with no heartbeats during the test, so that only changes are sent. */
    private static final HeartbeatTiming CHANGES_ONLY =
            new HeartbeatTiming(Duration.ofHours(1), Duration.ofHours(5), 3, MOMENT, MOMENT);

    private final HostId peer = new TestIdentity().id();
    private final OpenChannel channel = new OpenChannel(peer);

    @Test
    void aDeferredWriterIsNotifiedWhenTheChannelIsIdle() {
        AtomicInteger calls = new AtomicInteger();
        PresenceChannels links = new PresenceChannels(Channel::close, link -> calls.incrementAndGet());
        PresenceChannel link = new PresenceChannel(channel, new ChannelState(peer), true);

        assertThat(link.claim()).isTrue();
        links.send(link, List.of(new byte[1]));
        await().until(() -> channel.writes.get() == 1);
        assertThat(link.claim()).isFalse();
        assertThat(calls).hasValue(0);
        channel.allowed.release();

        await().until(() -> calls.get() == 1);
        assertThat(link.claim()).isTrue();
        assertThat(link.write(List.of())).isFalse();
        links.stop();
    }

    @Test
    void aWriteQueuedBehindStalledPeersIsNotStuck() {
        PresenceChannels links = new PresenceChannels(Channel::close, link -> {});
        List<PresenceChannel> round = Stream.generate(
                        () -> new PresenceChannel(new OpenChannel(peer), new ChannelState(peer), true))
                .limit(3)
                .toList();

        round.forEach(link -> assertThat(link.claim()).isTrue());
        round.forEach(link -> links.send(link, List.of(new byte[1])));

        await().until(() -> round.get(0).stuck(0) && round.get(1).stuck(0));
        assertThat(round.get(2).stuck(0)).isFalse();
        round.forEach(link -> link.channel.close());
        links.stop();
    }

    @Test
    void aDeferredChangeIsSentWithoutWaitingForAHeartbeat() throws Exception {
        try (Node node = new Node(new LoopbackNetwork())) {
            HeartbeatPresence presence =
                    new HeartbeatPresence(node.peers(), node.trust, node.id(), "boot", CHANGES_ONLY, node.registry);
            presence.start();
            Thread reader = new Thread(() -> read(presence, channel));
            reader.start();
            await().until(() -> channel.writes.get() == 1); // the initial full state

            AtomicInteger flushes = new AtomicInteger();
            presence.watch(flushes::incrementAndGet);
            presence.publish("content", "news".getBytes(UTF_8));
            await().until(() -> flushes.get() > 0); // the flush found the channel busy
            assertThat(channel.writes).hasValue(1);
            channel.allowed.release();

            await().until(() -> channel.writes.get() == 2);
            presence.stop();
            reader.join();
        }
    }

    @Test
    void heartbeatsContinueAfterAThreadShortage() {
        HeartbeatTiming quick = new HeartbeatTiming(Duration.ofMillis(10), Duration.ofHours(5), 3, MOMENT, MOMENT);
        FailingThreadFactory shortage = new FailingThreadFactory(2);
        OpenChannel next = new OpenChannel(peer);
        try (Node node = new Node(new LoopbackNetwork())) {
            HeartbeatPresence presence =
                    new HeartbeatPresence(node.peers(), node.trust, node.id(), "boot", quick, node.registry);
            presence.links.senders.setThreadFactory(shortage);
            presence.start();
            channel.allowed.release(1 << 20);
            next.allowed.release(1 << 20);

            new Thread(() -> read(presence, channel)).start();
            await().until(shortage::hasFailed);
            new Thread(() -> read(presence, next)).start();

            await().until(() -> next.writes.get() > 3);
            presence.stop();
        }
    }

    private static void read(HeartbeatPresence presence, OpenChannel channel) {
        try {
            presence.handle(channel);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
