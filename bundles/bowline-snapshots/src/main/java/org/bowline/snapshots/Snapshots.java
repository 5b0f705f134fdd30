package org.bowline.snapshots;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Group;
import org.bowline.driver.kubernetes.api.VolumeSnapshots;
import org.bowline.driver.kubernetes.api.VolumeSnapshots.Watcher;
import org.bowline.snapshots.control.Snapshotter;
import org.bowline.snapshots.control.VolumePlanner;
import org.bowline.snapshots.control.VolumePlanner.Planned;
import org.bowline.snapshots.state.Copies;
import org.bowline.snapshots.state.Job;
import org.bowline.snapshots.state.Jobs;
import org.bowline.snapshots.state.Snapshot;
import org.bowline.snapshots.state.Snapshot.Trigger;
import org.bowline.snapshots.state.SnapshotCatalog;
import org.bowline.snapshots.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Lists, takes, restores and deletes snapshots for users and for other modules. The caller checks the user's role.
 *
 * <p>Thread-safe. Changes block on the API server and on the group's commit. Jobs continue in the background, and are
 * audited when they finish.
 */
@Component(service = {Snapshots.class, VolumeSnapshots.class})
public final class Snapshots implements VolumeSnapshots {
    private static final int MAX_MANUAL = 50; // for each namespace, because they never expire

    private final Group group;
    private final SnapshotCatalog catalog;
    private final Jobs jobs;
    private final Snapshotter snapshotter;
    private final VolumePlanner planner;
    private final Audit audit;

    private interface JobFactory {
        Job create() throws IOException;
    }

    @Activate
    public Snapshots(
            @Reference Group group,
            @Reference SnapshotCatalog catalog,
            @Reference Jobs jobs,
            @Reference Snapshotter snapshotter,
            @Reference VolumePlanner planner,
            @Reference Audit audit) {
        this.group = group;
        this.catalog = catalog;
        this.jobs = jobs;
        this.snapshotter = snapshotter;
        this.planner = planner;
        this.audit = audit;
    }

    /**
     * Returns snapshots, newest first. Works on any host.
     *
     * @param target a namespace, {@code namespace/claim}, or an empty string for all
     */
    public List<SnapshotRow> list(String target) {
        Copies copies = catalog.copies();
        return catalog.find(one -> target.isEmpty() || matches(target, one.source())).stream()
                .map(one -> SnapshotRow.of(one, copies.of(one), group.view()::name))
                .toList();
    }

    private static boolean matches(String target, Snapshot.Source volume) {
        return target.equals(volume.namespace()) || target.equals(volume.claim());
    }

    /** Starts a manual snapshot. */
    public Job take(String namespace, Actor actor) throws IOException {
        if (snapshotter.cluster().bound(namespace).isEmpty()) {
            throw new RefusedException(
                    Refusal.NOT_FOUND,
                    "The namespace " + DisplayName.sanitise(namespace, 63) + " has no volumes in use; see volume:list");
        }
        if (catalog.inNamespace(namespace).stream()
                        .filter(one -> one.trigger() == Trigger.MANUAL)
                        .map(Snapshot::name)
                        .distinct()
                        .count()
                >= MAX_MANUAL) {
            throw new RefusedException(
                    SnapshotRefusals.FAILED,
                    "%s already has %d manual snapshots. Delete one first".formatted(namespace, MAX_MANUAL));
        }
        return start(Job.snapshot(Job.newId(), namespace, catalog.newName(namespace), Trigger.MANUAL, actor));
    }

    /**
     * Plans a restore or a move; see {@link VolumePlanner.Request}.
     *
     * @param target a namespace, or {@code namespace/claim}
     */
    public Planned plan(Job.Type type, String target, String snapshot, String node) throws IOException {
        String namespace = target.replaceFirst("/.*", "");
        requireIdle(namespace);
        return planner.plan(
                new VolumePlanner.Request(type, namespace, volume -> matches(target, volume), snapshot, node));
    }

    public Job start(Job job) throws IOException {
        jobs.start(job);
        return job;
    }

    private void requireIdle(String namespace) throws RefusedException {
        RefusedException.throwIf(jobs.running(namespace).map(job -> new Reason(SnapshotRefusals.BUSY, job.title())));
    }

    /** Refuses while any restore or move is running. */
    void requireNoSwitch() throws RefusedException {
        RefusedException.throwIf(jobs.all().stream()
                .filter(job -> !job.finished() && !job.items().isEmpty())
                .findFirst()
                .map(job -> new Reason(SnapshotRefusals.BUSY, job.title())));
    }

