package org.bowline.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Predicate;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Trust;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Transports;
import org.bowline.base.thread.ThreadPools;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves connections to the preferred transport. Hosts that are connected over another transport are probed when the
 * preference changes, and then once a minute. If the probe fails, the host's channels stay open. If it succeeds, the
 * old channels are closed after two seconds, which is long enough for most requests to finish. Their owners then
 * reconnect as usual.
 *
 * <p>Owns one {@code bowline-peers-move} thread per host that is being probed.
 */
@Component(immediate = true, configurationPid = PeerLimits.PID)
public final class TransportSelection implements Transports {
    static final Duration GRACE = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(TransportSelection.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_CONCURRENT_PROBES = 16;
    static final String PROBE_PROTOCOL = "pair/1"; // served by every host; waits for the first message

    private final Host host;
    private final Trust trust;
    private final ChannelRegistry registry;
    private final KnownAddresses knownAddresses;
    private final Peers peers;
    private final Duration dialTimeout;
    final ThreadPoolExecutor threads = ThreadPools.queued("bowline-peers-move", MAX_CONCURRENT_PROBES);

    @Activate // wiring only
    public TransportSelection(
            @Reference Host host,
            @Reference Trust trust,
            @Reference ChannelRegistry registry,
            @Reference KnownAddresses knownAddresses,
            @Reference Peers peers,
            PeerLimits limits) {
        this.host = host;
        this.trust = trust;
        this.registry = registry;
        this.knownAddresses = knownAddresses;
        this.peers = peers;
        dialTimeout = Duration.ofMillis(limits.dial_timeout_ms());
    }

    @Activate
    void start() {
        registry.later(this::round, INTERVAL);
    }

    @Deactivate
    void stop() {
        threads.shutdownNow();
    }

    @Override
    public List<String> offered() {
        return host.transports();
    }

    @Override
    public Map<HostId, Set<String>> inUse() {
        return registry.transports();
    }

    @Override
    public void prefer(String transport) throws IOException {
        if (!offered().contains(transport)) {
            throw new RefusedException(
                    Refusal.SETTING_IN_FILE,
                    "This host offers only "
                            + String.join(" and ", offered())
                            + ". To offer both transports, set transports: [tls, ssh]");
        }
        host.prefer(transport);
        moveAll();
    }

    private void round() {
        if (threads.isShutdown()) {
            return;
        }
        registry.later(this::round, INTERVAL);
        if (threads.getQueue().isEmpty()) { // otherwise the previous round is still running
            moveAll();
        }
    }

    /** Probes every host that is not using the preferred transport. Does not block. */
    void moveAll() {
        String preferred = offered().get(0);
        for (TrustedHost peer : trust.all()) {
            if (usesOtherTransport(peer, preferred)) {
                try {
                    threads.execute(() -> move(peer, preferred));
                } catch (OutOfMemoryError e) { // no thread can be created
                    LOG.debug("Cannot create a thread to probe {} over {}", peer.id(), preferred, e);
                }
            }
        }
    }

    private boolean usesOtherTransport(TrustedHost peer, String preferred) {
        List<Endpoint> known = knownAddresses.of(peer);
        return known.stream().anyMatch(at -> at.transport().equals(preferred))
                && (!known.get(0).transport().equals(preferred)
                        || registry.any(onOtherTransport(peer.id(), preferred)));
    }

    private void move(TrustedHost peer, String preferred) {
        for (Endpoint endpoint : knownAddresses.of(peer)) {
            if (endpoint.transport().equals(preferred) && responds(endpoint, peer.id())) {
                if (!offered().get(0).equals(preferred)) { // the preference changed during the probe
                    return;
                }
                knownAddresses.worked(peer.id(), endpoint);
                registry.later(() -> registry.closeAll(onOtherTransport(peer.id(), preferred)), GRACE);
                return;
            }
        }
    }

    private boolean responds(Endpoint endpoint, HostId peer) {
        try {
            peers.open(endpoint, peer, PROBE_PROTOCOL, dialTimeout).close();
            return true;
        } catch (IOException e) {
            LOG.debug("Host {} is not responding at {}; keeping the current transport", peer, endpoint, e);
            return false;
        }
    }

    /** Matches outbound channels to the peer over other transports, as long as the preference is unchanged. */
    private Predicate<WatchedChannel> onOtherTransport(HostId peer, String preferred) {
        return channel -> channel.peer().equals(peer)
                && channel.movesTo(preferred)
                && offered().get(0).equals(preferred);
    }
}
