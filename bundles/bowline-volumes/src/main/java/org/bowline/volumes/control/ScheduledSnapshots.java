package org.bowline.volumes.control;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.NamedThreads;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.control.Schedule.Task;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.state.SnapshotRefusals;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the snapshots that the {@link Schedule} asks for. They are not jobs, because they must neither block a restore
 * nor fill the list of operations.
 *
 * <p>Only one thread may call {@link #startDue}. Owns a thread {@code bowline-snapshots-work} for each running task, so
 * the owner must close it.
 */
final class ScheduledSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledSnapshots.class);
    private static final Duration FIRST_RETRY = Duration.ofMinutes(1);
    private static final Duration MAX_RETRY = Duration.ofMinutes(10);
    private static final Duration CHANGE_POLL = Duration.ofSeconds(2);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final SnapshotCatalog catalog;
    private final Jobs jobs;
    private final Snapshotter snapshotter;
    private final Runnable onTaskEnded;
    private final Map<Task, Thread> running = new ConcurrentHashMap<>();
    private final Map<Task, Backoff> attempts = new HashMap<>();

    ScheduledSnapshots(SnapshotCatalog catalog, Jobs jobs, Snapshotter snapshotter, Runnable onTaskEnded) {
        this.catalog = catalog;
        this.jobs = jobs;
        this.snapshotter = snapshotter;
        this.onTaskEnded = onTaskEnded;
    }

    /** Starts the tasks that can run now. Returns when to call again, unless a task or a job ends sooner. */
    Duration startDue(Schedule schedule) {
        Duration next = ReconcileLoop.IDLE;
        Set<Task> due = new HashSet<>();
        for (Schedule.Upcoming upcoming : schedule.snapshots()) {
            if (upcoming.isDue()) {
                due.add(upcoming.task());
                next = ReconcileLoop.min(next, tryStart(upcoming.task()));
            } else {
                next = ReconcileLoop.min(next, upcoming.delay());
            }
        }
        attempts.keySet().retainAll(due);
        return next;
    }

    private Duration tryStart(Task task) {
        if (jobs.running(task.namespace()).isPresent()
                || running.keySet().stream().anyMatch(task::conflictsWith)) {
            return ReconcileLoop.IDLE;
        }
        if (jobs.applicationChange(task.namespace()).isPresent()) { // the data may belong to either version
            return CHANGE_POLL;
        }
        // The first attempt at a last snapshot also fails if the volume is being erased.
        boolean reportFailure = task.trigger() == Trigger.SCHEDULED || attempts.containsKey(task);
        Backoff backoff = attempts.computeIfAbsent(task, key -> new Backoff(System::nanoTime, FIRST_RETRY, MAX_RETRY));
        if (backoff.isDue()) {
            // An attempt counts as failed while its task stays due, so a slow clock cannot cause endless snapshots.
            backoff.recordFailure();
            Thread worker = new NamedThreads("bowline-snapshots-work").newThread(() -> run(task, reportFailure));
            running.put(task, worker);
            worker.start();
        }
        return backoff.remaining();
    }

    private void run(Task task, boolean reportFailure) {
        try {
            if (task.trigger() == Trigger.RECOVERED) {
                takeUnrecorded(task.volumes().get(0));
            } else {
                take(task, reportFailure);
            }
        } catch (IOException e) {
            LOG.info("Stopped the snapshot of {}: {}", task.namespace(), SnapshotRefusals.detail(e));
        } finally {
            running.remove(task);
            onTaskEnded.run();
        }
    }

    /** Only its host vouches for the volume, so the result does not affect the status of the namespace. */
    private void takeUnrecorded(Source volume) throws IOException {
        if (catalog.index()
                .ofUnrecorded(volume)
                .filter(catalog.copies()::hasLinkedKeyHolder)
                .isEmpty()) {
            snapshotter.take(
                    List.of(volume),
                    SnapshotIndex.nameForUnrecorded(volume),
                    Trigger.RECOVERED,
                    () -> checkMayContinue(volume.namespace()));
        }
    }

    private void take(Task task, boolean reportFailure) throws IOException {
        String namespace = task.namespace();
        try {
            String name = Snapshot.newName(Instant.now());
            snapshotter.take(task.volumes(), name, task.trigger(), () -> checkMayContinue(namespace));
            catalog.setFailure(namespace, "");
        } catch (IOException | RuntimeException e) {
            checkMayContinue(namespace); // an interruption is not a failure
            LOG.warn("Cannot take a snapshot of {}; will retry: {}", namespace, SnapshotRefusals.detail(e));
            if (reportFailure) {
                catalog.setFailure(namespace, "The last snapshot failed. " + SnapshotRefusals.detail(e));
            }
        }
    }

    private void checkMayContinue(String namespace) throws IOException {
        if (Thread.currentThread().isInterrupted() || !jobs.voters().isFirst()) {
            throw new InterruptedIOException("this node no longer runs the schedule");
        }
        if (jobs.running(namespace).isPresent()
                || jobs.applicationChange(namespace).isPresent()) {
            throw new InterruptedIOException("an operation on its volumes has started");
        }
    }

    void close() {
        running.values().forEach(Thread::interrupt);
        running.values().forEach(worker -> NamedThreads.join(worker, STOP_TIMEOUT));
    }
}
