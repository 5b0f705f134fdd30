package org.bowline.content.sync;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.identity.HostId;

/**
 * Chooses the source for a large content item, so that every uplink carries the item only once.
 *
 * <p>The hosts form a ring, ordered by id. Each host fetches from its predecessor, which forwards chunks as they
 * arrive. A chain therefore starts at each host that has the item, without any coordination. Each host reports its
 * source. If two hosts share a source, for example because one started late or was skipped as too slow, one of them
 * moves to the end of the other's chain.
 *
 * @param self this host
 * @param hosts the other hosts that are eligible as sources
 * @param holders the hosts that have the complete item
 * @param sources the source of each other host, if it has reported one
 */
record Chain(HostId self, Set<HostId> hosts, Set<HostId> holders, Map<HostId, HostId> sources) {
    /** Returns the nearest predecessor that is not serving another host, or empty if no eligible host has the item. */
    Optional<HostId> source() {
        List<HostId> before = hostsBefore();
        return before.stream()
                .filter(holders::contains)
                .findFirst()
                .map(holder -> before.stream()
                        .filter(host -> fedBy(host).isEmpty() && isUsable(host))
                        .findFirst()
                        .orElse(holder));
    }

    /**
     * Returns a new source if this host shares its source with another host and has to switch; otherwise returns empty.
     * The host that feeds the longest chain keeps the source. Ties go to the host farthest from the source in the ring,
     * because it may have skipped the others.
     */
    Optional<HostId> endOfOtherChain(HostId source) {
        List<HostId> sharing = new ArrayList<>(fedBy(source));
        sharing.add(self);
        sharing.sort(Comparator.comparingInt((HostId host) -> -chainFrom(host).size())
                .thenComparing(host -> host.compareTo(source) > 0)
                .thenComparing(Comparator.reverseOrder()));
        int place = sharing.indexOf(self);
        if (place == 0) {
            return Optional.empty();
        }
        List<HostId> chain = chainFrom(sharing.get(place - 1));
        return Optional.of(chain.get(chain.size() - 1)).filter(this::isUsable);
    }

    /**
     * Returns the host to try if the source is slow: the next host upstream or, failing that, another host that has the
     * item.
     */
    Optional<HostId> alternativeTo(HostId source) {
        return Optional.ofNullable(sources.get(source))
                .filter(host -> !host.equals(source) && isUsable(host))
                .or(() -> hostsBefore().stream()
                        .filter(host -> holders.contains(host) && !host.equals(source))
                        .findFirst());
    }

    /** Returns the number of hosts between this one and the nearest predecessor that has the item. */
    int relaysBefore() {
        return (int) hostsBefore().stream()
                .takeWhile(host -> !holders.contains(host))
                .count();
    }

    /** Returns the other hosts in reverse ring order, starting with this host's predecessor. */
    private List<HostId> hostsBefore() {
        List<HostId> ring = new ArrayList<>(hosts);
        ring.sort(Comparator.reverseOrder());
        Collections.rotate(ring, (int)
                ring.stream().filter(host -> host.compareTo(self) < 0).count());
        return ring;
    }

    /**
     * Returns the hosts that fetch from the source. An ineligible host is counted only while it is serving another
     * host, because otherwise it is either down or about to switch sources.
     */
    private List<HostId> fedBy(HostId source) {
        return sources.entrySet().stream()
                .filter(fed -> fed.getValue().equals(source) && !fed.getKey().equals(self))
                .map(Map.Entry::getKey)
                .filter(host ->
                        hosts.contains(host) || hosts.stream().anyMatch(other -> host.equals(sources.get(other))))
                .sorted()
                .toList();
    }

    /** Returns the given host, followed by all hosts downstream of it. */
    private List<HostId> chainFrom(HostId first) {
        Set<HostId> chain = new LinkedHashSet<>();
        Optional<HostId> next = Optional.of(first);
        while (next.isPresent() && chain.add(next.get())) {
            next = fedBy(next.get()).stream().findFirst();
        }
        return List.copyOf(chain);
    }

    /** Returns whether the host is eligible, and its chain neither passes through this host nor forms a cycle. */
    private boolean isUsable(HostId host) {
        Set<HostId> seen = new LinkedHashSet<>();
        for (HostId next = host; next != null; next = holders.contains(next) ? null : sources.get(next)) {
            if (next.equals(self) || !seen.add(next)) {
                return false;
            }
        }
        return hosts.contains(host);
    }
}
