package org.bowline.testkit;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.audit.AuditPage;
import org.bowline.api.audit.AuditVerdict;
import org.bowline.api.identity.HostId;

/** An in-memory audit log for a single host. */
public final class MemoryAudit implements Audit {
    private final HostId self;
    private final List<AuditEvent> events = new CopyOnWriteArrayList<>();

    public MemoryAudit(HostId self) {
        this.self = self;
    }

    /** Returns the recorded events, oldest first. */
    public List<AuditEvent> events() {
        return List.copyOf(events);
    }

    @Override
    public void record(AuditEvent event) {
        events.add(event);
    }

    /** All entries have the same timestamp, so {@code before} excludes either all of them or none. */
    @Override
    public AuditPage localPage(int maxEntries, Optional<Instant> before) {
        List<AuditEvent> all = events();
        List<AuditLine> lines = all.stream()
                .map(event -> new AuditLine(self, all.indexOf(event) + 1L, time(), event, hash()))
                .sorted((one, other) -> Long.compare(other.number(), one.number()))
                .filter(line ->
                        before.filter(limit -> !line.time().isBefore(limit)).isEmpty())
                .limit(maxEntries)
                .toList();
        return new AuditPage(lines, Optional.empty(), Map.of());
    }

    @Override
    public AuditPage mergedPage(int maxEntries, Optional<Instant> before) {
        return localPage(maxEntries, before);
    }

    @Override
    public AuditVerdict verify(HostId host) {
        return new AuditVerdict(host, 1, events.size(), events.isEmpty() ? "" : hash(), List.of());
    }

    private static Instant time() {
        return Instant.parse("2026-01-01T00:00:00Z");
    }

    private static String hash() {
        return "0".repeat(64);
    }
}
