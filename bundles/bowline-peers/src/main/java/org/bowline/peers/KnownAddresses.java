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
 * Remembers the addresses at which members were seen, in addition to those in the member list. A host whose address has
 * changed connects from its new address, and can then be reached there. This service is internal to the module.
 *
 * <p>It stores one authenticated address per member, until the member is removed. Ports always come from the member
 * list, so that a peer cannot make this host connect to an arbitrary port.
 */
@Component(service = KnownAddresses.class)
public final class KnownAddresses {
    /**
     * How long to remember that a member failed to respond. A leader tries unreachable members in rotation, and a full
     * rotation can take this long in a large group.
     */
    private static final Duration MISSED_RETENTION = Duration.ofMinutes(10);

    /**
     * The endpoints for one attempt to connect to a member.
     *
     * @param best the last working endpoint and the first one in the member list; each gets the full connect timeout
     * @param others the endpoints that share the remaining time, rotated on each attempt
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

    /** Records that the host authenticated at this address, on an inbound or outbound channel. */
    void seen(HostId host, String ip) {
        boolean diallable = IpLiteral.parse(ip)
                .filter(a -> !(a instanceof Inet6Address && a.isLinkLocalAddress()))
                .isPresent(); // link-local addresses need a zone, and endpoints have none
        if (diallable) {
            seenAt.put(host, ip);
            missedAt.remove(host);
            forgetIfStranger(host);
        }
    }

    /** Records that none of the host's known endpoints responded. */
    void missed(HostId host) {
        missedAt.put(host, System.nanoTime());
        forgetIfStranger(host);
        missedListener.run();
    }

    /** Sets the listener that is called whenever a host fails to respond. It must not block. */
    void onMissed(Runnable listener) {
        missedListener = listener;
    }

    /** Returns the members that recently failed to respond and have not connected since. */
    Set<HostId> missed() {
        long now = System.nanoTime();
        missedAt.values().removeIf(at -> now - at > MISSED_RETENTION.toNanos());
        return Set.copyOf(missedAt.keySet());
    }

    /** Records that the endpoint responded. It is tried first from now on. */
    void worked(HostId host, Endpoint endpoint) {
        workedLast.put(host, endpoint);
        missedAt.remove(host);
        forgetIfStranger(host);
    }

    /** Records that the first endpoint responded, unless another endpoint was recorded concurrently. */
    void stillWorks(HostId host, Endpoint endpoint) {
        workedLast.putIfAbsent(host, endpoint);
        missedAt.remove(host);
        forgetIfStranger(host);
    }

    /**
     * Returns the member's endpoints in the order to try them. The last working endpoint comes first, then those of the
     * preferred transport, then the rest. Within a transport, addresses from the member list precede the last seen
     * address. Empty if the member list has no endpoints.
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
     * Returns the endpoints for one connection attempt. The fallback endpoints are rotated on each attempt, so that
     * every endpoint is eventually tried even if attempts time out.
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

    /** Returns the number of hosts for which data is stored. */
    int count() {
        return (int) remembered().flatMap(Set::stream).distinct().count();
    }

    private void forgetStrangers() {
        remembered().forEach(hosts -> hosts.removeIf(host -> trust.find(host).isEmpty()));
    }

    /** Forgets the host if it is not a member. It may have been removed from the trust list concurrently. */
    private void forgetIfStranger(HostId host) {
        if (trust.find(host).isEmpty()) {
            remembered().forEach(hosts -> hosts.remove(host));
        }
    }

    private Stream<Set<HostId>> remembered() {
        return Stream.of(seenAt.keySet(), workedLast.keySet(), turns.keySet(), missedAt.keySet());
    }
}
