package org.bowline.peers.presence;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.identity.HostId;

/**
 * Distinguishes a restarted host from two machines that share a key, for example after a disk was cloned. After a
 * restart, the previous boot id is never seen again, so alternating boot ids indicate a copy. The instance that was
 * seen first is treated as the original. Guarded by the {@link PresenceTable}.
 */
final class CopyDetector {
    /**
     * How many times each boot id must reappear. Once is not enough, because a stopped agent's last message may arrive
     * late.
     */
    private static final int MIN_REAPPEARANCES = 2;

    private static final int MAX_BOOT_IDS = 8; // boot ids remembered per host

    private static final class Starts {
        final Map<String, Integer> returns = new LinkedHashMap<>(); // by boot id, in order of appearance
        final Set<String> copies = new HashSet<>();
        String last = "";
    }

    private final Map<HostId, Starts> byHost = new HashMap<>();

    /** Whether the boot id belongs to a copy, whose messages are ignored. */
    boolean has(HostId host, String boot) {
        Starts starts = byHost.get(host);
        return starts != null && starts.copies.contains(boot);
    }

    /** Records that an instance of the host has sent a message on a new channel. */
    void recordInstance(HostId host, String boot) {
        if (has(host, boot)) {
            return;
        }
        Starts starts = byHost.computeIfAbsent(host, id -> new Starts());
        Integer before = starts.returns.get(boot);
        boolean returned = before != null && !boot.equals(starts.last);
        starts.returns.put(boot, before == null ? 0 : returned ? before + 1 : before);
        starts.last = boot;
        List<String> running = starts.returns.entrySet().stream()
                .filter(start -> start.getValue() >= MIN_REAPPEARANCES)
                .map(Map.Entry::getKey)
                .toList();
        if (running.size() > 1) {
            starts.copies.addAll(running.subList(1, running.size()));
            starts.returns.keySet().removeAll(starts.copies);
            starts.returns.put(running.get(0), 0);
            starts.last = running.get(0);
        }
        trim(starts);
    }

    private static void trim(Starts starts) {
        for (Iterator<String> each = starts.returns.keySet().iterator(); starts.returns.size() > MAX_BOOT_IDS; ) {
            each.next();
            each.remove();
        }
        if (starts.copies.size() > MAX_BOOT_IDS) {
            starts.copies.clear(); // copies that are still running will be detected again
        }
    }

    void forget(HostId host) {
        byHost.remove(host);
    }
}
