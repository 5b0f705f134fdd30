package org.bowline.volumes;

import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.operation.Run;
import org.bowline.volumes.control.ClusterReader;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Lists, takes and deletes snapshots for users. The caller checks the user's role.
 *
 * <p>Thread-safe. Changes block on the API server and on the group's commit.
 */
@Component(service = Snapshots.class)
public final class Snapshots {
    private static final int MAX_MANUAL = 50; // for each namespace, because they never expire

    private final Group group;
    private final SnapshotCatalog catalog;
    private final Jobs jobs;
    private final ClusterReader reader;
    private final Audit audit;

    @Activate
    public Snapshots(
            @Reference Group group,
            @Reference SnapshotCatalog catalog,
            @Reference Jobs jobs,
            @Reference ClusterReader reader,
            @Reference Audit audit) {
        this.group = group;
        this.catalog = catalog;
        this.jobs = jobs;
        this.reader = reader;
        this.audit = audit;
    }

    /**
     * Returns snapshots, newest first. Works on any host.
     *
     * @param target a namespace, {@code namespace/claim}, or an empty string for all
     */
    public List<SnapshotRow> list(String target) {
        Copies copies = catalog.copies();
        GroupView view = group.view();
        return catalog.index().all().stream()
                .filter(snapshot -> target.isEmpty() || snapshot.source().matches(target))
                .map(snapshot -> SnapshotRow.of(snapshot, copies.of(snapshot), copies, view::name))
                .sorted(Comparator.comparing(SnapshotRow::time).reversed()) // recovered ones are numbered late
                .toList();
    }

    /**
     * Starts a manual snapshot, which is audited when it has finished.
     *
     * @throws RefusedException {@code NOT_FOUND}, {@link SnapshotRefusals#BUSY}, or {@link SnapshotRefusals#FAILED} if
     *     the namespace has too many
     */
    public Run<Job> take(String namespace, Actor actor) throws IOException {
        jobs.requireIdle(namespace);
        if (reader.live().volumes().bound(namespace).isEmpty()) {
            throw new RefusedException(
                    Refusal.NOT_FOUND,
                    "The namespace " + DisplayName.sanitise(namespace, 63) + " has no volumes in use; see volume:list");
        }
        long manual = catalog.index().inNamespace(namespace).stream()
                .filter(snapshot -> snapshot.trigger() == Trigger.MANUAL)
                .map(Snapshot::name)
                .distinct()
                .count();
        if (manual >= MAX_MANUAL) {
            throw new RefusedException(
                    SnapshotRefusals.FAILED,
                    "%s already has %d manual snapshots. Delete one first".formatted(namespace, MAX_MANUAL));
        }
        Job job = Job.snapshot(namespace, Snapshot.newName(Instant.now()), Trigger.MANUAL);
        jobs.requireNoApplicationChange(job.namespace());
        return jobs.start(Jobs.newId(), job, actor);
    }

    /**
     * Describes a {@link #delete}.
     *
     * @throws RefusedException {@code NOT_FOUND}, {@link SnapshotRefusals#BUSY} or
     *     {@link SnapshotRefusals#AWAITS_BACKUP}
     */
    public Plan planDelete(String namespace, List<String> names) throws RefusedException {
        return deletion(namespace, names).plan();
    }

    /**
     * Deletes snapshots from all hosts, and returns the plan that was carried out.
     *
     * @throws RefusedException like {@link #planDelete}, or {@code PLAN_CHANGED}
     */
    public Plan delete(String namespace, List<String> names, Approval approval, Actor actor) throws IOException {
        SnapshotDeletion deletion = deletion(namespace, names);
        approval.check(deletion.plan());
        for (String name : names) {
            List<Snapshot> named = deletion.snapshots().stream()
                    .filter(snapshot -> snapshot.name().equals(name))
                    .toList();
            audit.run(
                    actor,
                    "volume.snapshot-delete",
                    namespace,
                    "Deleted the snapshot " + name,
                    () -> catalog.edit(edit -> named.forEach(edit::remove)));
        }
        return deletion.plan();
    }

    private SnapshotDeletion deletion(String namespace, List<String> names) throws RefusedException {
        jobs.requireIdle(namespace);
        return SnapshotDeletion.of(reader.withoutCluster(), namespace, names);
    }
}
