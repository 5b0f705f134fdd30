package org.bowline.volumes;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.base.operation.Run;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.control.ClusterReader;
import org.bowline.volumes.control.ForeignVolumes;
import org.bowline.volumes.control.Replacement;
import org.bowline.volumes.control.Replacements;
import org.bowline.volumes.control.VolumeEraser;
import org.bowline.volumes.control.VolumeIndex;
import org.bowline.volumes.state.DiskReport;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Lists, snapshots, restores and erases volumes as part of another module's operation. */
@Component
public final class ApplicationVolumes implements Volumes {
    /** These end the caller's operation. It retries after any other error. */
    private static final List<RefusalType> PERMANENT = List.of(
            Refusal.NOT_FOUND,
            Refusal.PLAN_CHANGED,
            SnapshotRefusals.NO_COPY,
            SnapshotRefusals.NO_NODE,
            SnapshotRefusals.REJECTED,
            SnapshotRefusals.FAILED);

    private final ClusterReader reader;
    private final Jobs jobs;
    private final Replacements replacements;
    private final VolumeEraser eraser;
    private final KubernetesAccess kubernetes;
    private final Group group;
    private final SnapshotCatalog catalog;
    private final SpaceMonitor space;

    // The last result of current(), and what it was derived from. Guarded by this.
    private List<Volume> listed = List.of();
    private List<Object> listedFrom = List.of();

    private interface JobFactory {
        Job create() throws IOException;
    }

    @Activate
    public ApplicationVolumes(
            @Reference ClusterReader reader,
            @Reference Jobs jobs,
            @Reference Replacements replacements,
            @Reference VolumeEraser eraser,
            @Reference KubernetesAccess kubernetes,
            @Reference Group group,
            @Reference SnapshotCatalog catalog,
            @Reference SpaceMonitor space) {
        this.reader = reader;
        this.jobs = jobs;
        this.replacements = replacements;
        this.eraser = eraser;
        this.kubernetes = kubernetes;
        this.group = group;
        this.catalog = catalog;
        this.space = space;
    }

    @Override
    public synchronized List<Volume> current() {
        GroupView view = group.view();
        VolumeIndex index = reader.recorded();
        Map<HostId, DiskReport> disks = space.reports();
        List<Object> inputs = List.of(index, disks, view.id(), view.revision());
        if (!inputs.equals(listedFrom)) {
            Map<HostId, String> stolen = reader.stolenNames();
            listed = index.all().stream()
                    .filter(VolumeIndex.Volume::isCurrent)
                    .map(volume -> describe(volume, view, stolen, disks))
                    .toList();
            listedFrom = inputs;
        }
        return listed;
    }

    private Volume describe(
            VolumeIndex.Volume volume, GroupView view, Map<HostId, String> stolen, Map<HostId, DiskReport> disks) {
        Source source = volume.source();
        return new Volume(
                source.volume(),
                source.claim(),
                source.host(),
                stolen.getOrDefault(source.host(), view.name(source.host())),
                view.member(source.host()).isPresent(),
                Optional.ofNullable(volume.bytes()),
                volume.created(),
                catalog.origins().of(source.volume()),
                SpaceMonitor.whyStopped(source, disks, view.name(source.host())));
    }

    @Override
    public void erase(String id, Actor actor) throws IOException {
        eraser.erase(id, Approval.ANY, actor);
    }

    @Override
    public void retainForeign(Predicate<String> claims) throws IOException {
        new ForeignVolumes(kubernetes.api()).retain(claims);
    }

    @Override
    public void reserveForeign(Predicate<String> claims) throws IOException {
        new ForeignVolumes(kubernetes.api()).reserve(claims);
    }

    @Override
    public List<Volume> currentAndReplaced() {
        GroupView view = group.view();
        Map<HostId, String> stolen = reader.stolenNames();
        Stream<Volume> replaced = reader.recorded().all().stream()
                .filter(volume -> volume.use() == VolumeIndex.Use.REPLACED)
                .map(volume -> describe(volume, view, stolen, Map.of()));
        return Stream.concat(current().stream(), replaced).toList();
    }

    @Override
    public List<SavedData> snapshots() {
        return catalog.index().all().stream()
                .map(one -> new SavedData(one.source().claim(), one.name(), one.origin(), one.time()))
                .toList();
    }

    @Override
    public void setOrigin(Set<String> ids, Origin origin) throws IOException {
        catalog.origins().set(ids, origin, id -> reader.recorded().find(id).isPresent());
    }

