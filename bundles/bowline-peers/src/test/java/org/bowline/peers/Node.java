package org.bowline.peers;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Transport;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;

/** The peers module of one host, on an in-memory network. */
public final class Node implements AutoCloseable {
    public final TestIdentity identity = new TestIdentity();
    public final MemoryTrust trust = new MemoryTrust();
    final Endpoint endpoint;
    final TestHost host;
    final Transport transport;
    public final ChannelRegistry registry;
    final KnownAddresses knownAddresses;
    final TransportPeers peers;
    final ChannelAcceptor acceptor;

    public Node(LoopbackNetwork network) {
        this(network, new TestLimits());
    }

    Node(LoopbackNetwork network, TestLimits limits) {
        this(network, limits, network.reserve());
    }

    Node(LoopbackNetwork network, TestLimits limits, Endpoint at) {
        endpoint = at;
        transport = network.join(endpoint, identity, trust);
        trusts(this);
        registry = new ChannelRegistry(trust, limits);
        host = TestHost.linkable("node", Path.of("unused"), endpoint);
        knownAddresses = new KnownAddresses(trust, host);
        peers = new TransportPeers(trust, registry, knownAddresses, limits);
        acceptor = new ChannelAcceptor(trust, registry, knownAddresses, limits);
        peers.transports = List.of(transport);
        acceptor.addTransport(transport);
        registry.start();
        knownAddresses.start();
        acceptor.start();
    }

    public HostId id() {
        return identity.id();
    }

    public Peers peers() {
        return peers;
    }

    /** Replaces the trust list with the given nodes. */
    public void trusts(Node... nodes) {
        trust.replace(Stream.of(nodes).map(Node::trusted).toList(), trust.revision() + 1);
    }

    /** Makes the nodes members of one group. */
    public static void link(Node... nodes) {
        for (Node node : nodes) {
            node.trusts(nodes);
        }
    }

    public void serve(ProtocolHandler handler) {
        acceptor.addHandler(handler);
    }

    public void unserve(ProtocolHandler handler) {
        acceptor.removeHandler(handler);
    }

    /** Returns the number of open inbound and outbound channels. */
    public int channels() {
        return registry.count();
    }

    private TrustedHost trusted() {
        return identity.trusted(endpoint);
    }

    @Override
    public void close() {
        acceptor.stop();
        knownAddresses.stop();
        registry.stop();
    }
}
