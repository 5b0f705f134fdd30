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
 * Chooses from which host this one fetches a large content, so that every uplink carries it once.
 *
 * <p>The hosts stand in a ring in the order of their ids, and each asks the one before it, which passes the chunks on
 * while they arrive. So a chain begins at each host that has the content, and no message is needed to agree on it. Each
 * host reports its source. If two have the same one, as when a host comes late or was passed over for being slow, one
 * of them moves to the end of the other's chain.
 *
 * @param self this host
 * @param hosts the other hosts that may be asked
 * @param holders those that have all of the content
 * @param sources from whom each other host fetches it, as far as reported
 */
record Chain(HostId self, Set<HostId> hosts, Set<HostId> holders, Map<HostId, HostId> sources) {
    /** The nearest host before this one that feeds nobody yet; empty if no host that may be asked has the content. */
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
     * Where this host has to move because it shares its source; empty if it stays. The host stays that feeds the
     * longest chain.
     */
    Optional<HostId> endOfOtherChain(HostId source) {
        List<HostId> sharing = new ArrayList<>(fedBy(source));
        sharing.add(self);
        sharing.sort(Comparator.comparingInt((HostId host) -> -chainFrom(host).size())
                .thenComparing(Comparator.naturalOrder()));
        int place = sharing.indexOf(self);
        if (place == 0) {
            return Optional.empty();
        }
        List<HostId> chain = chainFrom(sharing.get(place - 1));
        return Optional.of(chain.get(chain.size() - 1)).filter(this::isUsable);
    }

    /** Whom to try if that source is slow: the host that feeds it, else another one that has the content. */
    Optional<HostId> alternativeTo(HostId source) {
        return Optional.ofNullable(sources.get(source))
                .filter(host -> !host.equals(source) && isUsable(host))
                .or(() -> hostsBefore().stream()
                        .filter(host -> holders.contains(host) && !host.equals(source))
                        .findFirst());
    }

    /** The others, backwards round the ring. */
    private List<HostId> hostsBefore() {
        List<HostId> ring = new ArrayList<>(hosts);
        ring.sort(Comparator.reverseOrder());
        Collections.rotate(ring, (int)
                ring.stream().filter(host -> host.compareTo(self) < 0).count());
        return ring;
    }

    private List<HostId> fedBy(HostId source) {
        return sources.entrySet().stream()
                .filter(fed -> fed.getValue().equals(source) && hosts.contains(fed.getKey()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** That host, the one that it feeds, and so on. */
    private List<HostId> chainFrom(HostId first) {
        Set<HostId> chain = new LinkedHashSet<>();
        Optional<HostId> next = Optional.of(first);
        while (next.isPresent() && chain.add(next.get())) {
            next = fedBy(next.get()).stream().findFirst();
        }
        return List.copyOf(chain);
    }

    /** Whether that host gets its chunks only through hosts that may be asked, and not in a circle. */
    private boolean isUsable(HostId host) {
        Set<HostId> seen = new LinkedHashSet<>();
        for (HostId next = host; next != null; next = holders.contains(next) ? null : sources.get(next)) {
            if (!hosts.contains(next) || !seen.add(next)) {
                return false;
            }
        }
        return true;
    }
}
