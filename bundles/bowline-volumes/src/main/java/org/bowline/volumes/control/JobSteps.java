package org.bowline.volumes.control;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAction;
import org.bowline.base.operation.StepAttempt;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.node.NodeTasks;
import org.bowline.volumes.node.VolumeHosts;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Job.Phase;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Performs the {@linkplain Phase phases} of jobs. Thread-safe. */
@Component(service = JobSteps.class)
public final class JobSteps implements StepAction<Job> {
    private static final Set<Phase> BEFORE_SWITCH = Set.of(Phase.COPYING, Phase.STOPPING, Phase.FINALISING);
    // About 3 minutes if the claim is rejected, and 25 minutes if a pod or a finalizer blocks it.
    private static final int MAX_BIND_ATTEMPTS = 20;
    private static final Duration COPY_WAIT = Duration.ofMinutes(10); // the copies then continue in the background

    private final KubernetesAccess kubernetes;
    private final ClusterReader reader;
    private final SnapshotCatalog catalog;
    private final Snapshotter snapshotter;
    private final NodeTasks tasks;
    private final VolumeHosts hosts;
    private final ClaimBinder binder;
    private final Jobs jobs;

    @Activate
    public JobSteps(
            @Reference KubernetesAccess kubernetes,
            @Reference ClusterReader reader,
            @Reference SnapshotCatalog catalog,
            @Reference Snapshotter snapshotter,
            @Reference NodeTasks tasks,
            @Reference VolumeHosts hosts,
            @Reference ClaimBinder binder,
            @Reference Jobs jobs) {
        this.kubernetes = kubernetes;
        this.reader = reader;
        this.catalog = catalog;
        this.snapshotter = snapshotter;
        this.tasks = tasks;
        this.hosts = hosts;
        this.binder = binder;
        this.jobs = jobs;
    }

    @Override
    public Outcome<Job> perform(Run<Job> run, StepAttempt attempt) throws IOException {
        Job job = run.state();
        if (BEFORE_SWITCH.contains(job.phase()) && jobs.precedesTakeover(job)) {
            // The job may have been reverted in the lost part of the log, so its copies could lack later writes.
            return Outcome.failed("A takeover interrupted the operation. Start it again");
        }
        Optional<String> change = jobs.concurrentChange(run);
        if (change.isPresent()) {
            return Outcome.failed("\"" + change.get() + "\" began at the same time. The volumes were not changed");
        }
        return switch (job.phase()) {
            case SNAPSHOTTING -> takeSnapshot(run, attempt);
            case COPYING -> job.type() == Job.Type.MOVE ? copyForMove(run, attempt) : copyForRestore(run, attempt);
            case STOPPING -> stopPods(run, attempt);
            case FINALISING -> finalise(run, attempt);
            case SWITCHING -> switchVolumes(run, attempt);
            case STARTING -> awaitPods(run, attempt);
            case REVERTING -> revert(run, attempt);
        };
    }

    private Outcome<Job> takeSnapshot(Run<Job> run, StepAttempt attempt) throws IOException {
        Job job = run.state();
        List<Source> volumes = reader.live().volumes().bound(job.namespace());
        snapshotter.takeForJob(run.id(), volumes, job.snapshot(), job.trigger(), attempt::check);
        catalog.setFailure(job.namespace(), "");
        if (job.trigger() == Trigger.MANUAL) {
            long start = System.nanoTime();
            for (Source volume : volumes) {
                attempt.await(() -> catalog.copies().isSettled(named(volume, job.snapshot()))
                        || System.nanoTime() - start > COPY_WAIT.toNanos());
            }
        }
        return Outcome.finished(job);
    }

    private Outcome<Job> copyForMove(Run<Job> run, StepAttempt attempt) throws IOException {
        Job job = run.state();
        String name = run.id() + "-first";
        snapshotter.takeForJob(run.id(), job.oldVolumes(), name, Trigger.PRECOPY, attempt::check);
        for (Job.Item item : job.items()) {
            tasks.restore(
                    item.to().host(), run.id(), named(Objects.requireNonNull(item.from()), name), null, attempt::check);
        }
        return beginStopping(job);
    }

    private Outcome<Job> copyForRestore(Run<Job> run, StepAttempt attempt) throws IOException {
        createVolumes(run, attempt);
        for (Job.Item item : run.state().items()) {
            boolean forLostHost = run.actor().equals(Actor.SYSTEM)
                    && run.state().type() == Job.Type.RESTORE
                    && data(run, item).trigger() != Trigger.BACKUP;
            if (forLostHost && !isHostGone(item)) {
                return Outcome.failed("The volume's host has returned, so its data stays in use");
            }
        }
        return beginStopping(run.state());
    }

    /** Repeats the plan's check, because copying can take hours. */
    private Outcome<Job> beginStopping(Job job) throws IOException {
        new AdmissionCheck(kubernetes.api(), job.namespace())
                .check(job.items(), ClaimUsers.read(kubernetes.api(), job.namespace()));
        return Outcome.next(job.in(Phase.STOPPING));
    }

