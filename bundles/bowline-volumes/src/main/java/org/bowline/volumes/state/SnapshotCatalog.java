package org.bowline.volumes.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.bowline.volumes.api.Origin;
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

    private record Indexed(Map<String, Entry<Snapshot>> entries, SnapshotIndex index) {}

    /** The snapshots and the history that led to them, at the same moment. It is cheap to compare. */
    public record State(History history, SnapshotIndex index) {
        public List<CopyAssignment> assignments(HostId host) {
            List<CopyAssignment> assignments = new ArrayList<>();
            for (Snapshot snapshot : index.all()) {
                Long serial = snapshot.holders().get(host);
                if (serial != null) {
                    assignments.add(new CopyAssignment(history.groupOf(serial), serial, snapshot));
                }
            }
            return assignments;
        }
    }

    private final Group group;
    private final Presence presence;
    private final Slice<Snapshot> snapshots;
    private final Slice<History> heads;
    private final Slice<String> failures;
    private final VolumeOrigins origins;
    private final KeyHolders keyHolders;
    private final Slice<Cluster> clusters;
    private volatile Indexed indexed = new Indexed(Map.of(), new SnapshotIndex(List.of()));

    @Activate
    public SnapshotCatalog(@Reference Group group, @Reference Presence presence) {
        this.group = group;
        this.presence = presence;
        snapshots = group.slice("snapshots", Snapshot.class);
        heads = group.slice("snapshot-catalog", History.class);
        failures = group.slice("snapshot-failures", String.class);
        origins = new VolumeOrigins(group, this::index);
        keyHolders = new KeyHolders(group);
        clusters = group.slice(Cluster.SLICE, Cluster.class);
    }

    /** Returns whether a host may fetch the snapshots that are assigned to it, as after the deletion of the cluster. */
    public boolean mayFetch(HostId host) {
        return clusters.get(Cluster.KEY).isEmpty() || mayHold(host);
    }

    /** Returns whether a host may offer snapshots, which only the cluster's nodes may. */
    public boolean mayHold(HostId host) {
        return clusters.get(Cluster.KEY)
                .flatMap(cluster -> cluster.value().node(host))
                .isPresent();
    }

    /** Returns the snapshots, as the same instance until they change. */
    @SuppressWarnings("ReferenceEquality") // a slice returns the same map until it changes
    public SnapshotIndex index() {
        Map<String, Entry<Snapshot>> entries = snapshots.all();
        Indexed known = indexed;
        if (known.entries() != entries) {
            known = new Indexed(
                    entries,
                    new SnapshotIndex(
                            entries.values().stream().map(Entry::value).toList()));
            indexed = known;
        }
        return known.index();
    }

    /** Registers a listener for changes to the group's state or the hosts' reports. It must not block. */
    public Subscription watch(Runnable changed) {
        List<Subscription> watches = List.of(group.watch(changed), presence.watch(changed));
        return () -> watches.forEach(Subscription::close);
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
        return history().serial();
    }

    public VolumeOrigins origins() {
        return origins;
    }

    public KeyHolders keyHolders() {
        return keyHolders;
    }

    private History history() {
        return heads.get(HEAD).map(Entry::value).orElse(History.EMPTY);
    }

    /** Returns a consistent state, even while a takeover replaces the catalog. */
    public State state() {
        while (true) {
            State state = new State(history(), index());
            if (state.history().equals(history())) {
                return state;
            }
        }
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
        return new Copies(reports, keyHolders.all(), keyHolders.backedUp());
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
        edit(edit -> snapshots.get(Long.toString(number)).ifPresent(entry -> edit.addHolder(entry.value(), host)));
    }

    /**
     * Call this before pods can use volumes again. The controller does it too, but misses a use that begins and ends
     * while it is stalled. Commits only if one of the volumes has a last snapshot.
     */
    public void demoteLastSnapshots(Set<Snapshot.Source> volumes) throws IOException {
        Predicate<Snapshot> outdated =
                one -> one.trigger() == Snapshot.Trigger.RELEASED && volumes.contains(one.source());
        do {
            edit(edit -> index().find(outdated).stream().limit(Edit.MAX_CHANGES).forEach(edit::demote));
        } while (!index().find(outdated).isEmpty());
    }

    /** Commits changes atomically. If another change commits first, the function is called again. */
    public void edit(Consumer<Edit> function) throws IOException {
        while (true) {
            Optional<Entry<History>> before = heads.get(HEAD);
            Edit edit = new Edit(before.map(Entry::value).orElse(History.EMPTY));
            function.accept(edit);
            if (edit.changes.isEmpty()) {
                return;
            }
            edit.changes.add(heads.put(HEAD, edit.history.with(group.view().id(), edit.serial + 1)));
            edit.require(before.map(head -> heads.unchanged(HEAD, head)).orElseGet(() -> heads.absent(HEAD)));
            if (tryCommit(edit)) {
                return;
            }
        }
    }

    /** Returns false if a precondition does not hold. */
    private boolean tryCommit(Edit edit) throws IOException {
        try {
            group.commit(new Commit(edit.changes, edit.preconditions, Actor.SYSTEM));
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
        private final List<Precondition> preconditions = new ArrayList<>();
        private final Copies copies = copies();
        private History history;
        private long serial;

        private Edit(History history) {
            this.history = history;
            serial = history.serial();
        }

        /** Has the function called again unless the precondition still holds at the commit. */
        public void require(Precondition precondition) {
            preconditions.add(precondition);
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
            Origin origin = contents.origin();
            if (trigger == Snapshot.Trigger.TRANSFER && origin != null) { // the volume was made from this data
                changes.add(origins.put(source.volume(), origin));
            }
        }

        public void addHolder(Snapshot snapshot, HostId host) {
            Set<HostId> holders = new HashSet<>(snapshot.holders().keySet());
            holders.add(host);
            assign(snapshot, holders);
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

        /** Makes a last snapshot an ordinary one, because its volume changes again. Has no effect on others. */
        public void demote(Snapshot old) {
            if (old.trigger() == Snapshot.Trigger.RELEASED) {
                Snapshot next = new Snapshot(
                        old.number(),
                        old.name(),
                        Snapshot.Trigger.SCHEDULED,
                        old.source(),
                        old.contents(),
                        old.holders(),
                        old.copied());
                changes.add(snapshots.put(Long.toString(old.number()), next));
            }
        }

        /** Deletes a snapshot from all hosts. */
        public void remove(Snapshot snapshot) {
            changes.add(snapshots.remove(Long.toString(snapshot.number())));
        }

        /** Removes a snapshot from before a takeover without deleting it. A holder that returns offers it again. */
        public void forget(Snapshot snapshot) {
            remove(snapshot);
            history = History.EMPTY;
        }
    }
}
