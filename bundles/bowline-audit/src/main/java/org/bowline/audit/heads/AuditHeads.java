package org.bowline.audit.heads;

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
import tools.jackson.databind.JsonNode;

/**
 * Stores the audit log heads that members have published, in {@code heads.json}. For example:
 * {@code {"v":1,"heads":{"<host id>":[{"number":7,"hash":"…","heard":"…","missed":false}]}}}.
 *
 * <p>The heads of up to {@value #MAX_FORMER_MEMBERS} former members are retained, so that a host that rejoins can be
 * checked against its earlier heads. This host's own heads are stored too, to detect a log that was rewritten while the
 * agent was down.
 *
 * <p>Thread-safe. Only {@link #load} and {@link #save} block on disk I/O.
 */
public final class AuditHeads {
    /** The presence key. An example value is {@code {"number":7,"hash":"…"}}. */
    public static final String KEY = "audit";

    private static final int MAX_FORMER_MEMBERS = 16;
    private static final Logger LOG = LoggerFactory.getLogger(AuditHeads.class);

    private final StateFile file;
    private final Object saving = new Object();
    private Map<HostId, List<AuditHead>> heads = Map.of(); // guarded by this; never changed in place
    private Map<HostId, byte[]> known = Map.of(); // guarded by this; the values that were already parsed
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

    /** Encodes a head so that it can be published through presence. */
    public static byte[] encode(long number, String hash) {
        return Json.bytes(new Reported(number, hash));
    }

    /** Records new heads from the members' reports, and evicts the oldest former members. */
    public synchronized void collect(Map<HostId, PresenceReport> reports, Set<HostId> members, Instant now) {
        Map<HostId, List<AuditHead>> next = new HashMap<>(heads);
        forget(next, members);
        Map<HostId, byte[]> values = new HashMap<>();
        for (HostId member : members) {
            PresenceReport report = reports.get(member);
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
                .sorted(Comparator.comparing((HostId host) -> lastReceived(heads.get(host)))
                        .reversed()
                        .thenComparing(Comparator.naturalOrder()))
                .skip(MAX_FORMER_MEMBERS)
                .toList()
                .forEach(heads::remove);
    }

    private static Instant lastReceived(@Nullable List<AuditHead> list) {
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
            JsonNode node = Json.checked(() -> Json.MAPPER.readTree(value));
            return Optional.of(new AuditHead(
                    node.path("number").asLong(0), node.path("hash").asString(""), now, false));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty(); // the member's log is still empty, or its report is malformed
        }
    }

    /** Returns the recorded heads of a host, oldest first. */
    public synchronized List<AuditHead> of(HostId host) {
        return heads.getOrDefault(host, List.of());
    }

    /**
     * Marks the heads that were not found during verification. They are retained so that later checks also report them.
     */
    public synchronized void missed(HostId host, Collection<AuditHead> notFound) {
        if (notFound.isEmpty() || !heads.containsKey(host)) {
            return;
        }
        Map<HostId, List<AuditHead>> next = new HashMap<>(heads);
        next.computeIfPresent(
                host,
                (id, all) -> all.stream()
                        .map(head -> notFound.contains(head) ? head.asMissed() : head)
                        .toList());
        replace(next);
    }

    /** Loads the saved heads. If the file is corrupt, heads are collected again from presence. */
    public synchronized void load() {
        try {
            heads = file.readOrDelete(bytes -> Json.read(bytes, Stored.class).heads())
                    .orElse(heads);
        } catch (IOException e) {
            LOG.warn("Could not load the saved audit heads; collecting them again", e);
        }
    }

    /**
     * Saves the heads atomically if they have changed.
     *
     * @throws IOException if the disk fails; the next call retries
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
