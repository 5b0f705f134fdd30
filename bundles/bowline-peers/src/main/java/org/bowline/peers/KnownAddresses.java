package org.bowline.peers;

import java.net.Inet6Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.bowline.api.Subscription;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.identity.Trust;
import org.bowline.api.identity.TrustedHost;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Where members were seen, in addition to where the group lists them: a host whose address changed dials the others
 * from its new one, and is found there again. A service inside this module only.
 *
 * <p>One address per member, from which it has proven its key; it goes with the membership. Ports are always the listed
 * ones, so that nobody can make this host dial a port of its choice.
 */
@Component(service = KnownAddresses.class)
public final class KnownAddresses {
    /** A leader dials those that it does not hear by turns, which take so long in a large group. */
    private static final Duration MISSED = Duration.ofMinutes(10);

    /**
     * Where to dial one member in one try.
     *
     * @param best where it answered last, and where the group lists it first: each gets all the time that one endpoint
     *     may have
     * @param others share what is left; the first of them is another one in each try
     */
    record DialRoute(List<Endpoint> best, List<Endpoint> others) {
        List<Endpoint> all() {
            return Stream.concat(best.stream(), others.stream()).toList();
        }
    }

    private final Trust trust;
    private final Host self;
    private final Map<HostId, String> seenAt = new ConcurrentHashMap<>();
    private final Map<HostId, Endpoint> workedLast = new ConcurrentHashMap<>();
    private final Map<HostId, Integer> turns = new ConcurrentHashMap<>();
    private final Map<HostId, Long> missedAt = new ConcurrentHashMap<>(); // nanoTime
    private volatile Runnable missedListener = () -> {};
    private Subscription trustWatch = () -> {};

    @Activate // wiring only
    public KnownAddresses(@Reference Trust trust, @Reference Host self) {
        this.trust = trust;
        this.self = self;
    }

    @Activate
    void start() {
        trustWatch = trust.watch(this::forgetStrangers);
    }

    @Deactivate
    void stop() {
        trustWatch.close();
    }

    /** That host has proven its key there, on a channel that either side opened. */
    void seen(HostId host, String ip) {
        boolean diallable = IpLiteral.parse(ip)
                .filter(a -> !(a instanceof Inet6Address && a.isLinkLocalAddress()))
                .isPresent(); // link-local: needs a zone, which an endpoint has not
        if (diallable) {
            seenAt.put(host, ip);
            missedAt.remove(host);
            forgetIfStranger(host);
        }
    }

    /** No endpoint of that host that is known here has answered. */
    void missed(HostId host) {
        missedAt.put(host, System.nanoTime());
        forgetIfStranger(host);
        missedListener.run();
    }

    /** Sets the one listener that is called whenever a host is missed. It must not block. */
    void onMissed(Runnable listener) {
        missedListener = listener;
    }

    /** Members that were dialled lately, and have neither answered nor come by since. */
    Set<HostId> missed() {
        long now = System.nanoTime();
        missedAt.values().removeIf(at -> now - at > MISSED.toNanos());
        return Set.copyOf(missedAt.keySet());
    }

    /** That endpoint of that host has just answered, and is dialled first from now on. */
    void worked(HostId host, Endpoint endpoint) {
        workedLast.put(host, endpoint);
        missedAt.remove(host);
        forgetIfStranger(host);
    }

    /**
     * That endpoint of that host has just answered, as the first that was tried: it gives way to one that has taken its
     * place meanwhile.
     */
    void stillWorks(HostId host, Endpoint endpoint) {
        workedLast.putIfAbsent(host, endpoint);
        missedAt.remove(host);
        forgetIfStranger(host);
    }

    /**
     * Where to dial that member: over the transport that this host prefers, then over others; as the group lists it,
     * then where it was seen last; whichever worked last comes first, over whatever transport. Empty if the group lists
     * nothing.
     */
    List<Endpoint> of(TrustedHost host) {
        List<Endpoint> inOrder = preferredFirst(host.endpoints());
        String ip = seenAt.get(host.id());
        if (ip != null) {
            Set<Endpoint> known = new LinkedHashSet<>(inOrder);
            inOrder.forEach(at -> known.add(new Endpoint(at.transport(), ip, at.port())));
            inOrder = preferredFirst(known);
        }
        Endpoint worked = workedLast.get(host.id());
        if (worked != null && inOrder.remove(worked)) {
            inOrder.add(0, worked);
        }
        return inOrder;
    }

    private List<Endpoint> preferredFirst(Collection<Endpoint> endpoints) {
        String preferred = self.transports().stream().findFirst().orElse("");
        List<Endpoint> sorted = new ArrayList<>(endpoints);
        sorted.sort(Comparator.comparing(at -> !at.transport().equals(preferred)));
        return sorted;
    }

    /**
     * How to dial that member in one try. What comes after the two best begins with another one in each try, so that
     * each has its turn though the time is not enough for all.
     */
    DialRoute route(TrustedHost host) {
        List<Endpoint> inOrder = of(host);
        int best = host.endpoints().isEmpty()
                ? 0
                : inOrder.indexOf(preferredFirst(host.endpoints()).get(0)) + 1;
        List<Endpoint> others = inOrder.subList(best, inOrder.size());
        if (others.size() > 1) {
            Collections.rotate(others, 1 - turns.merge(host.id(), 1, Integer::sum));
            forgetIfStranger(host.id());
        }
        return new DialRoute(List.copyOf(inOrder.subList(0, best)), List.copyOf(others));
    }

    /** Of how many hosts something is remembered. */
    int count() {
        return (int) remembered().flatMap(Set::stream).distinct().count();
    }

    private void forgetStrangers() {
        remembered().forEach(hosts -> hosts.removeIf(host -> trust.find(host).isEmpty()));
    }

    /** Trust may have changed while the host was remembered. */
    private void forgetIfStranger(HostId host) {
        if (trust.find(host).isEmpty()) {
            remembered().forEach(hosts -> hosts.remove(host));
        }
    }

    private Stream<Set<HostId>> remembered() {
        return Stream.of(seenAt.keySet(), workedLast.keySet(), turns.keySet(), missedAt.keySet());
    }
}
