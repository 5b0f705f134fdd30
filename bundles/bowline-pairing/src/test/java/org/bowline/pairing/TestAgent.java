package org.bowline.pairing;

import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.bowline.api.Actor;
import org.bowline.api.group.GroupReport;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LinkView.Operation;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.state.PairingSliceValue;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;

/** A host on a {@link Lan}, with the pairing module and fakes for its dependencies. */
final class TestAgent implements Closeable {
    static final Actor OPERATOR = new Actor("operator", "rest");

    final String name;
    final TestIdentity identity = new TestIdentity();
    final Lan.Time time = new Lan.Time();
    final TestHost host;
    final MemoryGroup group;
    final MemoryPresence presence;
    final MemoryAudit audit;
    final AtomicInteger dialled = new AtomicInteger();
    final Map<Endpoint, Duration> limits = new ConcurrentHashMap<>(); // the latest connect timeouts

    /** Runs before each connection attempt. */
    volatile Pause beforeDialling = () -> {};

    /** Whether the machine has a non-loopback address. */
    volatile boolean online;

    volatile UnaryOperator<Channel> channelWrapper = UnaryOperator.identity();
    private final LoopbackPeers peers;
    private final PairingServices services;
    private TokenPairing pairing;

    TestAgent(Lan lan, String name, Path data, Endpoint at, List<Endpoint> advertised) throws IOException {
        this.name = name;
        MemoryTrust trust = new MemoryTrust();
        host = TestHost.linkable(name, data, advertised.toArray(Endpoint[]::new));
        group = new MemoryGroup(
                lan.world, new Member(identity.id(), identity.key(), host.facts(), 0), trust, identity::sign);
        audit = new MemoryAudit(identity.id());
        presence = new MemoryPresence(lan.board, identity.id(), host.bootId());
        presence.publish(
                GroupReport.KEY, new byte[] {'{', '}'}); // marks the group as loaded; tests set an id if needed
        peers = new LoopbackPeers(lan.network.join(at, identity, trust), trust);
        services = new PairingServices(
                identity, host, group, new CountingPeers(), presence, audit, time, time::nanos, () -> online);
        pairing = started();
    }

    private TokenPairing started() {
        TokenPairing next = new TokenPairing(services);
        peers.host(next);
        next.start();
        return next;
    }

    /** Restarts the pairing module, discarding its in-memory state. */
    void restart() {
        pairing.stop();
        pairing = started();
    }

    /** Replaces the host's protocol handler. */
    void host(ProtocolHandler handler) {
        peers.host(handler);
    }

    TokenPairing pairing() {
        return pairing;
    }

    HostId id() {
        return identity.id();
    }

    PairingServices services() {
        return services;
    }

    /** Makes this host a leader and returns its token. */
    String lead() throws IOException {
        return pairing.startLeading(OPERATOR).token().orElseThrow().text();
    }

    String token() {
        return pairing.leader().token().orElseThrow().text();
    }

    /** Links this host and waits for the result. */
    Operation link(String token) throws IOException {
        pairing.link(token, OPERATOR);
        return ended();
    }

    /** Waits for the most recent link operation to finish. */
    Operation ended() {
        await().pollInterval(Duration.ofMillis(10))
                .until(() -> ended(pairing.link().last().orElseThrow()));
        return pairing.link().last().orElseThrow();
    }

    private static boolean ended(Operation operation) {
        return operation.status() == Status.COMPLETED || operation.status() == Status.FAILED;
    }

    /** Returns the audit events, each formatted as {@code action outcome cause}. */
    List<String> recorded() {
        return audit.events().stream()
                .map(act -> (act.action() + " " + act.outcome() + " " + act.cause())
                        .toLowerCase(Locale.ROOT)
                        .strip())
                .toList();
    }

    /** Changes the host's facts. On a leader, they are committed before this method returns. */
    void describe(HostFacts facts) {
        host.describe(facts);
        pairing.leaderRound();
    }

    /** Returns this host's view of the group, so that tests can assert that a refusal changed nothing. */
    String state() {
        return group.view()
                + " "
                + group.slice(PairingSliceValue.SLICE, PairingSliceValue.class).all()
                + " "
                + pairing.leader().leading();
    }

    @Override
    public void close() throws IOException {
        pairing.stop();
        peers.close();
    }

    /** A hook that may block. */
    interface Pause {
        void run() throws InterruptedException, IOException;
    }

    private final class CountingPeers implements Peers {
        @Override
        public Channel open(HostId member, String protocol) throws IOException {
            count();
            return channelWrapper.apply(peers.open(member, protocol));
        }

        @Override
        public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
            limits.put(endpoint, timeout);
            count();
            return channelWrapper.apply(peers.open(endpoint, expected, protocol, timeout));
        }

        private void count() throws IOException {
            dialled.incrementAndGet();
            try {
                beforeDialling.run();
            } catch (InterruptedException e) {
                throw new IOException("interrupted", e);
            }
        }
    }
}
