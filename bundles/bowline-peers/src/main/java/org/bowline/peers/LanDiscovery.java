package org.bowline.peers;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.identity.Trust;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.Peers;
import org.bowline.base.thread.ThreadPools;
import org.bowline.peers.LanSocket.Card;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds members that are unreachable at all known addresses, for example after the group has moved to another subnet.
 * While a member is missing, this host announces its own addresses at increasing intervals and listens for
 * announcements. When a missing member announces an address, this host connects to it and the member must authenticate.
 * If no member is missing, nothing runs and no port is open.
 *
 * <p>Owns one {@code bowline-discovery} thread per connection attempt.
 */
@Component(
        service = {},
        configurationPid = LanDiscovery.PID)
@Designate(ocd = LanDiscovery.Config.class)
public final class LanDiscovery {
    static final String PID = "bowline.discovery";

    /** Set by {@code discovery} in {@code bowline.yaml}. */
    @ObjectClassDefinition(name = "Bowline discovery")
    public @interface Config {
        @AttributeDefinition(name = "Search the LAN for members whose address has changed")
        boolean enabled() default true;
    }

    private static final Logger LOG = LoggerFactory.getLogger(LanDiscovery.class);
    private static final Duration ROUND = Duration.ofSeconds(1);

    /** The maximum initial delay. A host that is only restarting is usually back before anything is sent. */
    private static final Duration MAX_INITIAL_DELAY = Duration.ofSeconds(5);

    /**
     * The maximum backoff. Even with jitter, an announcement is sent at least once a minute, so a returning host soon
     * receives one.
     */
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(40);

    /** How long to ignore an announcement after a failed attempt to connect to its addresses. */
    private static final Duration IGNORED_FOR = Duration.ofSeconds(10);

    private static final int MAX_CONCURRENT_DIALS = 8;
    private static final int MAX_TRANSPORTS = 4;

    // Limits on the input that is processed in one round.
    private static final int MAX_DATAGRAMS = 1024;
    private static final int MAX_PER_SENDER = 4;
    private static final int MAX_SIGNATURES = 32;

    private final Identity identity;
    private final Host self;
    private final Trust trust;
    private final ChannelRegistry registry;
    private final KnownAddresses knownAddresses;
    private final Peers peers;
    private final Duration dialTimeout = Duration.ofSeconds(3);
    private final ByteBuffer buffer = ByteBuffer.allocate(LanAnnouncement.MAX_BYTES + 1);
    private final Set<HostId> dialling = ConcurrentHashMap.newKeySet();
    private final Map<LanAnnouncement, Long> failed = new ConcurrentHashMap<>(); // nanoTime of the failure
    final ThreadPoolExecutor threads = ThreadPools.queued("bowline-discovery", MAX_CONCURRENT_DIALS);

    final AtomicBoolean idle = new AtomicBoolean(true); // no round is scheduled

    // Accessed only by round().
    private Set<HostId> missed = Set.of();
    private List<Card> cards = List.of();
    private List<LanSocket> sockets = List.of();
    private Duration pause = ROUND;
    private long due; // nanoTime

    @Activate // wiring only
    public LanDiscovery(
            @Reference Identity identity,
            @Reference Host self,
            @Reference Trust trust,
            @Reference ChannelRegistry registry,
            @Reference KnownAddresses knownAddresses,
            @Reference Peers peers) {
        this.identity = identity;
        this.self = self;
        this.trust = trust;
        this.registry = registry;
        this.knownAddresses = knownAddresses;
        this.peers = peers;
    }

    @Activate
    void start(Config config) {
        if (config.enabled()) {
            knownAddresses.onMissed(this::wake);
            wake();
        }
    }

    private void wake() {
        if (idle.compareAndSet(true, false)) {
            registry.later(this::round, ROUND);
        }
    }

    @Deactivate
    synchronized void stop() {
        threads.shutdownNow();
        update(Set.of(), List.of());
    }

    private synchronized void round() {
        if (threads.isShutdown()) {
            return;
        }
        try {
            Set<HostId> now = knownAddresses.missed().stream()
                    .filter(host -> !registry.any(channel -> channel.peer().equals(host)))
                    .collect(Collectors.toUnmodifiableSet());
            update(now, now.isEmpty() ? List.of() : Card.all());
            sockets.forEach(this::receive);
            if (!sockets.isEmpty() && System.nanoTime() - due >= 0) {
                announce();
            }
        } catch (RuntimeException e) {
            LOG.warn("LAN discovery failed; retrying", e);
        } finally {
            idle.set(true); // set this before checking, so that a member that has just gone missing is not overlooked
            if (!missed.isEmpty() || !knownAddresses.missed().isEmpty()) {
                wake();
            }
        }
    }

