package org.bowline.testkit.transport;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestIdentity;

/** A host under test: a key, a member list, and a transport that listens on loopback. */
public final class TransportHost implements AutoCloseable {
    public static final Duration LIMIT = AwaitDefaults.LIMIT;

    /**
     * The default configuration, with an ephemeral loopback port and a handshake timeout that is long enough for a busy
     * machine.
     */
    public static final Map<String, Object> CONFIG =
            Map.of("port", 0, "bind", "127.0.0.1", "handshake_timeout_ms", 600_000);

    public final TestIdentity identity = new TestIdentity();
    public final MemoryTrust trust = new MemoryTrust();
    public final Transport transport;
    public final Closeable listener;
    private final TransportFactory factory;
    private final String ip;
    private final BlockingQueue<Channel> accepted = new LinkedBlockingQueue<>();

    public TransportHost(TransportFactory factory) throws IOException {
        this(factory, Map.of());
    }

    /** @param changed the values that override {@link #CONFIG} */
    public TransportHost(TransportFactory factory, Map<String, Object> changed) throws IOException {
        this.factory = factory;
        Map<String, Object> config = with(changed);
        ip = (String) Objects.requireNonNull(config.get("bind"));
        transport = factory.create(identity, trust, config);
        listener = transport.listen(accepted::add);
    }

    /** Returns {@link #CONFIG} with the given overrides. */
    public static Map<String, Object> with(Map<String, Object> changed) {
        Map<String, Object> config = new HashMap<>(CONFIG);
        config.putAll(changed);
        return config;
    }

    /** Makes the given hosts members of the same group. */
    public static void link(TransportHost... hosts) {
        List<TrustedHost> members =
                Stream.of(hosts).map(host -> host.identity.trusted()).toList();
        Stream.of(hosts).forEach(host -> host.trust.replace(members, members.size()));
    }

    public HostId id() {
        return identity.id();
    }

    public Endpoint endpoint() {
        return at(ip);
    }

    /** Returns this host's endpoint at the given address. */
    public Endpoint at(String address) {
        return new Endpoint(transport.name(), address, transport.port());
    }

    public Channel dial(TransportHost other, String protocol) throws IOException {
        return dial(other.endpoint(), other.id(), protocol);
    }

    public Channel dial(Endpoint endpoint, HostId expected, String protocol) throws IOException {
        return transport.open(endpoint, expected, protocol, LIMIT);
    }

    /** Waits for the next accepted channel and returns it. */
    public Channel accepted() throws InterruptedException {
        Channel channel = accepted.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (channel == null) {
            throw new AssertionError("no channel was accepted");
        }
        return channel;
    }

    /** Returns whether the test has consumed all accepted channels. */
    public boolean hasNoPendingChannels() {
        return accepted.isEmpty();
    }

    /** Stops only the transport. */
    public void stop() throws IOException {
        factory.stop(transport);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        stop();
    }
}
