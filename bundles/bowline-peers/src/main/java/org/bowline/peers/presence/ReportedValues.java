package org.bowline.peers.presence;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The values of one host, and the revision of the table at which each of them changed last. So a peer is sent only the
 * values that it does not have. Guarded by the {@link PresenceTable}.
 */
final class ReportedValues {
    private static final byte[] REMOVED = {};

    private final Map<String, Long> changedAt = new HashMap<>(); // removed keys too
    private Map<String, byte[]> values = Map.of();
    private long resetAt = 1;

    Map<String, byte[]> all() {
        return values;
    }

    void replace(Map<String, byte[]> next, long revision) {
        Set<String> keys = new HashSet<>(values.keySet());
        keys.addAll(next.keySet());
        keys.removeIf(key -> Arrays.equals(values.get(key), next.get(key)));
        keys.forEach(key -> changedAt.put(key, revision));
        values = Map.copyOf(next);
        if (changedAt.size() > PresenceMessageCodec.MAX_KEYS) { // more would not fit into a message
            reset(revision);
        }
    }

    /** Peers that do not have this revision are sent all values again. */
    void reset(long revision) {
        resetAt = revision;
        changedAt.clear();
    }

    /** The entry for a peer that has everything up to that revision, given the one with all values. */
    PresenceMessage.Entry since(long revision, PresenceMessage.Entry whole) {
        if (resetAt > revision) {
            return whole;
        }
        Map<String, byte[]> changes = new HashMap<>();
        changedAt.forEach((key, at) -> {
            if (at > revision) {
                changes.put(key, values.getOrDefault(key, REMOVED));
            }
        });
        return whole.with(PresenceMessage.Entry.SAME_BOOT, changes);
    }
}
