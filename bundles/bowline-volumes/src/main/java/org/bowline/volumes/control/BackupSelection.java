package org.bowline.volumes.control;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.bowline.base.operation.Run;
import org.bowline.volumes.control.VolumeIndex.Fault;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.state.SnapshotRefusals;

/**
 * The volumes of one site backup: each claim's current one, even if no claim or cluster exists. The claims' records,
 * etcd and the snapshots are saved at different moments, so they match only if no volume was switched in between.
 */
public final class BackupSelection {
    private static final String EXCLUDE = ". To back up everything else, use backup:create --allow-incomplete";
    private static final int MAX_REJECTED = 3; // for each volume, because each snapshot is copied and read

    private final ClusterReader reader;
    private final Jobs jobs;
    private final SnapshotCatalog catalog;
    private final Instant started = Instant.now();
    private final String name = Snapshot.newName(started);
    private final Set<String> earlierJobs;
    private final ClusterVolumes cluster;
    private final List<Volume> volumes;
    private final Map<Source, Snapshot> taken = new HashMap<>();
    private final Map<Source, Optional<Snapshot>> substitutes = new HashMap<>(); // empty if the volume is omitted
    private final Map<Source, String> gaps = new LinkedHashMap<>();
    private final Map<Source, Set<Digest>> rejected = new HashMap<>();

    /** Blocks on the API server, if there is a cluster. */
    public BackupSelection(ClusterReader reader, Jobs jobs, SnapshotCatalog catalog) throws IOException {
        this.reader = reader;
        this.jobs = jobs;
        this.catalog = catalog;
        earlierJobs = jobs.all().stream()
                .filter(run -> run.finished() || run.state().isDecided())
                .map(Run::id)
                .collect(Collectors.toSet());
        cluster = reader.hasCluster() ? reader.live() : reader.afterDeletion();
        volumes = select(cluster.volumes());
        requireNoJob();
    }

    private List<Volume> select(VolumeIndex index) {
        return index.all().stream()
                .filter(volume -> volume.isCurrent()
                        && !cluster.policy().excludes(volume.source().namespace()))
                .toList();
    }

    public Instant started() {
        return started;
    }

    /** Like {@link #takeSnapshots}, but continues after a failure. See {@link #gaps}. */
    public void takeAvailableSnapshots(Snapshotter snapshotter) {
        record Batch(String namespace, HostId host, Trigger trigger) {}
        Map<Batch, List<Source>> batches = new LinkedHashMap<>();
        for (Volume volume : volumes) {
            Source source = volume.source();
            if (isReadable(volume)) {
                Batch batch = new Batch(
                        source.namespace(), source.host(), volume.isBound() ? Trigger.TRANSFER : Trigger.RELEASED);
                batches.computeIfAbsent(batch, key -> new ArrayList<>()).add(source);
            } else {
                substitute(source, "The volume was unavailable on " + cluster.name(source.host()));
            }
        }
        batches.forEach((batch, sources) -> {
            try {
                take(snapshotter, sources, batch.trigger());
            } catch (IOException e) {
                sources.forEach(source -> substitute(source, SnapshotRefusals.detail(e)));
            }
        });
    }

    /** Returns what is missing or outdated. */
    public List<String> gaps() {
        return List.copyOf(gaps.values());
    }

    /** Drops a snapshot that cannot be backed up. Returns its substitute, or empty if the volume is omitted. */
    public Optional<Snapshot> reject(Snapshot snapshot, String reason) {
        rejected.computeIfAbsent(snapshot.source(), key -> new HashSet<>()).add(snapshot.root());
        return substitute(snapshot.source(), reason);
    }

    /** Selects the newest snapshot that a reachable host has, and records the consequence. */
    private Optional<Snapshot> substitute(Source volume, String reason) {
        Set<Digest> unusable = rejected.getOrDefault(volume, Set.of());
        Optional<Snapshot> last = catalog.index().ofVolume(volume.volume()).stream()
                .filter(one -> unusable.size() < MAX_REJECTED && !unusable.contains(one.root()))
                .filter(catalog.copies()::isAvailable)
                .findFirst();
        substitutes.put(volume, last);
        String state = last.map(one -> "lacks the changes since " + one.time().truncatedTo(ChronoUnit.SECONDS))
                .orElse("is not in the backup");
        gaps.put(volume, "The volume of %s %s. %s.".formatted(volume.claim(), state, reason));
        return last;
    }

    /** Blocks until every volume has a snapshot of its present state. */
    public void takeSnapshots(Snapshotter snapshotter) throws IOException {
        for (Volume volume : volumes) {
            requireAvailable(volume);
        }
        for (String namespace :
                cluster.covered().stream().map(Source::namespace).distinct().toList()) {
            takeInUse(namespace, snapshotter);
        }
        for (Volume volume : volumes) {
            if (!volume.isBound() && isReadable(volume)) {
                take(snapshotter, List.of(volume.source()), Trigger.RELEASED);
            }
        }
    }

    private boolean isReadable(Volume volume) {
        return (volume.fault() == Fault.NONE || volume.fault() == Fault.MISBOUND)
                && cluster.copies().isReachable(volume.source().host())
                && !cluster.awaitsBackup(volume.source());
    }

