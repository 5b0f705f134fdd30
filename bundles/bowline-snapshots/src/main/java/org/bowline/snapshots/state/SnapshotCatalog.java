package org.bowline.snapshots.state;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The list of snapshots. It is in the group's state, so a host can neither invent a snapshot nor alter one that it
 * stores. Thread-safe. Reads do not block; changes wait for their commit.
 */
@Component(service = SnapshotCatalog.class)
public final class SnapshotCatalog {
    private static final String HEAD = "head";

    private record Head(UUID id, long serial) {}

    private final Group group;
    private final Presence presence;
    private final Slice<Snapshot> snapshots;
    private final Slice<Head> heads;
    private final Slice<String> failures;

    @Activate
    public SnapshotCatalog(@Reference Group group, @Reference Presence presence) {
        this.group = group;
        this.presence = presence;
        snapshots = group.slice("snapshots", Snapshot.class);
        heads = group.slice("snapshot-catalog", Head.class);
        failures = group.slice("snapshot-failures", String.class);
    }

    /** Returns the matching snapshots, newest first. */
    public List<Snapshot> find(Predicate<Snapshot> filter) {
        return snapshots.all().values().stream()
                .map(Entry::value)
                .filter(filter)
                .sorted(Comparator.comparing(Snapshot::number).reversed())
                .toList();
    }

    public List<Snapshot> inNamespace(String namespace) {
        return find(one -> one.source().namespace().equals(namespace));
    }

    public List<Snapshot> ofVolume(String volume) {
        return find(one -> one.source().volume().equals(volume));
    }

    public List<Snapshot> assignedTo(HostId host) {
        return find(one -> one.holders().containsKey(host));
    }

    /** @throws RefusedException {@link SnapshotRefusals#FAILED} if it no longer exists */
    public Snapshot get(long number) throws RefusedException {
        return snapshots
                .get(Long.toString(number))
                .map(Entry::value)
                .orElseThrow(() -> new RefusedException(SnapshotRefusals.FAILED, "The snapshot has been deleted"));
    }

    /** Returns the highest serial number of any snapshot or assignment. Every change increases it. */
    public long serial() {
        return heads.get(HEAD).map(head -> head.value().serial()).orElse(0L);
    }

    /**
     * Returns the catalog's id, which a takeover or a site restore preserves, unlike the group's id. It is empty before
     * {@link #create}, and while this host waits for the group's state.
     */
    public Optional<UUID> id() {
        return heads.get(HEAD).map(head -> head.value().id());
    }

    /** Creates the catalog unless it exists. No host can store chunks before that. */
    public void create() throws IOException {
        while (id().isEmpty()) {
            tryCommit(List.of(heads.put(HEAD, new Head(UUID.randomUUID(), 1))), heads.absent(HEAD));
        }
    }

    /** Returns an unused name that consists of the time in UTC, such as {@code 20261227-221503}. */
    public String newName(String namespace) {
        DateTimeFormatter format =
                DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);
        List<String> used = inNamespace(namespace).stream().map(Snapshot::name).toList();
        return Stream.iterate(Instant.now(), time -> time.plusSeconds(1))
                .map(format::format)
                .filter(name -> !used.contains(name))
                .findFirst()
                .orElseThrow();
    }

    /** Ignores hosts that have not followed a takeover yet, because their serial numbers mean other assignments. */
    public Copies copies() {
        String groupId = group.view().id();
        Map<HostId, HolderReport> reports = new HashMap<>();
        presence.reports()
                .forEach((host, report) -> report.text(HolderReport.KEY)
                        .filter(json -> report.reachable())
                        .flatMap(json -> Json.parse(json, HolderReport.class))
                        .filter(parsed -> groupId.equals(parsed.group()))
                        .ifPresent(parsed -> reports.put(host, parsed)));
        return new Copies(reports);
    }

    /** @param report this host's report, or null to withdraw it */
    public void publish(@Nullable HolderReport report) {
        presence.publish(HolderReport.KEY, report == null ? new byte[0] : Json.bytes(report));
    }

    /** Returns why the last snapshot in a namespace failed, or an empty string. */
    public String failure(String namespace) {
        return failures.get(namespace).map(Entry::value).orElse("");
    }

    public void setFailure(String namespace, String reason) throws IOException {
        if (!failure(namespace).equals(reason)) {
            group.commit(Commit.of(
                    Actor.SYSTEM, reason.isEmpty() ? failures.remove(namespace) : failures.put(namespace, reason)));
        }
    }

    /** Makes a host store a snapshot, in addition to its other holders. */
    public void addHolder(long number, HostId host) throws IOException {
        edit(edit -> find(one -> one.number() == number)
                .forEach(one -> edit.assign(
                        one,
                        Stream.concat(one.holders().keySet().stream(), Stream.of(host))
                                .toList())));
    }

    /** Commits changes atomically. If another change commits first, the function is called again. */
    public void edit(Consumer<Edit> function) throws IOException {
        create();
        while (true) {
            Entry<Head> before = heads.get(HEAD).orElseThrow(() -> new IOException("this host has left the group"));
            Edit edit = new Edit(before.value().serial());
            function.accept(edit);
            if (edit.changes.isEmpty()) {
                return;
            }
            edit.changes.add(heads.put(HEAD, new Head(before.value().id(), edit.serial + 1)));
            if (tryCommit(edit.changes, heads.unchanged(HEAD, before))) {
                return;
            }
        }
    }

    /** Returns false if the precondition does not hold. */
    private boolean tryCommit(List<Change> changes, Precondition precondition) throws IOException {
        try {
            group.commit(new Commit(changes, List.of(precondition), Actor.SYSTEM));
            return true;
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.STALE_REVISION) {
                throw e;
            }
            return false;
        }
    }

    /** The changes of one commit. */
    public final class Edit {
        private static final int MAX_CHANGES = 300; // well within the size limit of a log entry

        private final List<Change> changes = new ArrayList<>();
        private final Copies copies = copies();
        private long serial;

        private Edit(long serial) {
            this.serial = serial;
        }

        /** Returns whether further changes should wait for the next commit. */
        public boolean isFull() {
            return changes.size() >= MAX_CHANGES;
        }

        public void add(
                String name,
                Snapshot.Trigger trigger,
                Snapshot.Source source,
                Snapshot.Contents contents,
                Collection<HostId> holders) {
            assign(new Snapshot(++serial, name, trigger, source, contents, Map.of(), false), holders);
        }

        /** Replaces the holders of a snapshot, and records whether it has been copied. */
        public void assign(Snapshot old, Collection<HostId> hosts) {
            boolean copied = old.copied() || !copies.elsewhere(old).isEmpty();
            if (copied != old.copied() || !old.holders().keySet().equals(Set.copyOf(hosts))) {
                long next = ++serial;
                Map<HostId, Long> holders = new HashMap<>();
                hosts.forEach(host -> holders.put(host, old.holders().getOrDefault(host, next)));
                changes.add(snapshots.put(
                        Long.toString(old.number()),
                        new Snapshot(
                                old.number(),
                                old.name(),
                                old.trigger(),
                                old.source(),
                                old.contents(),
                                holders,
                                copied)));
            }
        }

        public void remove(Snapshot snapshot) {
            changes.add(snapshots.remove(Long.toString(snapshot.number())));
        }
    }
}
