package org.bowline.audit.heads;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the members said that their newest lines are: {@code heads.json}, such as {@code {"v":1,"heads":{"<host
 * id>":[{"number":7,"hash":"…","heard":"…","missed":false}]}}}. Those of up to {@value #MOST_GONE} hosts that are no
 * members any more stay, so that a host that comes back is measured by what it said before. Those of this host are kept
 * too: then a log that was rewritten while the agent was down is found here as well. Safe for use by any thread; only
 * {@link #load} and {@link #save} wait, for the disk.
 */
public final class AuditHeads {
    /** The key in presence; its value is such as {@code {"number":7,"hash":"…"}}. */
    public static final String KEY = "audit";

    private static final int MOST_GONE = 16;
    private static final Logger LOG = LoggerFactory.getLogger(AuditHeads.class);

    private final StateFile file;
    private final Object saving = new Object();
    private Map<HostId, List<AuditHead>> heads = Map.of(); // guarded by this; never changed in place
    private Map<HostId, byte[]> known = Map.of(); // guarded by this; what was read already
    private boolean changed; // guarded by this

    private record Stored(int v, Map<HostId, List<AuditHead>> heads) {
        Stored {
            heads = Objects.requireNonNullElse(heads, Map.of());
        }
    }

    private record Reported(long number, String hash) {}

    public AuditHeads(Path directory) {
        file = new StateFile(directory.resolve("heads.json"));
    }

    /** What a host says of its newest line, for presence. */
    public static byte[] said(long number, String hash) {
        return Json.bytes(new Reported(number, hash));
    }

    /** Remembers what is new in what the members say, and forgets who left long ago. */
    public synchronized void hear(Map<HostId, PresenceReport> said, Set<HostId> members, Instant now) {
        Map<HostId, List<AuditHead>> next = new HashMap<>(heads);
        forget(next, members);
        Map<HostId, byte[]> values = new HashMap<>();
        for (HostId member : members) {
            PresenceReport report = said.get(member);
            byte[] value = report == null ? null : report.values().get(KEY);
            if (value != null) {
                values.put(member, value);
            }
            if (value != null && !Arrays.equals(value, known.get(member))) {
                read(value, now)
                        .ifPresent(head ->
                                next.put(member, RetainedHeads.with(next.getOrDefault(member, List.of()), head)));
            }
        }
        known = values;
        replace(next);
    }

    private static void forget(Map<HostId, List<AuditHead>> heads, Set<HostId> members) {
        heads.keySet().stream()
                .filter(host -> !members.contains(host))
                .sorted(Comparator.comparing((HostId host) -> heard(heads.get(host)))
                        .reversed()
                        .thenComparing(Comparator.naturalOrder()))
                .skip(MOST_GONE)
                .toList()
                .forEach(heads::remove);
    }

    private static Instant heard(@Nullable List<AuditHead> list) {
        return list == null
                ? Instant.MIN
                : list.stream()
                        .map(AuditHead::heard)
                        .max(Comparator.naturalOrder())
                        .orElse(Instant.MIN);
    }

    private void replace(Map<HostId, List<AuditHead>> next) {
        if (!next.equals(heads)) {
            heads = next;
            changed = true;
        }
    }

    private static Optional<AuditHead> read(byte[] value, Instant now) {
        try {
            JsonNode node = Json.MAPPER.readTree(value);
            return Optional.of(new AuditHead(
                    node.path("number").asLong(), node.path("hash").asText(), now, false));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty(); // that member's log has no line yet, or what it says is no head
        }
    }

    /** What that host was heard to say, the oldest line first. */
    public synchronized List<AuditHead> of(HostId host) {
        return heads.getOrDefault(host, List.of());
    }

    /** A check did not find these: they are kept from now on, so that the next one says it too. */
    public synchronized void missed(HostId host, Collection<AuditHead> those) {
        if (those.isEmpty() || !heads.containsKey(host)) {
            return;
        }
        Map<HostId, List<AuditHead>> next = new HashMap<>(heads);
        next.computeIfPresent(
                host,
                (id, all) -> all.stream()
                        .map(head -> those.contains(head) ? head.asMissed() : head)
                        .toList());
        replace(next);
    }

    /** Reads what was saved; what a damaged file held is learned anew. */
    public synchronized void load() {
        try {
            heads = file.readOrDrop(
                            bytes -> Json.MAPPER.readValue(bytes, Stored.class).heads())
                    .orElse(heads);
        } catch (IOException e) {
            LOG.warn("What others say of their logs is learned anew", e);
        }
    }

    /**
     * Saves what changed, as a whole or not at all.
     *
     * @throws IOException if the disk fails; the next call tries again
     */
    public void save() throws IOException {
        synchronized (saving) {
            Map<HostId, List<AuditHead>> now;
            synchronized (this) {
                if (!changed) {
                    return;
                }
                now = heads;
                changed = false;
            }
            try {
                file.write(Json.MAPPER.writeValueAsBytes(new Stored(1, now)));
            } catch (IOException e) {
                synchronized (this) {
                    changed = true;
                }
                throw e;
            }
        }
    }
}