    /** An unused volume does not change, so its last snapshot has the same data. */
    private void requireAvailable(Volume volume) throws IOException {
        Source source = volume.source();
        boolean hasLastState = !volume.isBound()
                && volume.fault() != Fault.SUPERSEDED
                && (cluster.snapshots().newestIs(source, Trigger.RELEASED) || cluster.awaitsBackup(source));
        if (!isReadable(volume) && !hasLastState) {
            boolean mayReturn = volume.fault() == Fault.NONE && !cluster.isGone(source.host());
            throw new RefusedException(
                    mayReturn ? SnapshotRefusals.AGENT_DOWN : SnapshotRefusals.FAILED,
                    "The volume of %s on %s is unavailable".formatted(source.claim(), cluster.name(source.host()))
                            + EXCLUDE);
        }
    }

    /** A job can wait indefinitely for a pod or a finalizer, so the backup must not wait for one that binds claims. */
    private void takeBound(String namespace, Snapshotter snapshotter) throws IOException {
        if (jobs.running(namespace).filter(run -> run.state().isDecided()).isPresent()) {
            snapshotter.take(cluster.volumes().bound(namespace), name, Trigger.TRANSFER, this::requireNoJob);
            return;
        }
        jobs.awaitIdle(namespace, () -> {
            reader.freshState(); // throws during an outage of the API
            requireNoJob();
        });
        Job job = Job.snapshot(namespace, name, Trigger.TRANSFER);
        String id = jobs.start(Jobs.newId(), job, Actor.SYSTEM).id();
        jobs.awaitSuccess(id, namespace, reader::cached);
    }

    private void takeInUse(String namespace, Snapshotter snapshotter) throws IOException {
        try {
            takeBound(namespace, snapshotter);
        } catch (RefusedException e) {
            if (!SnapshotRefusals.isFinal(e)) {
                throw e;
            }
            throw new RefusedException(
                    SnapshotRefusals.FAILED, "Cannot take a snapshot of " + namespace + ". " + e.detail() + EXCLUDE, e);
        }
        requireTaken(cluster.volumes().bound(namespace)); // the job skips a volume whose claim has been deleted
    }

    private void take(Snapshotter snapshotter, List<Source> sources, Trigger trigger) throws IOException {
        snapshotter.take(sources, name, trigger, () -> {});
        requireTaken(sources);
    }

    private void requireTaken(List<Source> sources) throws RefusedException {
        for (Source source : sources) {
            taken.put(source, catalog.index().named(source, name).orElseThrow(() -> changed(source)));
        }
    }

    /**
     * Returns the newest snapshot of each volume, or its substitute. Needs no API server.
     *
     * @throws RefusedException {@link BackupPart#BUSY} if a volume has been created, switched or erased;
     *     {@link SnapshotRefusals#FAILED} if its snapshot has been deleted
     */
    public List<Snapshot> snapshots() throws RefusedException {
        requireNoJob();
        requireSameVolumes();
        SnapshotIndex index = catalog.index();
        List<Snapshot> selected = new ArrayList<>();
        for (Volume volume : volumes) {
            Source source = volume.source();
            if (substitutes.containsKey(source)) {
                substitutes.get(source).ifPresent(selected::add);
            } else {
                selected.add(newest(index, source));
            }
        }
        return selected;
    }

    /** The backup's own snapshot may have expired, but an earlier one would lack writes. */
    private Snapshot newest(SnapshotIndex index, Source volume) throws RefusedException {
        long required = Optional.ofNullable(taken.get(volume))
                .or(() -> cluster.snapshots().newest(volume)) // the last state of an unreadable volume
                .map(Snapshot::number)
                .orElse(0L);
        return index.newest(volume)
                .filter(newest -> newest.number() >= required)
                .orElseThrow(() -> new RefusedException(
                        SnapshotRefusals.FAILED,
                        "The snapshot of " + volume.claim() + " was deleted during the backup"));
    }

    /** Even a cancelled job counts, because it would continue in the restored site. */
    private void requireNoJob() throws RefusedException {
        for (Run<Job> run : jobs.all()) {
            if (run.state().type() != Job.Type.SNAPSHOT && !earlierJobs.contains(run.id())) {
                String advice = run.finished() || run.state().isDecided()
                        ? "ran during the backup"
                        : "is running. If you cannot wait for it, run op:cancel " + run.id();
                throw new RefusedException(BackupPart.BUSY, "\"" + run.state().title() + "\" " + advice);
            }
        }
    }

    private void requireSameVolumes() throws RefusedException {
        Set<Source> current =
                select(reader.recorded()).stream().map(Volume::source).collect(Collectors.toCollection(HashSet::new));
        for (Volume volume : volumes) {
            boolean recorded = current.remove(volume.source());
            if (!recorded && volume.fault() != Fault.MISSING) { // an erased volume is listed only through its claim
                throw changed(volume.source());
            }
        }
        if (!current.isEmpty()) {
            throw changed(current.iterator().next());
        }
    }

    private static RefusedException changed(Source volume) {
        return new RefusedException(
                BackupPart.BUSY,
                "The volume of " + volume.claim() + " was created, replaced or deleted during the backup");
    }
}