    @Override
    public Set<String> originsInUse() {
        Stream<Optional<Origin>> ofVolumes = reader.recorded().all().stream()
                .map(volume -> catalog.origins().of(volume.source().volume()));
        return Stream.concat(ofVolumes, catalog.index().all().stream().map(Snapshot::origin))
                .flatMap(Optional::stream)
                .map(Origin::id)
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<String> runningReplacement(String namespace) {
        return jobs.running(namespace)
                .map(Run::state)
                .filter(job -> !job.items().isEmpty() && job.phase() != Job.Phase.STARTING)
                .map(Job::title);
    }

    @Override
    public Map<String, String> interruptedClaims(String namespace) {
        Map<String, String> titles = new HashMap<>();
        jobs.running(namespace)
                .map(Run::state)
                .filter(job -> job.phase() != Job.Phase.COPYING)
                .ifPresent(job -> job.claims().forEach(claim -> titles.put(claim, job.title())));
        return titles;
    }

    @Override
    public boolean covers(String namespace) throws IOException {
        return reader.live().covered().stream()
                .anyMatch(volume -> volume.namespace().equals(namespace));
    }

    @Override
    public Optional<String> take(String id, String namespace, Actor actor, Watcher watcher) throws IOException {
        return runOnce(jobId(id), namespace, actor, watcher, () -> Job.snapshot(namespace, id, Trigger.BEFORE_UPGRADE));
    }

    @Override
    public Restore planRestore(String namespace, String snapshot, Predicate<String> claims) throws IOException {
        Replacements.Prepared prepared = prepareRestore(namespace, snapshot, volume -> claims.test(volume.claim()));
        return new Restore(prepared.plan(), targets(prepared.job()));
    }

    @Override
    public Optional<String> restore(
            String id, String namespace, String snapshot, Map<String, HostId> targets, Actor actor, Watcher watcher)
            throws IOException {
        return runOnce(jobId(id), namespace, actor, watcher, () -> confirmedRestore(namespace, snapshot, targets));
    }

    @Override
    public boolean cancelRestore(String id, String namespace, Watcher watcher) throws IOException {
        if (jobs.find(jobId(id)).isEmpty()) {
            return false;
        }
        jobs.tryCancel(jobId(id), "The rollback has ended");
        jobs.awaitIdle(namespace, watcher);
        return jobs.find(jobId(id)).filter(run -> run.state().hasSwitched()).isPresent();
    }

    private Job confirmedRestore(String namespace, String snapshot, Map<String, HostId> confirmed) throws IOException {
        Job job = prepareRestore(namespace, snapshot, volume -> confirmed.containsKey(volume.volume()))
                .job();
        if (!targets(job).equals(confirmed)) {
            throw new RefusedException(
                    Refusal.PLAN_CHANGED, "The volumes or their hosts have changed since the restore was confirmed");
        }
        return job;
    }

    private static Map<String, HostId> targets(Job job) {
        Map<String, HostId> targets = new HashMap<>();
        for (Job.Item item : job.items()) {
            Source from = item.from();
            if (from != null) {
                targets.put(from.volume(), item.to().host());
            }
        }
        return targets;
    }

    private Replacements.Prepared prepareRestore(String namespace, String snapshot, Predicate<Source> volumes)
            throws IOException {
        VolumeIndex recorded = reader.recorded();
        Predicate<Source> current = volume -> recorded.find(volume.volume())
                .filter(VolumeIndex.Volume::isCurrent)
                .isPresent();
        return replacements.prepareUnchecked(
                new Replacement(Job.Type.RESTORE, namespace, volumes.and(current), snapshot, ""));
    }

    private static String jobId(String callerId) {
        return callerId + "-data";
    }

    /** Starts a job unless it is known, waits for its end, and returns why it failed. */
    private Optional<String> runOnce(String id, String namespace, Actor actor, Watcher watcher, JobFactory factory)
            throws IOException {
        jobs.awaitIdle(namespace, watcher);
        try {
            if (jobs.find(id).isEmpty()) {
                jobs.start(id, factory.create(), actor);
            }
            jobs.awaitSuccess(id, namespace, watcher);
            return Optional.empty();
        } catch (RefusedException e) {
            if (!PERMANENT.contains(e.refusal())) {
                throw e;
            }
            return Optional.of(e.detail());
        }
    }
}
