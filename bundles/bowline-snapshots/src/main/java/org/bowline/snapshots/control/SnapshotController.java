package org.bowline.snapshots.control;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.NamedThreads;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.driver.kubernetes.api.VolumeSnapshots.Watcher;
import org.bowline.snapshots.state.Copies;
import org.bowline.snapshots.state.Job;
import org.bowline.snapshots.state.Jobs;
import org.bowline.snapshots.state.Policy;
import org.bowline.snapshots.state.Snapshot;
import org.bowline.snapshots.state.Snapshot.Source;
import org.bowline.snapshots.state.Snapshot.Trigger;
import org.bowline.snapshots.state.SnapshotCatalog;
import org.bowline.snapshots.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs jobs, scheduled snapshots, automatic restores and retention. It is active on the first control-plane node whose
 * API server runs.
 *
 * <p>Owns the thread {@code bowline-snapshots}, and one {@code bowline-snapshots-work} thread for each busy namespace.
 */
@Component(
        immediate = true,
        service = {})
public final class SnapshotController {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotController.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final Duration FIRST_SNAPSHOT = Duration.ofMinutes(1); // lets a new database initialise itself
    private static final Duration EVICTION_DELAY = Duration.ofMinutes(2); // lets a host collect its garbage first
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private interface Work {
        void run(Watcher watcher) throws IOException;
    }

    private final KubernetesAccess kubernetes;
    private final Group group;
    private final SnapshotCatalog catalog;
    private final Jobs jobs;
    private final Snapshotter snapshotter;
    private final VolumePlanner planner;
    private final JobSteps steps;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-snapshots", this::round);
    private final Map<String, Thread> workers = new ConcurrentHashMap<>(); // by namespace
    private final List<Subscription> subscriptions;

    // Confined to the loop's thread.
    private final Map<Source, Backoff> attempts = new HashMap<>();
    private final Map<HostId, Long> goneSince = new HashMap<>();
    private final Map<HostId, Long> fullSince = new HashMap<>();

    @Activate
    public SnapshotController(
            @Reference KubernetesAccess kubernetes,
            @Reference Group group,
            @Reference SnapshotCatalog catalog,
            @Reference Jobs jobs,
            @Reference Snapshotter snapshotter,
            @Reference VolumePlanner planner,
            @Reference JobSteps steps) {
        this.kubernetes = kubernetes;
        this.group = group;
        this.catalog = catalog;
        this.jobs = jobs;
        this.snapshotter = snapshotter;
        this.planner = planner;
        this.steps = steps;
        subscriptions = List.of(
                group.watch(() -> kubernetes.clusterId().ifPresent(id -> loop.wake())),
                kubernetes.guardRemoval(this::moveVolumesOff));
        loop.start();
    }

    @Deactivate
    void close() {
        subscriptions.forEach(Subscription::close);
        loop.close(STOP_TIMEOUT);
        workers.values().forEach(Thread::interrupt);
        workers.values().forEach(worker -> NamedThreads.join(worker, STOP_TIMEOUT));
    }

    private void checkActive() throws IOException {
        GroupView view = group.view();
        RefusedException.throwIf(view.cannotChange(Instant.now()));
        Copies copies = catalog.copies(); // a node reports only while this module runs on it
        Optional<HostId> first = kubernetes.nodes().stream()
                .filter(Node::servesApi)
                .map(Node::host)
                .filter(view.voters()::contains)
                .filter(copies::isReachable)
                .findFirst();
        if (Thread.currentThread().isInterrupted() || !first.equals(Optional.of(view.self()))) {
            throw new IOException("another node controls the snapshots");
        }
    }

    private Duration round() {
        try {
            checkActive();
            Set<String> busy = new HashSet<>(workers.keySet());
            for (Job job : jobs.all()) {
                if (!job.finished() && busy.add(job.namespace())) {
                    start(job.namespace(), Optional.of(job), watcher -> steps.advance(job, watcher));
                }
            }
            ClusterVolumes cluster = snapshotter.cluster();
            Policy policy = snapshotter.policy();
            goneSince.keySet().removeIf(host -> !cluster.isGone(host));
            for (String namespace : cluster.namespaces()) {
                if (jobs.running(namespace).isEmpty()
                        && !restoreIfDue(namespace, cluster, policy)
                        && !busy.contains(namespace)) {
                    snapshotIfDue(namespace, cluster, policy);
                }
            }
            placeCopies(cluster, policy);
        } catch (IOException e) {
            goneSince.clear();
            LOG.trace("Not controlling the snapshots: {}", e.toString());
        }
        return kubernetes.clusterId().isEmpty() ? ReconcileLoop.IDLE : INTERVAL;
    }

