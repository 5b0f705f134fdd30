package org.bowline.volumes.control;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.base.operation.OperationRunner;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's jobs. On the first ready node, it also carries out the {@link Schedule} and the
 * {@link CopyPlacement}. Those rules are evaluated only when their input has changed or something is due. After the
 * deletion of the cluster, the leader only takes the last snapshots and applies the retention.
 *
 * <p>Owns the thread {@code bowline-snapshots}, an {@link OperationRunner} and the {@link ScheduledSnapshots}.
 */
@Component(
        immediate = true,
        service = {})
public final class SnapshotController {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotController.class);
    private static final Duration MAX_SLEEP = Duration.ofSeconds(30); // no event announces a jump of the clock
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);
    private static final Duration EVICTION_DELAY = Duration.ofMinutes(2); // lets a host collect its garbage first
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final Group group;
    private final ClusterReader reader;
    private final SnapshotCatalog catalog;
    private final Jobs jobs;
    private final Replacements replacements;
    private final OperationRunner<Job> runner;
    private final ScheduledSnapshots scheduled;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-snapshots", this::round);
    private final AtomicLong endedTasks = new AtomicLong();
    private final Subscription watch;

    // Confined to the loop's thread.
    private final HostTimers lostHosts;
    private final HostTimers fullHosts;
    private @Nullable Reconciled last;

    /** @param revision the group's revision, which covers the jobs */
    private record Input(long revision, long endedTasks, ClusterVolumes cluster) {}

    /** Nothing more is due for this input between the two times. */
    private record Reconciled(Input input, Instant from, Instant until) {
        boolean covers(Input current, Instant now) {
            return input.equals(current) && !now.isBefore(from) && now.isBefore(until);
        }
    }

    @Activate
    public SnapshotController(
            @Reference Group group,
            @Reference ClusterReader reader,
            @Reference SnapshotCatalog catalog,
            @Reference Jobs jobs,
            @Reference Snapshotter snapshotter,
            @Reference Replacements replacements,
            @Reference JobSteps steps) {
        this(group, reader, catalog, jobs, snapshotter, replacements, steps, System::nanoTime);
        runner.start();
        loop.start();
    }

    /** Runs no jobs; the caller runs each {@link #round}. */
    SnapshotController(
            Group group,
            ClusterReader reader,
            SnapshotCatalog catalog,
            Jobs jobs,
            Snapshotter snapshotter,
            Replacements replacements,
            JobSteps steps,
            LongSupplier nanoTime) {
        this.group = group;
        this.reader = reader;
        this.catalog = catalog;
        this.jobs = jobs;
        this.replacements = replacements;
        lostHosts = new HostTimers(nanoTime);
        fullHosts = new HostTimers(nanoTime);
        runner = new OperationRunner<>(jobs, steps);
        scheduled = new ScheduledSnapshots(catalog, jobs, snapshotter, this::onTaskEnded);
        watch = reader.watch(this::onChange);
    }

    @Deactivate
    void close() {
        watch.close();
        loop.close(STOP_TIMEOUT);
        jobs.voters().setReady(false);
        runner.close();
        scheduled.close();
    }

    private void onChange() {
        if (reader.hasCluster() || reader.hasRecords()) {
            loop.wake();
        }
    }

    private void onTaskEnded() {
        endedTasks.incrementAndGet();
        loop.wake();
    }

    Duration round() {
        Optional<Input> input = readInput();
        jobs.voters().setReady(input.isPresent());
        if (input.isEmpty() || !jobs.voters().isFirst()) {
            lostHosts.clear(); // a host may return unnoticed
            fullHosts.clear();
            last = null;
            return reader.hasCluster() ? MAX_SLEEP : ReconcileLoop.IDLE;
        }
        Instant now = Instant.now();
        if (last == null || !last.covers(input.get(), now)) {
            last = new Reconciled(
                    input.get(), now, now.plus(reconcile(input.get().cluster(), now)));
        }
        return ReconcileLoop.min(MAX_SLEEP, Duration.between(now, last.until()));
    }

    /** Returns empty unless this node has a running API server and a fresh cache, or leads after a deletion. */
    private Optional<Input> readInput() {
        GroupView view = group.view();
        if (!view.voter() || !(reader.hasCluster() || reader.hasRecords())) {
            return Optional.empty();
        }
        try {
            if (!reader.hasCluster()) {
                return Optional.of(new Input(view.revision(), endedTasks.get(), reader.afterDeletion()));
            }
            Input input = new Input(view.revision(), endedTasks.get(), reader.cached());
            return input.cluster().servesApi(view.self()) ? Optional.of(input) : Optional.empty();
        } catch (IOException e) {
            LOG.trace("This node cannot control the snapshots: {}", e.toString());
            return Optional.empty();
        }
    }

    /** Does what is due, and returns the time until more is. */
    private Duration reconcile(ClusterVolumes cluster, Instant now) {
        Schedule schedule = new Schedule(cluster, now);
        try {
            if (cluster.nodes().isEmpty()) {
                return ReconcileLoop.min(scheduled.startDue(schedule), placeCopies(cluster));
            }
            demoteLastSnapshots(cluster);
            Duration nextRestore = startRestores(schedule);
            Duration nextSnapshot = scheduled.startDue(schedule);
            Duration nextEviction = placeCopies(cluster);
            return Collections.min(List.of(nextRestore, nextSnapshot, nextEviction));
        } catch (IOException e) {
            LOG.warn("Cannot maintain the snapshots; will retry: {}", SnapshotRefusals.detail(e));
            return RETRY_DELAY;
        }
    }

    /**
     * A volume that is in use again has no last state. A move takes its last snapshot while the claim is still bound.
     */
    private void demoteLastSnapshots(ClusterVolumes cluster) throws IOException {
        Set<Source> bound = cluster.volumes().all().stream()
                .filter(Volume::isBound)
                .map(Volume::source)
                .collect(Collectors.toSet());
        catalog.edit(edit -> {
            List<Snapshot> outdated =
                    catalog.index().find(one -> one.trigger() == Trigger.RELEASED && bound.contains(one.source()));
            Set<String> busy = jobs.busyClaims();
            for (Snapshot snapshot : outdated) {
                if (!edit.isFull() && !busy.contains(snapshot.source().claim())) {
                    edit.demote(snapshot);
                }
            }
        });
    }

    private Duration startRestores(Schedule schedule) throws IOException {
        ClusterVolumes cluster = schedule.cluster();
        HostTimers.Reading lost =
                lostHosts.update(schedule.lostHosts(), cluster.policy().autoRestoreDelay());
        Duration next = lost.next();
        for (String namespace : cluster.volumes().namespaces()) {
            List<Source> due = schedule.restores(namespace, lost.expired());
            if (!due.isEmpty() && jobs.running(namespace).isEmpty()) {
                startRestore(namespace, due);
                next = ReconcileLoop.min(next, RETRY_DELAY);
            }
        }
        return next;
    }

    private void startRestore(String namespace, List<Source> volumes) throws IOException {
        try {
            List<Source> next = replacements.restorableFirst(namespace, volumes);
            replacements.startAutomatically(Job.Type.RESTORE, namespace, next::contains);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) { // must not stop the work on other namespaces
            if (e instanceof RefusedException refused && refused.reason().is(Refusal.NOT_FOUND)) {
                LOG.debug("The volumes of {} have already been replaced, which the cache will show", namespace);
            } else {
                catalog.setFailure(namespace, "The automatic restore failed. " + SnapshotRefusals.detail(e));
            }
        }
    }

    private Duration placeCopies(ClusterVolumes cluster) throws IOException {
        Copies copies = cluster.copies();
        Set<HostId> full =
                copies.reports().keySet().stream().filter(copies::isFull).collect(Collectors.toSet());
        HostTimers.Reading evict = fullHosts.update(full, EVICTION_DELAY);
        fullHosts.restart(evict.expired());
        catalog.edit(edit -> {
            CopyPlacement placement = new CopyPlacement(cluster.with(catalog.index()), evict.expired());
            apply(placement.place(), edit);
        });
        return full.isEmpty() ? ReconcileLoop.IDLE : ReconcileLoop.min(evict.next(), EVICTION_DELAY);
    }

    /** Skips the snapshots that a running job may need. Whatever does not fit follows in the next round. */
    private void apply(Map<Snapshot, Set<HostId>> placement, SnapshotCatalog.Edit edit) {
        Set<String> busy = jobs.unfinished().stream().map(Job::namespace).collect(Collectors.toSet());
        placement.forEach((snapshot, holders) -> {
            if (edit.isFull() || busy.contains(snapshot.source().namespace())) {
                return;
            }
            if (holders.isEmpty()) {
                edit.remove(snapshot);
            } else {
                edit.assign(snapshot, holders);
            }
        });
    }
}
