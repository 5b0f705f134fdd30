package org.bowline.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestConfig;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.transport.TransportHost;
import org.bowline.transport.tls.TlsTransport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Verifies over real TLS that a host is disconnected once it is no longer trusted, whatever the state of its streams.
 * The write timeout is set high enough that it cannot cause the disconnection.
 */
class UnlinkedOverTlsTest {
    private final Host here = new Host();
    private final Host there = new Host();

    @BeforeEach
    void linked() {
        here.trusts(here, there);
        there.trusts(here, there);
    }

    @AfterEach
    void end() {
        here.close();
        there.close();
    }

    @Test
    void anActiveStreamIsClosedOnBothSides() throws IOException {
        here.acceptor.addHandler(new Echo("feed/1"));
        Channel stream = there.peers.open(here.id(), "feed/1");
        CompletableFuture<Void> talking = ends(() -> Echo.answers(stream));
        assertThat(here.registry.count()).isOne();

        here.trusts(here);

        await().until(() -> talking.isDone() && here.registry.count() == 0);
    }

    @Test
    void aStreamThatThePeerDoesNotReadIsClosed() throws IOException {
        Flood flood = new Flood();
        here.acceptor.addHandler(flood);
        there.peers.open(here.id(), "content/1"); // never read
        await().until(flood::isStuck);

        here.trusts(here);

        await().until(() -> flood.ended.isDone() && here.registry.count() == 0);
    }

    @Test
    void anOutboundStreamIsClosed() throws IOException {
        there.acceptor.addHandler(new Echo("feed/1"));
        Channel stream = here.peers.open(there.id(), "feed/1");
        CompletableFuture<Void> talking = ends(() -> Echo.answers(stream));

        here.trusts(here);

        await().until(talking::isDone);
    }

    @Test
    void manyStreamsAreClosedPromptly() throws IOException {
        here.acceptor.addHandler(new Flood());
        here.acceptor.addHandler(new Echo("feed/1"));
        List<CompletableFuture<Void>> talking = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            if (i % 2 == 0) {
                Channel stream = there.peers.open(here.id(), "feed/1");
                talking.add(ends(() -> Echo.answers(stream)));
            } else {
                there.peers.open(here.id(), "content/1");
            }
        }
        assertThat(here.registry.count()).isEqualTo(30);

        here.trusts(here);

        await().until(() -> here.registry.count() == 0);
        await().until(() -> talking.stream().allMatch(CompletableFuture::isDone));
    }

    @Test
    void newConnectionsAreRefusedImmediatelyExceptForPairing() throws IOException {
        here.acceptor.addHandler(new Echo("feed/1"));
        here.acceptor.addHandler(new Echo("pair/1"));
        there.peers.open(here.id(), "feed/1").close();

        here.trusts(here);

        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> there.peers.open(here.id(), "feed/1"))
                    .hasMessageContaining("does not allow this host to open feed/1");
        }
        try (Channel pairing = there.peers.open(here.endpoint(), here.id(), "pair/1", AwaitDefaults.LIMIT)) {
            assertThat(Echo.answers(pairing)).isTrue();
        }
    }

    private interface Exchange {
        boolean succeeds() throws IOException;
    }

    /** Repeats the exchange on a new thread. The future completes when the channel fails or closes. */
    private static CompletableFuture<Void> ends(Exchange exchange) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        while (exchange.succeeds()) {
                            Thread.onSpinWait();
                        }
                    } catch (IOException e) {
                        ended.complete(null);
                    }
                    ended.complete(null);
                },
                "test-talk");
        thread.setDaemon(true);
        thread.start();
        return ended;
    }

    /** Writes until the channel fails. */
    private static final class Flood implements ProtocolHandler {
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private volatile long sent;
        private long seen = -1; // test thread only

        @Override
        public String protocol() {
            return "content/1";
        }

        /** Whether nothing has been sent since the previous call. */
        boolean isStuck() {
            long before = seen;
            seen = sent;
            return seen > 0 && seen == before;
        }

        @Override
        public void handle(Channel channel) throws IOException {
            byte[] block = new byte[16 << 10];
            try {
                while (true) {
                    channel.output().write(block);
                    sent = sent + 1;
                }
            } finally {
                ended.complete(null);
            }
        }
    }

    /** The peers and TLS transport modules of one host, on the loopback interface. */
    private static final class Host {
        private final TestIdentity identity = new TestIdentity();
        private final MemoryTrust trust = new MemoryTrust();
        private final TestLimits limits = new TestLimits();
        private final TlsTransport transport =
                new TlsTransport(identity, trust, TestConfig.of(TlsTransport.Config.class, TransportHost.CONFIG));
        private final ChannelRegistry registry;
        private final ChannelAcceptor acceptor;
        private final TransportPeers peers;

        Host() {
            limits.channels = 64;
            limits.channelsPerHost = 64;
            limits.writeDeadline = Duration.ofHours(1).toMillis();
            trusts(this);
            registry = new ChannelRegistry(trust, limits);
            KnownAddresses knownAddresses = new KnownAddresses(trust, TestHost.linkable("node", Path.of("unused")));
            peers = new TransportPeers(trust, registry, knownAddresses, limits);
            acceptor = new ChannelAcceptor(trust, registry, knownAddresses, limits);
            peers.transports = List.of(transport);
            acceptor.addTransport(transport);
            registry.start();
            acceptor.start();
        }

        HostId id() {
            return identity.id();
        }

        Endpoint endpoint() {
            return new Endpoint("tls", "127.0.0.1", transport.port());
        }

        void trusts(Host... hosts) {
            trust.replace(
                    List.of(hosts).stream()
                            .map(host -> host.identity.trusted(host.endpoints()))
                            .toList(),
                    trust.revision() + 1);
        }

        private Endpoint[] endpoints() {
            return transport.port() == 0 ? new Endpoint[0] : new Endpoint[] {endpoint()};
        }

        void close() {
            acceptor.stop();
            registry.stop();
        }
    }
}
