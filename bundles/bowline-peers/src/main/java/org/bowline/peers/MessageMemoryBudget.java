package org.bowline.peers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.identity.HostId;

/**
 * Limits the memory used by incoming messages across all channels and protocols. When the limit is exceeded, the host
 * using the most memory loses its largest channel, regardless of which channel caused the overflow. A host that leaves
 * messages unfinished therefore harms only itself.
 */
final class MessageMemoryBudget {
    private final long maxBytes;
    private final Map<WatchedChannel, Long> held = new HashMap<>(); // guarded by this
    private long total; // guarded by this

    MessageMemoryBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    synchronized void enter(WatchedChannel channel) {
        held.putIfAbsent(channel, 0L);
    }

    synchronized void leave(WatchedChannel channel) {
        Long freed = held.remove(channel);
        total -= freed == null ? 0 : freed;
    }

    /**
     * Records how much memory a channel currently uses.
     *
     * @return the evicted channels, which the caller must close
     * @throws IOException if the channel is no longer tracked
     */
    synchronized List<WatchedChannel> hold(WatchedChannel channel, long bytes) throws IOException {
        Long before = held.replace(channel, bytes);
        if (before == null) {
            throw new IOException("the channel is closed");
        }
        total += bytes - before;
        List<WatchedChannel> evicted = new ArrayList<>();
        while (total > maxBytes) {
            WatchedChannel largest = selectVictim();
            leave(largest);
            evicted.add(largest);
        }
        return evicted;
    }

    private WatchedChannel selectVictim() {
        Map<HostId, Long> byHost = new HashMap<>();
        held.forEach((channel, bytes) -> byHost.merge(channel.peer(), bytes, Long::sum));
        Comparator<WatchedChannel> byHostTotal = Comparator.comparing(channel -> byHost.get(channel.peer()));
        return held.keySet().stream().max(byHostTotal.thenComparing(held::get)).orElseThrow();
    }
}
