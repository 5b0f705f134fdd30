package org.bowline.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.bowline.testkit.LoopbackNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TransportSelectionTest {
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final Node here = new Node(network);
    private final Node there = new Node(network);
    private final Endpoint other = new Endpoint("other", there.endpoint.ip(), there.endpoint.port());
    private final TransportSelection transports = new TransportSelection(
            here.host, here.trust, here.registry, here.knownAddresses, here.peers, new TestLimits());

    @AfterEach
    void end() {
        transports.stop();
        here.close();
        there.close();
    }

    @Test
    void reportsTheTransportsOfEachHost() throws Exception {
        Node.link(here, there);
        there.serve(new Echo("feed/1"));

        try (Channel channel = here.peers().open(there.id(), "feed/1")) {
            assertThat(transports.inUse()).isEqualTo(Map.of(there.id(), Set.of(LoopbackNetwork.NAME)));
        }
        await().until(() -> transports.inUse().isEmpty());
    }

    @Test
    void channelsOverAnotherTransportAreClosedAfterAGracePeriod() throws Exception {
        bothOfferBoth();
        here.peers.transports = List.of(here.transport, new Named("other"));
        Channel feed = here.peers().open(there.id(), "feed/1");
        Channel pairing = here.peers().open(there.id(), "pair/1");

        long preferred = System.nanoTime();
        transports.prefer("other");

        assertThat(transports.offered()).containsExactly("other", LoopbackNetwork.NAME);
        await().until(() -> here.registry.count() == 1);
        assertThat(Duration.ofNanos(System.nanoTime() - preferred)).isGreaterThanOrEqualTo(TransportSelection.GRACE);
        assertThat(Echo.answers(pairing)).isTrue();
        assertThatThrownBy(() -> Echo.answers(feed)).isInstanceOf(IOException.class);
        here.peers().open(there.id(), "feed/1");
        assertThat(transports.inUse().get(there.id())).contains("other");
    }

    @Test
    void aPeerThatIsUnreachableOverThePreferredTransportKeepsItsChannels() throws Exception {
        bothOfferBoth();
        Channel feed = here.peers().open(there.id(), "feed/1");

        transports.prefer("other");

        await().until(() -> transports.threads.getCompletedTaskCount() == 1);
        await().during(TransportSelection.GRACE.plusMillis(500)).until(() -> here.registry.count() == 1);
        assertThat(Echo.answers(feed)).isTrue();
        assertThat(here.knownAddresses.of(here.trust.find(there.id()).orElseThrow()))
                .containsExactly(there.endpoint, other);
    }

    @Test
    void aProbeIsIgnoredIfThePreferenceChangedAgain() throws Exception {
        bothOfferBoth();
        Named slow = new Named("other") {
            @Override
            public Channel open(Endpoint to, HostId id, String protocol, Duration timeout) throws IOException {
                here.host.prefer(LoopbackNetwork.NAME);
                return super.open(to, id, protocol, timeout);
            }
        };
        here.peers.transports = List.of(here.transport, slow);
        here.peers().open(there.id(), "feed/1");

        transports.prefer("other");

        await().until(() -> transports.threads.getCompletedTaskCount() == 1);
        assertThat(transports.offered()).first().isEqualTo(LoopbackNetwork.NAME);
        assertThat(here.knownAddresses.of(here.trust.find(there.id()).orElseThrow()))
                .containsExactly(there.endpoint, other);
    }

    @Test
    void aPeerThatOffersNothingElseKeepsItsChannels() throws Exception {
        offersBoth();
        Node.link(here, there);
        there.serve(new Echo("feed/1"));
        Channel feed = here.peers().open(there.id(), "feed/1");

        transports.prefer("other");

        await().during(TransportSelection.GRACE.plusMillis(500)).until(() -> here.registry.count() == 1);
        assertThat(Echo.answers(feed)).isTrue();
    }

    @Test
    void channelsMoveAutomaticallyOnceThePreferredTransportWorks() throws Exception {
        bothOfferBoth();
        here.host.prefer("other");
        here.peers().open(there.id(), "feed/1");
        assertThat(transports.inUse().get(there.id())).containsExactly(LoopbackNetwork.NAME);

        here.peers.transports = List.of(here.transport, new Named("other"));
        transports.moveAll();

        await().until(() -> here.registry.count() == 0);
        here.peers().open(there.id(), "feed/1");
        assertThat(transports.inUse().get(there.id())).containsExactly("other");
    }

    /** The loopback transport under a different name. */
    private class Named implements Transport {
        private final String name;

        Named(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public int port() {
            return here.transport.port();
        }

        @Override
        public Channel open(Endpoint to, HostId expected, String protocol, Duration timeout) throws IOException {
            Endpoint same = new Endpoint(LoopbackNetwork.NAME, to.ip(), to.port());
            return here.transport.open(same, expected, protocol, timeout);
        }

        @Override
        public Closeable listen(Acceptor acceptor) {
            throw new IllegalStateException("this transport cannot listen");
        }
    }

    @Test
    void aTransportThatIsNotOfferedCannotBePreferred() {
        assertThatThrownBy(() -> transports.prefer("ssh"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("only " + LoopbackNetwork.NAME);
        assertThat(transports.offered()).containsExactly(LoopbackNetwork.NAME);
    }

    private void bothOfferBoth() {
        offersBoth();
        here.trust.replace(List.of(here.identity.trusted(), there.identity.trusted(there.endpoint, other)), 7);
        there.trusts(here, there);
        there.serve(new Echo("feed/1"));
        there.serve(new Echo("pair/1"));
    }

    private void offersBoth() {
        here.host.describe(here.host.facts().withEndpoints(List.of(here.endpoint, other)));
    }
}