    /** Schedules an early announcement if another member goes missing or this host's addresses change. */
    private void update(Set<HostId> nowMissed, List<Card> nowCards) {
        if (!missed.containsAll(nowMissed) || !cards.equals(nowCards)) {
            long soon = System.nanoTime() + random(MAX_INITIAL_DELAY.toNanos());
            due = missed.isEmpty() || soon - due < 0 ? soon : due;
            pause = ROUND;
        }
        missed = nowMissed;
        if (!cards.equals(nowCards)) {
            sockets.forEach(LanSocket::close);
            sockets = nowCards.isEmpty() ? List.of() : LanSocket.open(nowCards);
            cards = nowCards;
        }
    }

    private void announce() {
        due = System.nanoTime() + pause.toNanos() / 2 + random(pause.toNanos());
        pause = pause.multipliedBy(2);
        pause = pause.compareTo(MAX_BACKOFF) < 0 ? pause : MAX_BACKOFF;
        if (self.facts().endpoints().stream().allMatch(LanDiscovery::isOnLoopback)) {
            return; // other hosts cannot reach this host anyway
        }
        for (Card card : cards) {
            byte[] datagram = LanAnnouncement.signed(identity, card.addresses());
            sockets.stream().filter(socket -> socket.reaches(card)).forEach(socket -> socket.send(card, datagram));
        }
    }

    /** Adds jitter, so that hosts that boot together do not all send at the same moment. */
    private static long random(long nanos) {
        return ThreadLocalRandom.current().nextLong(nanos);
    }

    private static boolean isOnLoopback(Endpoint endpoint) {
        return IpLiteral.parse(endpoint.ip())
                .filter(InetAddress::isLoopbackAddress)
                .isPresent();
    }

    private void receive(LanSocket socket) {
        Map<InetAddress, Integer> bySender = new HashMap<>();
        int[] signatures = new int[1];
        for (int i = 0; i < MAX_DATAGRAMS; i++) {
            Optional<InetAddress> sender = socket.receive(buffer);
            if (sender.isEmpty()) {
                return;
            }
            if (bySender.merge(sender.get(), 1, Integer::sum) <= MAX_PER_SENDER) {
                LanAnnouncement.read(
                                buffer,
                                host -> missed.contains(host) && signatures[0]++ < MAX_SIGNATURES
                                        ? trust.find(host)
                                        : Optional.empty())
                        .ifPresent(this::onAnnouncement);
            }
        }
    }

    /** Connects to a member at its announced addresses, unless that has recently failed. */
    void onAnnouncement(LanAnnouncement announcement) {
        long now = System.nanoTime();
        failed.values().removeIf(at -> now - at > IGNORED_FOR.toNanos());
        if (failed.containsKey(announcement) || !dialling.add(announcement.host())) {
            return;
        }
        try {
            threads.execute(() -> dial(announcement));
        } catch (OutOfMemoryError e) { // no thread can be created
            LOG.debug(
                    "Cannot create a thread to connect to {}; waiting for its next announcement",
                    announcement.host(),
                    e);
            dialling.remove(announcement.host());
        }
    }

    private void dial(LanAnnouncement announcement) {
        try {
            if (announcement.addresses().stream().noneMatch(ip -> responds(ip, announcement.host()))) {
                failed.put(announcement, System.nanoTime()); // the member may still be able to connect to this host
            }
        } finally {
            dialling.remove(announcement.host());
        }
    }

    /** Tries to connect to the member at the address, using its known port for each transport. */
    private boolean responds(InetAddress ip, HostId host) {
        return trust.find(host).map(TrustedHost::endpoints).orElse(List.of()).stream()
                .map(at -> new Endpoint(at.transport(), IpLiteral.of(ip), at.port()))
                .distinct()
                .limit(MAX_TRANSPORTS)
                .anyMatch(endpoint -> responds(endpoint, host));
    }

    private boolean responds(Endpoint endpoint, HostId host) {
        try {
            peers.open(endpoint, host, TransportSelection.PROBE_PROTOCOL, dialTimeout)
                    .close();
            LOG.info("Found host {} at {}", host, endpoint);
            return true;
        } catch (IOException e) {
            LOG.debug("Host {} announced {} but is not responding at that address", host, endpoint, e);
            return false;
        }
    }
}
