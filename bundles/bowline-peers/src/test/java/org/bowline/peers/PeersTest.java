package org.bowline.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.bowline.api.transport.WrongKeyException;
import org.bowline.peers.presence.OpenChannel;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.LoopbackNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeersTest {
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final TestLimits limits = new TestLimits();
    private final Node here = new Node(network);
    private final Node there = new Node(network, limits);

    @AfterEach
    void end() {
        here.close();
        there.close();
    }

    @Test
    void aMemberIsReachedAtItsEndpointInTheTrustList() throws IOException {
        Node.link(here, there);
        there.serve(new Echo("feed/1"));

        try (Channel channel = here.peers().open(there.id(), "feed/1")) {
            assertThat(channel.peer()).isEqualTo(there.id());
            assertThat(channel.protocol()).isEqualTo("feed/1");
            assertThat(Echo.answers(channel)).isTrue();
        }
    }

    @Test
    void aClosedChannelIsForgottenOnBothSides() throws IOException {
        Node.link(here, there);
        there.serve(new Echo("feed/1"));

        here.peers().open(there.id(), "feed/1").close();

        await().until(() -> here.registry.count() == 0 && there.registry.count() == 0);
    }

    @Test
    void theErrorNamesAProtocolThatIsNotServed() {
        Node.link(here, there);

        assertThatThrownBy(() -> here.peers().open(there.id(), "feed/1"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("serving feed/1")
                .hasMessageContaining(there.endpoint.toString());
        await().until(() -> here.registry.count() == 0);
    }

    @Test
    void aNonMemberIsNotDialled() {
        assertThatThrownBy(() -> here.peers().open(there.id(), "feed/1"))
                .hasMessageContaining(there.id() + " is not a member");
        assertThatThrownBy(() -> here.peers().open(there.endpoint, there.id(), "feed/1", AwaitDefaults.LIMIT))
                .hasMessageContaining("not a member");
    }

    @Test
    void oneSidedTrustIsNotEnough() {
        here.trusts(here, there);
        there.serve(new Echo("feed/1"));

        assertThatThrownBy(() -> here.peers().open(there.id(), "feed/1")).isInstanceOf(IOException.class);
    }

    @Test
    void aStrangerCanOpenAPairingChannel() throws IOException {
        there.serve(new Echo("pair/1"));

        try (Channel channel = here.peers().open(there.endpoint, there.id(), "pair/1", AwaitDefaults.LIMIT)) {
            assertThat(Echo.answers(channel)).isTrue();
        }
    }

    @Test
    void aWrongKeyAtTheEndpointIsReported() {
        there.serve(new Echo("pair/1"));

        assertThatThrownBy(() -> here.peers().open(there.endpoint, here.id(), "pair/1", AwaitDefaults.LIMIT))
                .isInstanceOf(WrongKeyException.class);
    }

    @Test
    void theErrorListsEveryFailedEndpointWithItsCause() {
        Endpoint nobody = network.reserve();
        Endpoint otherTransport = new Endpoint("ssh", "127.0.0.1", 1);
        here.trust.replace(List.of(there.identity.trusted(otherTransport, nobody)), 1);

        assertThatThrownBy(() -> here.peers().open(there.id(), "feed/1"))
                .hasMessageContaining(otherTransport + ": transport ssh")
                .hasMessageContaining(nobody + ": nothing is listening");
    }

    @Test
    void theEndpointThatWorkedLastIsTriedFirst() throws IOException {
        Node.link(here, there);
        there.serve(new Echo("feed/1"));
        List<Endpoint> dialled = new ArrayList<>();
        here.peers.transports = List.of(new Listed(here.transport, dialled));
        Endpoint nobody = network.reserve();
        here.trust.replace(List.of(there.identity.trusted(nobody, there.endpoint)), 2);

        here.peers().open(there.id(), "feed/1").close();
        here.peers().open(there.id(), "feed/1").close();

        assertThat(dialled).containsExactly(nobody, there.endpoint, there.endpoint);
    }

    @Test
    void theErrorReportsAMissingTransport() {
        Node.link(here, there);
        here.peers.transports = List.of();

        assertThatThrownBy(() -> here.peers().open(there.id(), "feed/1")).hasMessageContaining("no transport");
    }

    @Test
    void aPeerThatNeverAcknowledgesTimesOut() throws IOException {
        Node.link(here, there);
        there.acceptor.removeTransport(there.transport);
        Duration limit = Duration.ofMillis(50);

        try (Closeable listening = there.transport.listen(channel -> {})) {
            assertThat(listening).isNotNull();
            assertThatThrownBy(() -> here.peers().open(there.endpoint, there.id(), "feed/1", limit))
                    .hasMessageContaining("in time");
        }
        await().until(() -> here.registry.count() == 0);
    }

    @Test
    void aPeerThatAcknowledgesTooSlowlyTimesOut() throws Exception {
        Node.link(here, there);
        here.peers.transports = List.of(new Dribbling(-1));
        long limit = Duration.ofMillis(50).toNanos();

        CompletableFuture<Void> dialling = CompletableFuture.runAsync(
                () -> assertThatThrownBy(() -> dialled(limit)).isInstanceOf(IOException.class));

        await().until(dialling::isDone);
        dialling.get();
        await().until(() -> here.registry.count() == 0);
    }

    @Test
    void aLateAcknowledgementIsRejected() {
        Node.link(here, there);
        here.peers.transports = List.of(new Dribbling(ChannelAck.ACCEPTED.ordinal()));
        long limit = Duration.ofMillis(50).toNanos();

        assertThatThrownBy(() -> dialled(limit)).hasMessageContaining("in time");
    }

    @Test
    void anAcknowledgedChannelOutlivesTheConnectTimeout() throws IOException {
        Node.link(here, there);
        there.serve(new Echo("feed/1"));
        long limit = Duration.ofMillis(200).toNanos();
        WatchedChannel channel = await().ignoreExceptions().until(() -> dialled(limit), c -> true);
        long greeted = System.nanoTime();

        await().until(() -> System.nanoTime() - greeted > limit);

        assertThat(channel.outlived()).isFalse();
        assertThat(Echo.answers(channel)).isTrue();
    }

    @Test
    void aHandlerThatThrowsLosesItsChannelAndNothingElse() throws IOException {
        Node.link(here, there);
        there.serve(new Failing());
        there.serve(new Echo("feed/1"));

        for (int i = 0; i < 2 * limits.channels; i++) {
            try (Channel channel = here.peers().open(there.id(), "content/1")) {
                assertThat(channel.input().read()).isEqualTo(-1);
            }
        }

        try (Channel channel = here.peers().open(there.id(), "feed/1")) {
            assertThat(Echo.answers(channel)).isTrue();
        }
    }

    @Test
    void removingAHandlerClosesItsChannels() throws IOException {
        Node.link(here, there);
        Echo old = new Echo("feed/1");
        there.serve(old);
        there.serve(new Echo("raft/1"));
        Channel feed = here.peers().open(there.id(), "feed/1");
        Channel raft = here.peers().open(there.id(), "raft/1");

        there.acceptor.removeHandler(old);

        feed.readTimeout(AwaitDefaults.LIMIT);
        assertThat(feed.input().read()).isEqualTo(-1);
        assertThat(Echo.answers(raft)).isTrue();
        assertThatThrownBy(() -> here.peers().open(there.id(), "feed/1")).hasMessageContaining("serving feed/1");
    }

    @Test
    void aRemovedMemberLosesEveryChannelExceptPairing() throws IOException {
        Node.link(here, there);
        there.serve(new Echo("feed/1"));
        there.serve(new Echo("pair/1"));
        here.serve(new Echo("feed/1"));
        Channel dialled = here.peers().open(there.id(), "feed/1");
        Channel pairing = here.peers().open(there.id(), "pair/1");
        Channel accepted = there.peers().open(here.id(), "feed/1");

        here.trusts(here); // revoke trust on this side only; it must also close its outbound channel

        accepted.readTimeout(AwaitDefaults.LIMIT);
        dialled.readTimeout(AwaitDefaults.LIMIT);
        assertThat(accepted.input().read()).isEqualTo(-1);
        assertThatThrownBy(() -> dialled.input().read()).isInstanceOf(IOException.class);
        assertThat(Echo.answers(pairing)).isTrue();
    }

    @Test
    void aWithdrawnHostOpensOnlyPresenceChannels() throws IOException {
        Node.link(here, there);
        there.serve(new Echo("feed/1"));
        there.serve(new Echo("presence/1"));
        Channel feed = here.peers().open(there.id(), "feed/1");

        here.registry.withdraw(true);

        await().until(() -> here.registry.count() == 0);
        assertThatThrownBy(() -> here.peers().open(there.id(), "feed/1")).hasMessageContaining("another machine");
        here.peers().open(there.id(), "presence/1").close();
        here.serve(new Echo("presence/1"));
        assertThatThrownBy(() -> there.peers().open(here.id(), "presence/1")).isInstanceOf(IOException.class);
        here.registry.withdraw(false);
        there.peers().open(here.id(), "presence/1").close();
        here.peers().open(there.id(), "feed/1").close();
        feed.close();
    }

    @Test
    void aPeerThatReadsNothingLosesItsChannel() throws Exception {
        limits.writeDeadline = 100;
        try (Node strict = new Node(network, limits)) {
            Node.link(here, strict);
            here.serve(new Deaf());
            Channel channel = strict.peers().open(here.id(), "content/1");

            CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> assertThatThrownBy(
                            () -> channel.output().write(new byte[1 << 20]))
                    .isInstanceOf(IOException.class));

            await().until(writing::isDone);
            writing.get();
            await().until(() -> strict.registry.count() == 0);
        }
    }

    private WatchedChannel dialled(long nanos) throws IOException {
        Duration timeout = Duration.ofNanos(nanos);
        return (WatchedChannel) here.peers().open(there.endpoint, there.id(), "feed/1", timeout);
    }

    /** Throws on every channel. */
    private static final class Failing implements ProtocolHandler {
        @Override
        public String protocol() {
            return "content/1";
        }

        @Override
        public void handle(Channel channel) {
            throw new IllegalStateException("simulated failure");
        }
    }

    /** Never reads from the channel. */
    private static final class Deaf implements ProtocolHandler {
        private final CompletableFuture<Void> never = new CompletableFuture<>();

        @Override
        public String protocol() {
            return "content/1";
        }

        @Override
        public void handle(Channel channel) {
            never.join();
        }
    }

    /**
     * Simulates peers that send partial records, so that a read blocks until the channel is closed.
     *
     * @param last the value that the read then returns
     */
    private record Dribbling(int last) implements Transport {
        @Override
        public String name() {
            return LoopbackNetwork.NAME;
        }

        @Override
        public int port() {
            return 1;
        }

        @Override
        public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) {
            return new OpenChannel(expected, last);
        }

        @Override
        public Closeable listen(Acceptor acceptor) {
            return () -> {};
        }
    }

    /** Records connection attempts. */
    private record Listed(Transport transport, List<Endpoint> dialled) implements Transport {
        @Override
        public String name() {
            return transport.name();
        }

        @Override
        public int port() {
            return transport.port();
        }

        @Override
        public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
            dialled.add(endpoint);
            return transport.open(endpoint, expected, protocol, timeout);
        }

        @Override
        public Closeable listen(Acceptor acceptor) throws IOException {
            return transport.listen(acceptor);
        }
    }
}