    /** @param job the work stops when the namespace's running job is no longer this one */
    private void start(String namespace, Optional<Job> job, Work work) {
        Watcher watcher = () -> {
            checkActive();
            if (!jobs.running(namespace).equals(job)) {
                throw new IOException("an operation was started or cancelled");
            }
        };
        Thread worker = new NamedThreads("bowline-snapshots-work").newThread(() -> {
            try {
                work.run(watcher);
            } catch (IOException | RuntimeException e) {
                LOG.warn("The work on the volumes of {} was interrupted: {}", namespace, e.toString());
                LockSupport.parkNanos(INTERVAL.toNanos());
            } finally {
                workers.remove(namespace);
                loop.wake();
            }
        });
        workers.put(namespace, worker);
        worker.start();
    }

    private Optional<Snapshot> newest(Source volume) {
        return catalog.ofVolume(volume.volume()).stream().findFirst();
    }

    private boolean newestIs(Source volume, Trigger trigger) {
        return newest(volume).filter(one -> one.trigger() == trigger).isPresent();
    }

    private static boolean hasLasted(Map<HostId, Long> since, HostId host, Duration time) {
        return System.nanoTime() - since.computeIfAbsent(host, key -> System.nanoTime()) > time.toNanos();
    }

    private boolean restoreIfDue(String namespace, ClusterVolumes cluster, Policy policy) throws IOException {
        Predicate<HostId> lost = host -> cluster.isGone(host)
                && !cluster.copies().isReachable(host)
                && hasLasted(goneSince, host, policy.autoRestoreDelay());
        Predicate<Source> due = volume -> newestIs(volume, Trigger.BACKUP)
                || policy.autoRestore().contains(namespace)
                        && lost.test(volume.host())
                        && newest(volume).isPresent();
        try {
            if (cluster.bound(namespace).stream().anyMatch(due)) {
                startJob(Job.Type.RESTORE, namespace, due);
                return true;
            }
        } catch (RefusedException e) {
            catalog.setFailure(namespace, "The automatic restore failed. " + e.detail());
        }
        return false;
    }

    private void startJob(Job.Type type, String namespace, Predicate<Source> volumes) throws IOException {
        RefusedException.throwIf(jobs.recentFailure(namespace, type, MAX_RETRY_DELAY)
                .map(failure -> new Reason(SnapshotRefusals.FAILED, failure)));
        Job job = planner.plan(new VolumePlanner.Request(type, namespace, volumes, "", ""))
                .job(Job.newId(), Actor.SYSTEM);
        jobs.start(job);
        LOG.info("Started \"{}\"", job.title());
    }

    private void snapshotIfDue(String namespace, ClusterVolumes cluster, Policy policy) {

        List<Source> bound = cluster.bound(namespace).stream()
                .filter(one -> cluster.copies().isReachable(one.host()) && !newestIs(one, Trigger.BACKUP))
                .toList();
        List<Source> overdue = cluster.volumes().stream()
                .filter(one ->
                        bound.contains(one.source()) && !policy.excluded().contains(namespace))
                .filter(one -> newest(one.source())
                        .map(last -> last.age().compareTo(policy.interval()) >= 0)
                        .orElse(Duration.between(one.created(), Instant.now())
                                        .abs()
                                        .compareTo(FIRST_SNAPSHOT)
                                >= 0))
                .map(ClusterVolumes.Volume::source)
                .toList();
        List<String> existing =
                kubernetes.volumes().stream().map(KubernetesAccess.Volume::name).toList();
        List<Source> replaced = cluster.replaced().stream()
                .filter(one -> one.namespace().equals(namespace)
                        && existing.contains(one.volume())
                        && cluster.copies().isReachable(one.host())
                        && !newestIs(one, Trigger.RELEASED))
                .toList();
        attempts.keySet()
                .removeIf(
                        one -> one.namespace().equals(namespace) && !overdue.contains(one) && !replaced.contains(one));
        if (!beginAttempt(overdue).isEmpty()) {
            take(bound, Trigger.SCHEDULED);
        } else { // a snapshot has only one volume of each claim
            Set<String> claims = new HashSet<>();
            take(
                    beginAttempt(replaced).stream()
                            .filter(one -> claims.add(one.claim()))
                            .toList(),
                    Trigger.RELEASED);
        }
    }

