package org.bowline.peers.presence;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The values of one host. Each value records the table revision of its last change, so that peers are sent only what
 * they are missing. Guarded by the {@link PresenceTable}.
 */
final class ReportedValues {
    private static final byte[] REMOVED = {};

    private final Map<String, Long> changedAt = new HashMap<>(); // includes removed keys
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
        if (changedAt.size() > PresenceMessageCodec.MAX_KEYS) { // any more would not fit in a message
            reset(revision);
        }
    }

    /** Causes all values to be resent to peers that are behind this revision. */
    void reset(long revision) {
        resetAt = revision;
        changedAt.clear();
    }

    /** Reduces a full entry to the delta for a peer that has everything up to the revision. */
    PresenceMessage.Entry since(long revision, PresenceMessage.Entry full) {
        if (resetAt > revision) {
            return full;
        }
        Map<String, byte[]> changes = new HashMap<>();
        changedAt.forEach((key, at) -> {
            if (at > revision) {
                changes.put(key, values.getOrDefault(key, REMOVED));
            }
        });
        return full.with(PresenceMessage.Entry.SAME_BOOT, changes);
    }
}
