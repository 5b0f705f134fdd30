package org.bowline.peers.presence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.bowline.api.identity.HostId;

/**
 * Completes the entries of one channel that carry only changed values. It remembers the last entry of each host on this
 * channel, because the table may have newer or older values from another one. For one thread.
 */
final class PresenceDeltaDecoder {
    private final Map<HostId, PresenceMessage.Entry> last = new HashMap<>();

    /**
     * The message with all values in each entry.
     *
     * @param believed about whom the peer may report; entries of others are left out and take no memory
     * @throws IOException if the entries add up to more than the limits allow
     */
    PresenceMessage complete(PresenceMessage message, Predicate<HostId> believed) throws IOException {
        List<PresenceMessage.Entry> entries = new ArrayList<>();
        for (PresenceMessage.Entry entry : message.hosts()) {
            PresenceMessage.Entry before = last.remove(entry.id());
            // A delta has no base if the peer was not believed before. Its channel is about to be opened again.
            if (believed.test(entry.id()) && (before != null || !entry.isDelta())) {
                PresenceMessage.Entry whole = entry.isDelta() ? apply(before, entry) : entry;
                last.put(entry.id(), whole);
                entries.add(whole);
            }
        }
        PresenceMessageCodec.atMost(PresenceMessageCodec.MAX_HOSTS, last.size(), "hosts");
        return message.with(entries);
    }

    private static PresenceMessage.Entry apply(PresenceMessage.Entry before, PresenceMessage.Entry delta)
            throws IOException {
        Map<String, byte[]> values = new HashMap<>(before.values());
        values.putAll(delta.values());
        values.values().removeIf(value -> value.length == 0);
        PresenceMessageCodec.atMost(PresenceMessageCodec.MAX_KEYS, values.size(), "keys");
        return delta.with(before.boot(), values);
    }
}