    /**
     * Returns the volumes that are not waiting for a retry. Each attempt counts as failed until its snapshot is listed.
     */
    private List<Source> beginAttempt(List<Source> volumes) {
        List<Source> due = volumes.stream()
                .filter(one -> attempts.computeIfAbsent(
                                one, key -> new Backoff(System::nanoTime, FIRST_SNAPSHOT, MAX_RETRY_DELAY))
                        .isDue())
                .toList();
        due.forEach(one -> attempts.get(one).recordFailure());
        return due;
    }

    private void take(List<Source> volumes, Trigger trigger) {
        if (volumes.isEmpty()) {
            return;
        }
        String namespace = volumes.get(0).namespace();
        start(namespace, Optional.empty(), watcher -> {
            try {
                snapshotter.take(volumes, catalog.newName(namespace), trigger, watcher);
                catalog.setFailure(namespace, "");
            } catch (IOException e) {
                watcher.check();
                LOG.warn("Cannot take a snapshot of {}; will retry: {}", namespace, SnapshotRefusals.detail(e));
                catalog.setFailure(namespace, "The last snapshot failed. " + SnapshotRefusals.detail(e));
            }
        });
    }

    private void placeCopies(ClusterVolumes cluster, Policy policy) throws IOException {
        fullSince.keySet().removeIf(host -> !cluster.copies().isFull(host));
        Set<HostId> evict = cluster.copies().reports().keySet().stream()
                .filter(host -> cluster.copies().isFull(host) && hasLasted(fullSince, host, EVICTION_DELAY))
                .collect(Collectors.toSet());
        fullSince.keySet().removeAll(evict);
        catalog.edit(edit -> new CopyPlacement(cluster, policy, evict)
                .place(catalog.find(one -> true))
                .forEach((snapshot, holders) -> {
                    if (!edit.isFull()
                            && jobs.running(snapshot.source().namespace()).isEmpty()) {
                        if (holders.isEmpty()) {
                            edit.remove(snapshot);
                        } else {
                            edit.assign(snapshot, holders);
                        }
                    }
                }));
    }

    /** Throws until a node that is being removed has no volumes in use. */
    private void moveVolumesOff(HostId host) throws IOException {
        for (Job job : jobs.all()) {
            if (!job.finished()
                    && job.items().stream()
                            .anyMatch(item -> List.of(
                                            item.from().host(), item.to().host())
                                    .contains(host))) {
                throw new IOException("Waiting for the operation \"" + job.title() + "\"");
            }
        }
        ClusterVolumes cluster = snapshotter.cluster();
        Predicate<Source> onHost = volume -> volume.host().equals(host);
        for (String namespace : cluster.namespaces()) {
            if (!snapshotter.policy().excluded().contains(namespace)
                    && cluster.bound(namespace).stream().anyMatch(onHost)) {
                try {
                    startJob(Job.Type.MOVE, namespace, onHost);
                } catch (RefusedException e) {
                    throw new IOException(
                            "Cannot move the volumes of %s yet. %s. To leave them behind, exclude the namespace from snapshots"
                                    .formatted(namespace, e.detail()),
                            e);
                }
                throw new IOException("Moving the volumes of " + namespace);
            }
        }
        for (Snapshot snapshot : catalog.assignedTo(host)) {
            if (cluster.copies().of(snapshot).equals(List.of(host))
                    && !snapshotter
                            .policy()
                            .excluded()
                            .contains(snapshot.source().namespace())) {
                throw new IOException("Waiting for another node to copy the snapshot %s of %s"
                        .formatted(snapshot.name(), snapshot.source().claim()));
            }
        }
    }
}