    private Outcome<Job> stopPods(Run<Job> run, StepAttempt attempt) throws IOException {
        Job job = run.state();
        List<Job.Item> items = new ArrayList<>(job.items());
        try {
            StepWait.untilNone(
                    run, attempt, () -> haveStopped(items, attempt) ? List.of() : describeWait(items, attempt));
        } catch (RefusedException e) {
            if (!SnapshotRefusals.isFinal(e)) {
                throw e;
            }
            return Outcome.next(job.with(items).in(Phase.REVERTING)).withFailure(e.detail());
        }
        return Outcome.next(job.in(Phase.FINALISING));
    }

    /** @param items loses the manifest of a claim that someone else has deleted, so that it stays deleted */
    private boolean haveStopped(List<Job.Item> items, StepAttempt attempt) throws IOException {
        boolean stopped = true;
        RefusedException failure = null;
        for (int index = 0; index < items.size(); index++) {
            try {
                stopped &= claim(items.get(index), attempt).stopPods();
            } catch (RefusedException e) {
                if (!SnapshotRefusals.isFinal(e)) {
                    throw e;
                }
                items.set(index, items.get(index).withoutClaim());
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return stopped;
    }

    private Outcome<Job> finalise(Run<Job> run, StepAttempt attempt) throws IOException {
        Job job = run.state();
        if (job.type() == Job.Type.MOVE) {
            for (Source volume : job.oldVolumes()) {
                // An etcd restore may have brought the pods back, and a pod that was deleted by force may still be
                // running.
                List<String> mounted = List.of(volume.claim() + " is still mounted on "
                        + reader.cached().name(volume.host()));
                StepWait.untilNone(
                        run,
                        attempt,
                        () -> haveStopped(new ArrayList<>(job.items()), attempt) && hosts.seal(volume)
                                ? List.of()
                                : mounted);
            }
            snapshotter.takeForJob(run.id(), job.oldVolumes(), lastSnapshot(run), Trigger.RELEASED, attempt::check);
            createVolumes(run, attempt);
        }
        Map<Source, Snapshot.Contents> initial = new HashMap<>();
        for (Job.Item item : job.items()) {
            if (job.type() != Job.Type.RESET) {
                initial.put(item.to(), data(run, item).contents().at(Instant.now()));
            }
        }
        requireNewVolumes(job);
        attempt.check();
        snapshotter.record(initial, firstSnapshot(run), Trigger.TRANSFER);
        return Outcome.next(job.in(Phase.SWITCHING)).along(binder.switchTo(job));
    }

    private Outcome<Job> switchVolumes(Run<Job> run, StepAttempt attempt) throws IOException {
        Job job = run.state();
        catalog.setFailure(job.namespace(), "");
        Set<String> failures = bind(run, job.items(), attempt);
        return failures.isEmpty()
                ? Outcome.next(job.in(Phase.STARTING))
                : Outcome.finished(job).withFailure(String.join(". ", failures));
    }

    private Outcome<Job> awaitPods(Run<Job> run, StepAttempt attempt) throws IOException {
        Job job = run.state();
        StepWait.untilNone(run, attempt, () -> isMisbound(job) ? List.of() : notReady(job));
        return isMisbound(job) ? Outcome.next(job.in(Phase.SWITCHING)) : Outcome.finished(job);
    }

    /** Returns whether an etcd restore has undone the switch. */
    private boolean isMisbound(Job job) throws IOException {
        for (Job.Item item : job.items()) {
            if (item.manifest() != null
                    && binder.read(item.to().claim())
                            .filter(ClaimBinder.Binding::hasRecordedVolume)
                            .flatMap(ClaimBinder.Binding::outdatedVolume)
                            .isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Fails if a new volume has been lost, so that the job is reverted or a restore can start at once. */
    private void requireNewVolumes(Job job) throws IOException {
        ClusterVolumes cluster = reader.cached();
        for (Job.Item item : job.items()) {
            if (cluster.isGone(item.to().host()) || cluster.awaitsBackup(item.to())) {
                throw new RefusedException(
                        SnapshotRefusals.FAILED,
                        "The volume of %s on %s has become unavailable"
                                .formatted(
                                        item.to().claim(),
                                        cluster.name(item.to().host())));
            }
        }
    }

    private List<String> notReady(Job job) throws IOException {
        requireNewVolumes(job);
        List<String> cached =
                new ClaimUsers(reader.freshState().pods().in(job.namespace()), List.of()).notReady(job.claims());
        return cached.isEmpty()
                ? ClaimUsers.read(kubernetes.api(), job.namespace()).notReady(job.claims())
                : cached;
    }

    private Outcome<Job> revert(Run<Job> run, StepAttempt attempt) throws IOException {
        // The new volumes are never used, and the old ones are about to change again.
        Set<String> obsolete = Set.of(firstSnapshot(run), lastSnapshot(run));
        Predicate<Snapshot> isObsolete = one -> obsolete.contains(one.name())
                && one.source().matches(run.state().namespace());
        // After a takeover, the lost part of the log may have switched, which makes these the newest copies.
        boolean keep = jobs.precedesTakeover(run.state());
        catalog.edit(edit -> {
            for (Snapshot snapshot : catalog.index().find(isObsolete)) {
                if (keep) {
                    edit.demote(snapshot);
                } else {
                    edit.remove(snapshot);
                }
            }
        });
        List<Job.Item> existing =
                run.state().items().stream().filter(item -> item.from() != null).toList();
        Set<String> failures = bind(run, existing, attempt);
        failures.remove(run.progress().failure());
        return Outcome.finished(run.state()).withFailure(String.join(". ", failures));
    }

    /** Binds every claim that can be bound, so that none stays blocked. Returns the failures of the others. */
    private Set<String> bind(Run<Job> run, List<Job.Item> items, StepAttempt attempt) throws IOException {
        List<Job.Item> pending = new ArrayList<>(items);
        Set<String> failures = new TreeSet<>();
        List<IOException> rejections = new ArrayList<>();
        StepWait.untilNone(run, attempt, () -> {
            for (Job.Item item : List.copyOf(pending)) {
                try {
                    ClaimSwitch claim = claim(item, attempt);
                    if (claim.bind()) {
                        pending.remove(item);
                    } else if (isOverdue(run) && claim.isStuck()) {
                        pending.remove(item);
                        failures.add("The claim %s cannot be bound while %s. It then gets its data automatically"
                                .formatted(item.to().claim(), claim.blockers().get(0)));
                    }
                } catch (IOException e) {
                    pending.remove(item);
                    if (SnapshotRefusals.isFinal(e)) {
                        failures.add(SnapshotRefusals.detail(e));
                    } else if (!AdmissionCheck.isRejection(e)) {
                        throw e;
                    } else if (mayGiveUp(run, item)) {
                        failures.add(
                                "The claim %s cannot be bound: %s. Its data is kept, and goes to the next claim with that name"
                                        .formatted(item.to().claim(), e.getMessage()));
                    } else {
                        rejections.add(e);
                    }
                }
            }
            return describeWait(pending, attempt);
        });
        if (!rejections.isEmpty()) {
            throw rejections.get(0);
        }
        return failures;
    }

    private static boolean isOverdue(Run<Job> run) {
        return run.progress().attempts() - run.progress().waits() >= MAX_BIND_ATTEMPTS;
    }

    /** A quota rejects a new claim for a moment, until it no longer counts the old one. */
    private boolean mayGiveUp(Run<Job> run, Job.Item item) throws IOException {
        return isOverdue(run)
                && ClaimBinder.readClaim(kubernetes.api(), item.to().claim())
                        .filter(ClaimSwitch::isBlocked)
                        .isEmpty();
    }

    private List<String> describeWait(List<Job.Item> items, StepAttempt attempt) throws IOException {
        List<String> reasons = new ArrayList<>();
        for (Job.Item item : items) {
            reasons.addAll(claim(item, attempt).blockers());
        }
        return reasons.isEmpty()
                ? items.stream()
                        .map(item -> "Kubernetes has not yet released or bound the claim "
                                + item.to().claim())
                        .toList()
                : reasons;
    }

    private ClaimSwitch claim(Job.Item item, StepAttempt attempt) throws IOException {
        return ClaimSwitch.of(kubernetes, reader.freshState(), binder, item, attempt);
    }

    private boolean isHostGone(Job.Item item) throws IOException {
        Source from = item.from();
        return from != null && reader.cached().isGone(from.host());
    }

    private void createVolumes(Run<Job> run, StepAttempt attempt) throws IOException {
        for (Job.Item item : run.state().items()) {
            if (run.state().type() == Job.Type.RESET) {
                attempt.check();
                hosts.create(item.to(), false);
            } else {
                tasks.restore(item.to().host(), run.id(), data(run, item), item.to(), attempt::check);
            }
        }
    }

    /** Returns the snapshot that a new volume is created from. */
    private Snapshot data(Run<Job> run, Job.Item item) throws RefusedException {
        return run.state().type() == Job.Type.MOVE
                ? named(Objects.requireNonNull(item.from()), lastSnapshot(run))
                : catalog.get(item.snapshot());
    }

    /** Returns the name of the snapshot that a move takes once the pods have stopped. */
    private static String lastSnapshot(Run<Job> run) {
        return Snapshot.nameFor(run.since(), run.id() + "-last");
    }

    /** Returns the name of the new volumes' first snapshot. */
    private static String firstSnapshot(Run<Job> run) {
        return Snapshot.nameFor(run.since(), run.id());
    }

    private Snapshot named(Source volume, String name) throws RefusedException {
        return catalog.index()
                .named(volume, name)
                .orElseThrow(() ->
                        new RefusedException(SnapshotRefusals.FAILED, "The snapshot " + name + " has been deleted"));
    }
}
