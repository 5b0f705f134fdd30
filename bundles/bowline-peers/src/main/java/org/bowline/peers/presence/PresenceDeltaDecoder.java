package org.bowline.peers.presence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.bowline.api.identity.HostId;

/**
 * Expands the delta entries received on one channel into full entries. The last entry for each host is kept per
 * channel, because the table may hold different values received on another channel. Not thread-safe.
 */
final class PresenceDeltaDecoder {
    private final Map<HostId, PresenceMessage.Entry> last = new HashMap<>();

    /**
     * Returns the message with every entry expanded to its full values.
     *
     * @param mayReport the hosts that the peer may report on; other entries are dropped and use no memory
     * @throws IOException if the expanded entries exceed the limits
     */
    PresenceMessage complete(PresenceMessage message, Predicate<HostId> mayReport) throws IOException {
        List<PresenceMessage.Entry> entries = new ArrayList<>();
        for (PresenceMessage.Entry entry : message.hosts()) {
            PresenceMessage.Entry before = last.remove(entry.id());
            // The base for a delta is missing if the peer's earlier reports were ignored. In that case, the channel is
            // about to be reopened.
            if (mayReport.test(entry.id()) && (before != null || !entry.isDelta())) {
                PresenceMessage.Entry full = before != null && entry.isDelta() ? apply(before, entry) : entry;
                last.put(entry.id(), full);
                entries.add(full);
            }
        }
        PresenceMessageCodec.checkLimit(PresenceMessageCodec.MAX_HOSTS, last.size(), "hosts");
        return message.with(entries);
    }

    private static PresenceMessage.Entry apply(PresenceMessage.Entry before, PresenceMessage.Entry delta)
            throws IOException {
        Map<String, byte[]> values = new HashMap<>(before.values());
        values.putAll(delta.values());
        values.values().removeIf(value -> value.length == 0);
        PresenceMessageCodec.checkLimit(PresenceMessageCodec.MAX_KEYS, values.size(), "keys");
        return delta.with(before.boot(), values);
    }
}
