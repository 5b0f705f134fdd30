package org.bowline.snapshots.control;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.VolumeSnapshots.Watcher;
import org.bowline.snapshots.node.NodeTasks;
import org.bowline.snapshots.state.Copies;
import org.bowline.snapshots.state.Job;
import org.bowline.snapshots.state.Job.Phase;
import org.bowline.snapshots.state.Jobs;
import org.bowline.snapshots.state.Snapshot;
import org.bowline.snapshots.state.Snapshot.Trigger;
import org.bowline.snapshots.state.SnapshotCatalog;
import org.bowline.snapshots.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The state machine of a job.
 *
 * <pre>
 * PREPARING  takes the snapshot, or copies the data to the new volume's host, while the pods run
 * STOPPING   blocks the claims and stops their pods; a move then copies the last changes
 * SWITCHING  binds the claims to the new volumes or, after a failure, to the old ones
 * </pre>
 *
 * <p>Thread-safe, but only one thread may advance each job.
 */
@Component(service = JobSteps.class)
public final class JobSteps {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final Duration COPY_WAIT = Duration.ofMinutes(10); // the copies then continue in the background
    private static final int MAX_ATTEMPTS = 90; // long enough for an agent to restart

    private final KubernetesAccess kubernetes;
    private final SnapshotCatalog catalog;
    private final Jobs jobs;
    private final Snapshotter snapshotter;
    private final NodeTasks tasks;

    private interface ClaimStep {
        boolean run(ClaimSwitch claim, boolean hostGone) throws IOException;
    }

    @Activate
    public JobSteps(
            @Reference KubernetesAccess kubernetes,
            @Reference SnapshotCatalog catalog,
            @Reference Jobs jobs,
            @Reference Snapshotter snapshotter,
            @Reference NodeTasks tasks) {
        this.kubernetes = kubernetes;
        this.catalog = catalog;
        this.jobs = jobs;
        this.snapshotter = snapshotter;
        this.tasks = tasks;
    }

    /** Runs the current phase, and commits the next one. If this throws, the phase must be repeated. */
    void advance(Job job, Watcher watcher) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                jobs.replace(
                        job,
                        switch (job.phase()) {
                            case PREPARING -> prepare(job, watcher);
                            case STOPPING -> stop(job, watcher);
                            default -> bind(job, watcher);
                        });
                return;
            } catch (IOException e) {
                watcher.check();
                if (job.phase() == Phase.SWITCHING) {
                    throw e; // giving up would leave the claims blocked
                }
                if (SnapshotRefusals.isFinal(e) || attempt == MAX_ATTEMPTS) {
                    jobs.fail(job, SnapshotRefusals.detail(e));
                    return;
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    private Job prepare(Job job, Watcher watcher) throws IOException {
        if (job.type() == Job.Type.SNAPSHOT) {
            snapshotter.take(snapshotter.cluster().bound(job.namespace()), job.snapshot(), job.trigger(), watcher);
            catalog.setFailure(job.namespace(), "");
            if (job.trigger() == Trigger.MANUAL) {
                awaitCopies(job, watcher);
            }
            return job.with(Phase.FINISHED, "");
        }
        if (job.type() == Job.Type.MOVE) {
            String name = job.id() + "-first";
            snapshotter.take(job.items().stream().map(Job.Item::from).toList(), name, Trigger.TRANSFER, watcher);
            for (Job.Item item : job.items()) {
                tasks.restore(item.to().host(), job.id(), snapshotter.get(item.from(), name), null, watcher);
            }
        } else {
            createVolumes(job, watcher);
            for (Job.Item item : job.items()) {
                if (job.actor().equals(Actor.SYSTEM)
                        && data(job, item).trigger() != Trigger.BACKUP
                        && !snapshotter.cluster().isGone(item.from().host())) {
                    return job.with(Phase.FINISHED, "The volume's host has returned, so its data stays in use");
                }
            }
        }
        return job.with(Phase.STOPPING, "");
    }

    /** Waits until each holder has its copy, has reported a problem, or is unreachable. */
    private void awaitCopies(Job job, Watcher watcher) throws IOException {
        for (long start = System.nanoTime(); System.nanoTime() - start < COPY_WAIT.toNanos(); ) {
            Copies copies = catalog.copies();
            if (catalog.inNamespace(job.namespace()).stream()
                    .filter(one -> one.name().equals(job.snapshot()))
                    .allMatch(one -> one.holders().keySet().stream()
                            .allMatch(host -> copies.of(one).contains(host)
                                    || !copies.problem(host).isEmpty()))) {
                return;
            }
            watcher.check();
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private Job stop(Job job, Watcher watcher) throws IOException {
        String failure = forEachClaim(job, watcher, ClaimSwitch::stopPods);
        if (failure.isEmpty() && job.type() == Job.Type.MOVE) {
            snapshotter.take(
                    job.items().stream().map(Job.Item::from).toList(), job.id() + "-last", Trigger.RELEASED, watcher);
            createVolumes(job, watcher);
        }
        if (failure.isEmpty()) { // the new volumes are protected from their start
            Map<Snapshot.Source, Snapshot.Contents> initial = new HashMap<>();
            for (Job.Item item : job.items()) {
                initial.put(item.to(), data(job, item).contents().at(Instant.now()));
            }
            snapshotter.record(initial, job.id(), Trigger.TRANSFER);
        }
        return job.with(Phase.SWITCHING, failure);
    }

    private Snapshot data(Job job, Job.Item item) throws RefusedException {
        return job.type() == Job.Type.MOVE
                ? snapshotter.get(item.from(), job.id() + "-last")
                : catalog.get(item.snapshot());
    }

    private void createVolumes(Job job, Watcher watcher) throws IOException {
        for (Job.Item item : job.items()) {
            tasks.restore(item.to().host(), job.id(), data(job, item), item.to(), watcher);
        }
    }

    private Job bind(Job job, Watcher watcher) throws IOException {
        boolean failed = !job.failure().isEmpty();
        if (failed) { // the old volumes are about to change again, and the new ones are never used
            catalog.edit(edit -> catalog.find(
                            one -> List.of(job.id(), job.id() + "-last").contains(one.name()))
                    .forEach(edit::remove));
        }
        String failure = forEachClaim(
                job,
                watcher,
                (claim, gone) ->
                        claim.bind(failed ? claim.item().from() : claim.item().to(), gone));
        if (!failed) {
            catalog.setFailure(job.namespace(), "");
        }
        return job.with(Phase.FINISHED, failed ? job.failure() : failure);
    }

    /** Repeats a step until it has ended for every claim. Returns a failure, or an empty string. */
    private String forEachClaim(Job job, Watcher watcher, ClaimStep step) throws IOException {
        List<Job.Item> pending = new ArrayList<>(job.items());
        String failure = "";
        while (!pending.isEmpty()) {
            ClusterVolumes cluster = snapshotter.cluster();
            for (Job.Item item : List.copyOf(pending)) {
                watcher.check();
                try {
                    if (step.run(
                            new ClaimSwitch(kubernetes.client(), item),
                            cluster.isGone(item.from().host()))) {
                        pending.remove(item);
                    }
                } catch (RefusedException e) {
                    if (!SnapshotRefusals.isFinal(e)) {
                        throw e;
                    }
                    failure = e.detail();
                    pending.remove(item);
                }
            }
            LockSupport.parkNanos(pending.isEmpty() ? 0 : POLL.toNanos());
        }
        return failure;
    }
}