    /** Deletes snapshots from all hosts, and returns sentences that describe the effect. */
    public List<String> delete(String namespace, List<String> names, boolean dryRun, Actor actor) throws IOException {
        requireIdle(namespace);
        List<Snapshot> all = catalog.inNamespace(namespace);
        List<Snapshot> named =
                all.stream().filter(one -> names.contains(one.name())).toList();
        if (named.isEmpty() || !named.stream().map(Snapshot::name).toList().containsAll(names)) {
            throw new RefusedException(
                    Refusal.NOT_FOUND, "The namespace has no snapshot with that name; see volume:snapshots");
        }
        for (String name : dryRun ? List.<String>of() : names) {
            audit.run(
                    actor,
                    "volume.snapshot-delete",
                    namespace,
                    "Deleted the snapshot " + name,
                    () -> catalog.edit(edit -> named.stream()
                            .filter(one -> one.name().equals(name))
                            .forEach(edit::remove)));
        }
        Copies copies = catalog.copies();
        List<String> covered = all.stream()
                .filter(one -> !named.contains(one) && !copies.of(one).isEmpty())
                .map(one -> one.source().claim())
                .toList();
        return Stream.concat(
                        named.stream()
                                .map(one -> "The snapshot %s of %s is deleted from all hosts"
                                        .formatted(one.name(), one.source().claim())),
                        named.stream()
                                .map(one -> one.source().claim())
                                .distinct()
                                .filter(claim -> !covered.contains(claim))
                                .map(claim -> "No reachable snapshot of " + claim + " remains"))
                .toList();
    }

    @Override
    public boolean covers(String namespace) throws IOException {
        return !snapshotter.policy().excluded().contains(namespace)
                && !snapshotter.cluster().bound(namespace).isEmpty();
    }

    @Override
    public Optional<String> take(String id, String namespace, Actor actor, Watcher watcher) throws IOException {
        return run(
                id + "-data",
                namespace,
                watcher,
                () -> Job.snapshot(id + "-data", namespace, id, Trigger.BEFORE_UPGRADE, actor));
    }

    /** Takes a snapshot for a site backup, and returns why that failed. */
    Optional<String> takeForBackup(String namespace) throws IOException {
        String id = Job.newId();
        return run(
                id,
                namespace,
                snapshotter::cluster,
                () -> Job.snapshot(id, namespace, catalog.newName(namespace), Trigger.TRANSFER, Actor.SYSTEM));
    }

    private Planned planRestore(String namespace, String snapshot, Predicate<String> claims) throws IOException {
        return planner.plan(new VolumePlanner.Request(
                Job.Type.RESTORE, namespace, volume -> claims.test(volume.claim()), snapshot, ""));
    }

    @Override
    public List<String> describeRestore(String namespace, String snapshot, Predicate<String> claims)
            throws IOException {
        return planRestore(namespace, snapshot, claims).effects();
    }

    @Override
    public Optional<String> restore(
            String id, String namespace, String snapshot, Predicate<String> claims, Actor actor, Watcher watcher)
            throws IOException {
        return run(
                id + "-data",
                namespace,
                watcher,
                () -> planRestore(namespace, snapshot, claims).job(id + "-data", actor));
    }

    @Override
    public boolean cancelRestore(String id, String namespace, Watcher watcher) throws IOException {
        Optional<Job> job = jobs.find(id + "-data");
        if (job.filter(Jobs::isCancellable).isPresent()) {
            jobs.fail(job.get(), "The rollback has ended");
        }
        return job.isPresent() && jobs.await(job.get().id(), namespace, watcher).isEmpty();
    }

    private Optional<String> run(String id, String namespace, Watcher watcher, JobFactory factory) throws IOException {
        jobs.awaitIdle(namespace, watcher);
        if (jobs.find(id).isEmpty()) {
            try {
                jobs.start(factory.create());
            } catch (RefusedException e) {
                if (!List.of(
                                Refusal.NOT_FOUND,
                                SnapshotRefusals.NO_COPY,
                                SnapshotRefusals.NO_NODE,
                                SnapshotRefusals.FAILED)
                        .contains(e.refusal())) {
                    throw e;
                }
                return Optional.of(e.detail());
            }
        }
        return jobs.await(id, namespace, watcher);
    }
}
