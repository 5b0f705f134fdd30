package org.bowline.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.IpLiteral;
import org.bowline.testkit.LoopbackNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Both hosts have moved to another subnet and know only each other's old addresses. */
class LanDiscoveryTest {
    private static final String OLD_IP = KnownAddressesTest.OLD_IP;
    private static final String NEW_IP = "198.51.100.2";

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final Node here = new Node(network);
    private final Endpoint newEndpoint = at(NEW_IP, network.reserve().port());
    private final Node moved = new Node(network, new TestLimits(), newEndpoint);
    private final List<Endpoint> dialled = new CopyOnWriteArrayList<>();
    private final LanDiscovery discovery =
            new LanDiscovery(here.identity, here.host, here.trust, here.registry, here.knownAddresses, here.peers());

    @BeforeEach
    void onlyTheOldAddressIsListed() {
        Node.link(moved, here);
        here.peers.transports =
                List.of(new KnownAddressesTest.WithoutOldIp(here.transport, dialled, new ArrayList<>()));
        here.trust.replace(
                List.of(here.identity.trusted(), moved.identity.trusted(at(OLD_IP, newEndpoint.port()))),
                here.trust.revision() + 1);
        moved.serve(new Echo("feed/1"));
        moved.serve(new Echo(TransportSelection.PROBE_PROTOCOL));
    }

    @AfterEach
    void end() {
        discovery.stop();
        here.close();
        moved.close();
    }

    @Test
    void aMissingMemberIsFoundAtItsAnnouncedAddress() throws IOException {
        assertThatThrownBy(() -> here.peers().open(moved.id(), "feed/1")).isInstanceOf(IOException.class);
        assertThat(here.knownAddresses.missed()).containsExactly(moved.id());

        discovery.onAnnouncement(announcement(OLD_IP, NEW_IP));

        await().until(() -> here.knownAddresses.missed().isEmpty());
        dialled.clear();
        here.peers().open(moved.id(), "feed/1").close();
        assertThat(dialled).endsWith(newEndpoint);
    }

    @Test
    void roundsRunOnlyWhileAMemberIsMissing() {
        discovery.start(new LanDiscovery.Config() {
            @Override
            public boolean enabled() {
                return true;
            }

            @Override
            public Class<LanDiscovery.Config> annotationType() {
                return LanDiscovery.Config.class;
            }
        });
        await().untilTrue(discovery.idle);

        assertThatThrownBy(() -> here.peers().open(moved.id(), "feed/1")).isInstanceOf(IOException.class);
        assertThat(discovery.idle).isFalse();

        discovery.onAnnouncement(announcement(NEW_IP));
        await().untilTrue(discovery.idle);
    }

    @Test
    void aReplayedAnnouncementCausesOnlyOneFailedAttempt() {
        discovery.onAnnouncement(announcement(OLD_IP));
        await().until(() -> discovery.threads.getCompletedTaskCount() == 1);
        discovery.onAnnouncement(announcement(OLD_IP));
        assertThat(here.knownAddresses.count()).isZero();

        discovery.onAnnouncement(announcement(NEW_IP));

        await().until(() -> here.knownAddresses.count() == 1);
        assertThat(dialled).containsExactly(at(OLD_IP, newEndpoint.port()), newEndpoint);
    }

    private static Endpoint at(String ip, int port) {
        return new Endpoint(LoopbackNetwork.NAME, ip, port);
    }

    private LanAnnouncement announcement(String... ips) {
        return new LanAnnouncement(
                moved.id(),
                List.of(ips).stream()
                        .map(ip -> IpLiteral.parse(ip).orElseThrow())
                        .toList());
    }
}
