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
 * Finds members again that no known address leads to, as when a whole group was moved to another subnet. While this
 * host misses one, it announces its own addresses on its networks, less and less often, and listens for announcements
 * of others. A missed member is dialled at the address that it announces, and has to prove its key. While nobody is
 * missed, nothing runs, and no port is open.
 *
 * <p>Owns the threads {@code bowline-discovery}, one for each member that is being dialled.
 */
@Component(
        service = {},
        configurationPid = LanDiscovery.PID)
@Designate(ocd = LanDiscovery.Config.class)
public final class LanDiscovery {
    static final String PID = "bowline.discovery";

    /** Set by {@code discovery} in the operator's file. */
    @ObjectClassDefinition(name = "Bowline discovery")
    public @interface Config {
        @AttributeDefinition(name = "Whether members that moved are looked for on the LAN")
        boolean enabled() default true;
    }

    private static final Logger LOG = LoggerFactory.getLogger(LanDiscovery.class);
    private static final Duration ROUND = Duration.ofSeconds(1);

    /** A host that only restarts is mostly back before anything is sent. */
    private static final Duration SOON = Duration.ofSeconds(5);

    /** With the random part, an announcement is sent at least once a minute: a host that was off gets it by then. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(40);

    /** For so long an announcement that led to nobody is ignored. */
    private static final Duration IGNORED_FOR = Duration.ofSeconds(10);

    private static final int DIALLED_AT_ONCE = 8;
    private static final int MOST_TRANSPORTS = 4;

    // What is read in one round.
    private static final int MOST_DATAGRAMS = 1024;
    private static final int MOST_OF_ONE_SENDER = 4;
    private static final int MOST_SIGNATURES = 32;

    private final Identity identity;
    private final Host self;
    private final Trust trust;
    private final ChannelRegistry registry;
    private final KnownAddresses knownAddresses;
    private final Peers peers;
    private final Duration dialTimeout = Duration.ofSeconds(3);
    private final ByteBuffer buffer = ByteBuffer.allocate(LanAnnouncement.MOST_BYTES + 1);
    private final Set<HostId> dialling = ConcurrentHashMap.newKeySet();
    private final Map<LanAnnouncement, Long> failed = new ConcurrentHashMap<>(); // when, nanoTime
    final ThreadPoolExecutor threads = ThreadPools.queued("bowline-discovery", DIALLED_AT_ONCE);

    final AtomicBoolean resting = new AtomicBoolean(true); // no round is scheduled

    // Used by the rounds alone.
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
        if (resting.compareAndSet(true, false)) {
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
            LOG.warn("Looking for members on the LAN failed; tried again", e);
        } finally {
            resting.set(true); // first, so that no host that is missed meanwhile is overlooked
            if (!missed.isEmpty() || !knownAddresses.missed().isEmpty()) {
                wake();
            }
        }
    }

    /** A member that is missed only now, or a new address of this host, leads to an announcement soon. */
    private void update(Set<HostId> nowMissed, List<Card> nowCards) {
        if (!missed.containsAll(nowMissed) || !cards.equals(nowCards)) {
            long soon = System.nanoTime() + random(SOON.toNanos());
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
        pause = pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE;
        if (self.facts().endpoints().stream().allMatch(LanDiscovery::isOnLoopback)) {
            return; // nobody else could reach it
        }
        for (Card card : cards) {
            byte[] datagram = LanAnnouncement.signed(identity, card.addresses());
            sockets.stream().filter(socket -> socket.reaches(card)).forEach(socket -> socket.send(card, datagram));
        }
    }

    /** Not all hosts of a rack that got its power back should send in the same moment. */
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
        for (int i = 0; i < MOST_DATAGRAMS; i++) {
            Optional<InetAddress> sender = socket.receive(buffer);
            if (sender.isEmpty()) {
                return;
            }
            if (bySender.merge(sender.get(), 1, Integer::sum) <= MOST_OF_ONE_SENDER) {
                LanAnnouncement.read(
                                buffer,
                                host -> missed.contains(host) && signatures[0]++ < MOST_SIGNATURES
                                        ? trust.find(host)
                                        : Optional.empty())
                        .ifPresent(this::heard);
            }
        }
    }

    /** Dials a member where it says that it is, unless that failed a moment ago. */
    void heard(LanAnnouncement said) {
        long now = System.nanoTime();
        failed.values().removeIf(at -> now - at > IGNORED_FOR.toNanos());
        if (failed.containsKey(said) || !dialling.add(said.host())) {
            return;
        }
        try {
            threads.execute(() -> dial(said));
        } catch (OutOfMemoryError e) { // no thread can be made now
            LOG.debug("No thread to dial {}; it will say again where it is", said.host(), e);
            dialling.remove(said.host());
        }
    }

    private void dial(LanAnnouncement said) {
        try {
            if (said.addresses().stream().noneMatch(ip -> answers(ip, said.host()))) {
                failed.put(said, System.nanoTime()); // it may reach this host instead
            }
        } finally {
            dialling.remove(said.host());
        }
    }

    /** Tries the listed ports at that address, one for each transport. */
    private boolean answers(InetAddress ip, HostId host) {
        return trust.find(host).map(TrustedHost::endpoints).orElse(List.of()).stream()
                .map(at -> new Endpoint(at.transport(), IpLiteral.of(ip), at.port()))
                .distinct()
                .limit(MOST_TRANSPORTS)
                .anyMatch(there -> answers(there, host));
    }

    private boolean answers(Endpoint endpoint, HostId host) {
        try {
            peers.open(endpoint, host, TransportSelection.TRIAL, dialTimeout).close();
            LOG.info("{} is found again, at {}", host, endpoint);
            return true;
        } catch (IOException e) {
            LOG.debug("{} says that it is at {}, and does not answer there", host, endpoint, e);
            return false;
        }
    }
}
