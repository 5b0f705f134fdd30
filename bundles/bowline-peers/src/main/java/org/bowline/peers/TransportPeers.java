package org.bowline.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Trust;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.bowline.peers.KnownAddresses.DialRoute;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Opens channels over the currently available transports. It is a separate component from {@link ChannelAcceptor}, so
 * that protocol handlers can depend on it.
 */
@Component(configurationPid = PeerLimits.PID)
public final class TransportPeers implements Peers {
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Transport> transports = List.of();

    private final Trust trust;
    private final ChannelRegistry registry;
    private final KnownAddresses knownAddresses;
    private final Duration dialTimeout;
    private final Duration openTimeout;

    @Activate
    public TransportPeers(
            @Reference Trust trust,
            @Reference ChannelRegistry registry,
            @Reference KnownAddresses knownAddresses,
            PeerLimits limits) {
        this.trust = trust;
        this.registry = registry;
        this.knownAddresses = knownAddresses;
        dialTimeout = Duration.ofMillis(limits.dial_timeout_ms());
        openTimeout = Duration.ofMillis(limits.open_timeout_ms());
    }

    @Override
    public Channel open(HostId member, String protocol) throws IOException {
        TrustedHost host = trust.find(member).orElseThrow(() -> new IOException(member + " is not a member"));
        DialRoute route = knownAddresses.route(host);
        if (route.all().isEmpty()) {
            knownAddresses.missed(member);
            throw new IOException("host " + member + " has no known endpoint");
        }
        long deadline = System.nanoTime() + openTimeout.toNanos();
        List<String> causes = new ArrayList<>();
        List<IOException> failures = new ArrayList<>();
        int untried = route.others().size();
        for (Endpoint endpoint : route.all()) {
            Duration left = Duration.ofNanos(deadline - System.nanoTime());
            Duration share = route.best().contains(endpoint) ? left : share(left, untried--);
            if (left.toMillis() <= 0) {
                causes.add(endpoint + ": skipped because the " + openTimeout.toMillis() + " ms timeout had expired");
                continue;
            }
            try {
                Channel channel = dial(endpoint, member, protocol, min(share, dialTimeout));
                if (causes.isEmpty()) {
                    knownAddresses.stillWorks(member, endpoint);
                } else {
                    knownAddresses.worked(member, endpoint);
                }
                return channel;
            } catch (IOException e) {
                causes.add(endpoint + ": " + cause(e));
                failures.add(e);
            }
        }
        knownAddresses.missed(member);
        IOException failed = new IOException("cannot connect to " + member + ": " + String.join("; ", causes));
        failures.forEach(failed::addSuppressed);
        throw failed;
    }

    @Override
    public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
        Channel channel = dial(endpoint, expected, protocol, timeout);
        knownAddresses.seen(expected, endpoint.ip()); // remember the address if the host is a member
        return channel;
    }

    private Channel dial(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
        if (!trust.mayOpen(expected, protocol)) {
            throw new IOException(expected + " is not a member");
        }
        Transport transport = transport(endpoint.transport());
        WatchedChannel channel = registry.watch(transport.open(endpoint, expected, protocol, timeout), transport);
        boolean accepted = false;
        try {
            channel.restrict(timeout, timeout); // also limit the lifetime: each partial read resets the timeout
            ChannelAck.expect(channel);
            channel.restrict(Duration.ZERO, Duration.ZERO);
            if (channel.outlived(timeout)) { // the registry may already be closing it
                throw ChannelAck.timeoutException(channel, null);
            }
            channel.dialled();
            accepted = true;
            return channel;
        } finally {
            if (!accepted) {
                registry.closeSoon(channel);
            }
        }
    }

    /**
     * Returns one endpoint's share of the remaining time. A minimum applies, so that each attempt has a chance to
     * succeed.
     */
    private Duration share(Duration left, int untried) {
        Duration even = left.dividedBy(untried);
        Duration enough = dialTimeout.dividedBy(2);
        return min(left, even.compareTo(enough) < 0 ? enough : even);
    }

    private Transport transport(String name) throws IOException {
        List<Transport> present = transports;
        if (present.isEmpty()) {
            throw new IOException("no transport is available on this host");
        }
        return present.stream()
                .filter(transport -> transport.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("transport " + name + " is not available on this host"));
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static String cause(IOException e) {
        String message = e.getMessage();
        return message == null || message.isBlank() ? e.getClass().getSimpleName() : message;
    }
}
