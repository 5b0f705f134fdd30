package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.WrongKeyException;
import org.bowline.pairing.membership.GroupLeave;
import org.bowline.pairing.membership.LeaveNotice;
import org.bowline.pairing.membership.PendingLeaveNotices;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.wire.EndpointDialler;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndpointDiallerTest {
    private static final List<Endpoint> THREE = List.of(
            new Endpoint("tls", "192.0.2.1", 5082),
            new Endpoint("tls", "192.0.2.2", 5082),
            new Endpoint("tls", "192.0.2.3", 5082));

    @TempDir
    Path data;

    private final Lan.Time time = new Lan.Time();
    private final List<Duration> shares = new ArrayList<>();
    private final List<HostId> dialled = new ArrayList<>();

    @Test
    void unresponsiveAddressesShareTheTimeoutAndAreListedInTheError() throws IOException {
        long before = time.nanos();
        EndpointDialler dialler = new EndpointDialler(services(new UnresponsivePeers()), new TestIdentity().id());

        assertThat(dialler.open(THREE, Duration.ofSeconds(3))).isEmpty();

        assertThat(Duration.ofNanos(time.nanos() - before)).isEqualTo(Duration.ofSeconds(3));
        assertThat(shares).containsOnly(Duration.ofSeconds(1));
        assertThat(dialler.errors())
                .isEqualTo("tls://192.0.2.1:5082: no answer; tls://192.0.2.2:5082: no answer;"
                        + " tls://192.0.2.3:5082: no answer");
        assertThat(dialler.sawWrongKey()).isFalse();
    }

    @Test
    void aHostThatConnectsToItselfDoesNotReportAWrongKey() {
        HostId self = new TestIdentity().id();
        HostId expected = new TestIdentity().id();
        HostId stranger = new TestIdentity().id();

        assertThat(EndpointDialler.explain(new WrongKeyException(expected, self), self)
                        .refusal())
                .isEqualTo(Refusal.PEER_UNREACHABLE);
        assertThat(EndpointDialler.explain(new WrongKeyException(expected, stranger), self)
                        .refusal())
                .isEqualTo(Refusal.WRONG_KEY);
        assertThat(EndpointDialler.explain(new WrongKeyException(expected), self)
                        .refusal())
                .isEqualTo(Refusal.WRONG_KEY);
    }

    @Test
    void anEmptyAddressListIsReportedAsAnError() throws IOException {
        EndpointDialler dialler = new EndpointDialler(services(new UnresponsivePeers()), new TestIdentity().id());

        assertThat(dialler.open(List.of(), Duration.ofSeconds(3))).isEmpty();
        assertThat(dialler.errors()).isEqualTo("no address is known");
    }

    @Test
    void leaveNoticeRetriesAlternateBetweenTheFirstTargetsAndTheRest() throws IOException {
        List<HostId> leaders =
                Stream.generate(() -> new TestIdentity().id()).limit(5).toList();
        PendingLeaveNotices notices = new PendingLeaveNotices(data.resolve("left"));
        notices.add(new LeaveNotice(
                "left",
                1,
                leaders.stream()
                        .map(id -> new LeaveNotice.Target(id, THREE.subList(0, 1)))
                        .toList()));
        GroupLeave leaving = new GroupLeave(services(new UnresponsivePeers()), notices, List::of);

        for (int i = 0; i < 4; i++) {
            leaving.round();
            time.pass(31);
        }

        assertThat(dialled).extracting(leaders::indexOf).containsExactly(0, 1, 2, 3, 0, 1, 4, 0);
        assertThat(shares).containsOnly(Duration.ofSeconds(3));
    }

    private PairingServices services(Peers peers) throws IOException {
        try (Lan lan = new Lan(data)) {
            TestAgent agent = lan.host("a");
            return new PairingServices(
                    new TestIdentity(),
                    TestHost.linkable("a", data),
                    agent.group,
                    peers,
                    agent.presence,
                    agent.audit,
                    time,
                    time::nanos,
                    () -> true);
        }
    }

    /** Peers whose connection attempts always time out. */
    private final class UnresponsivePeers implements Peers {
        @Override
        public Channel open(HostId member, String protocol) throws IOException {
            throw new IOException("unexpected call");
        }

        @Override
        public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
            dialled.add(expected);
            shares.add(timeout);
            time.passNanos(timeout.toNanos());
            throw new SocketTimeoutException("no answer");
        }
    }
}
