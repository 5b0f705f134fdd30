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
     * longest chain. Of equals the one stays that is farthest from the source in the ring, because it may have passed
     * over the others.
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

    /** Whom to try if that source is slow: the host that feeds it, else another one that has the content. */
    Optional<HostId> alternativeTo(HostId source) {
        return Optional.ofNullable(sources.get(source))
                .filter(host -> !host.equals(source) && isUsable(host))
                .or(() -> hostsBefore().stream()
                        .filter(host -> holders.contains(host) && !host.equals(source))
                        .findFirst());
    }

    /** How many hosts stand between this one and the nearest one before it that has the content. */
    int relaysBefore() {
        return (int) hostsBefore().stream()
                .takeWhile(host -> !holders.contains(host))
                .count();
    }

    /** The others, backwards round the ring. */
    private List<HostId> hostsBefore() {
        List<HostId> ring = new ArrayList<>(hosts);
        ring.sort(Comparator.reverseOrder());
        Collections.rotate(ring, (int)
                ring.stream().filter(host -> host.compareTo(self) < 0).count());
        return ring;
    }

    /** A host that may not be asked counts only while it feeds another one: else it is dead, or about to move. */
    private List<HostId> fedBy(HostId source) {
        return sources.entrySet().stream()
                .filter(fed -> fed.getValue().equals(source) && !fed.getKey().equals(self))
                .map(Map.Entry::getKey)
                .filter(host ->
                        hosts.contains(host) || hosts.stream().anyMatch(other -> host.equals(sources.get(other))))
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

    /** Whether that host may be asked, and gets its chunks neither from this one nor in a circle. */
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
