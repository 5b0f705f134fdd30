package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.operation.Progress;
import org.bowline.base.operation.Run;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.node.MasterKeys;
import org.bowline.volumes.node.NodeTasks;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Plans and starts restores, moves and resets. Thread-safe. Calls block on the API server, on other hosts and on the
 * group's commit.
 */
@Component(service = Replacements.class)
public final class Replacements {
    /** An automatic job that has failed is not repeated sooner, because each attempt can stop the pods. */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(10);

    private static final Duration QUICK_RETRY_DELAY = Duration.ofSeconds(5);
    private static final int QUICK_RETRIES = 3;
    private static final long DEFAULT_CAPACITY = 1L << 30; // bytes

    private final KubernetesAccess kubernetes;
    private final ClusterReader reader;
    private final Jobs jobs;
    private final NodeTasks tasks;

    /** A job that has not been started, and its description. */
    public record Prepared(Job job, Plan plan) {}

    @Activate
    public Replacements(
            @Reference KubernetesAccess kubernetes,
            @Reference ClusterReader reader,
            @Reference Jobs jobs,
            @Reference NodeTasks tasks) {
        this.kubernetes = kubernetes;
        this.reader = reader;
        this.jobs = jobs;
        this.tasks = tasks;
    }

    /**
     * Decides what a request would do, without changing anything.
     *
     * @throws RefusedException {@code NOT_FOUND}, or one of the {@link SnapshotRefusals}
     */
    public Prepared prepare(Replacement request) throws IOException {
        jobs.requireNoApplicationChange(request.namespace());
        Prepared prepared = prepareUnchecked(request);
        return new Prepared(prepared.job(), originCheck().describe(prepared.job(), prepared.plan()));
    }

    private OriginCheck originCheck() throws IOException {
        return new OriginCheck(jobs, reader.cached().snapshots());
    }

    /** Like {@link #prepare}, for an application's own operation, which also applies the version of the data. */
    public Prepared prepareUnchecked(Replacement request) throws IOException {
        jobs.requireIdle(request.namespace());
        ClusterVolumes cluster = reader.live();
        ClaimUsers users = ClaimUsers.read(kubernetes.api(), request.namespace());
        VolumePlanner.Decision decision =
                VolumePlanner.plan(request, cluster, users, nodeChoice(cluster), Instant.now());
        List<Job.Item> items = items(request, decision, cluster, users);
        return new Prepared(Job.replace(request.type(), request.namespace(), items), decision.plan());
    }

    /**
     * Checks that the selected current volumes of some hosts can all be moved to the other nodes.
     *
     * @throws RefusedException like {@link #prepare}, but not because another job is running
     */
    void checkEvacuation(Set<HostId> hosts, Predicate<Source> volumes) throws IOException {
        ClusterVolumes cluster = reader.live().withLeaving(hosts);
        Predicate<Source> selected = volumes.and(volume -> hosts.contains(volume.host()));
        NodeChoice nodes = nodeChoice(cluster);
        for (String namespace : cluster.volumes().namespaces()) {
            if (cluster.volumes().in(namespace).stream()
                    .filter(Volume::isCurrent)
                    .map(Volume::source)
                    .anyMatch(selected)) {
                Replacement move = new Replacement(Job.Type.MOVE, namespace, selected, "", "");
                ClaimUsers users = ClaimUsers.read(kubernetes.api(), namespace);
                VolumePlanner.Decision decision = VolumePlanner.plan(move, cluster, users, nodes, Instant.now());
                if (jobs.running(namespace).isEmpty()) {
                    items(move, decision, cluster, users);
                }
            }
        }
    }

    /** Reads from the API server, because a node may just have been cordoned, and the cache omits what pods require. */
    private NodeChoice nodeChoice(ClusterVolumes cluster) throws IOException {
        KubernetesClient api = kubernetes.api();
        List<HasMetadata> objects =
                new ArrayList<>(reader.freshState().namespaces().all());
        ApiCalls.forEach(api.nodes(), objects::add);
        Scheduling scheduling = new Scheduling(ClusterState.of(objects));
        ApiCalls.forEach(api.pods().inAnyNamespace(), scheduling::add);
        return new NodeChoice(cluster, scheduling, MasterKeys.currentIdOf(kubernetes), tasks::space);
    }

    /** Refuses unless each claim can be deleted and created again. */
    private List<Job.Item> items(
            Replacement request, VolumePlanner.Decision decision, ClusterVolumes cluster, ClaimUsers users)
            throws IOException {
        KubernetesClient api = kubernetes.api();
        List<Job.Item> items = new ArrayList<>();
        for (VolumePlanner.Transfer transfer : decision.transfers()) {
            Job.Item item =
                    ClaimSwitch.prepare(api, transfer.from(), transfer.claim(), transfer.to(), transfer.snapshot());
            items.add(request.newClaim().isEmpty() ? item : withNewClaim(item, cluster));
        }
        new AdmissionCheck(api, request.namespace()).check(items, users);
        return items;
    }

    /** The new claim has none of the original's labels, so that no application takes it for its own. */
    private Job.Item withNewClaim(Job.Item item, ClusterVolumes cluster) throws IOException {
        KubernetesClient api = kubernetes.api();
        Source to = item.to();
        if (ApiCalls.get(() -> api.namespaces().withName(to.namespace()).get() == null)) {
            throw new RefusedException(
                    SnapshotRefusals.INVALID_CLAIM, "The namespace " + to.namespace() + " does not exist");
        }
        if (ClaimBinder.readClaim(api, to.claim()).isPresent()) {
            throw new RefusedException(SnapshotRefusals.INVALID_CLAIM, "The claim " + to.claim() + " already exists");
        }
        Snapshot snapshot =
                cluster.snapshots().find(one -> one.number() == item.snapshot()).get(0);
        long capacity = cluster.volumes()
                .find(snapshot.source().volume())
                .map(Volume::capacity)
                .filter(bytes -> bytes > 0)
                .orElse(Math.max(DEFAULT_CAPACITY, snapshot.contents().bytes()));
        PersistentVolumeClaim claim = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(to.namespace())
                .withName(to.claimName())
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(PersistentVolumes.STORAGE_CLASS)
                .withNewResources()
                .addToRequests("storage", new Quantity(Long.toString(capacity)))
                .endResources()
                .endSpec()
                .build();
        return new Job.Item(null, to, item.snapshot(), ClaimSwitch.manifest(api, claim));
    }

    /**
     * Starts a job, which continues in the background.
     *
     * @throws RefusedException like {@link #prepare}, or {@code PLAN_CHANGED}
     */
    public Run<Job> start(Replacement request, Approval approval, Actor actor) throws IOException {
        Prepared prepared = prepare(request);
        approval.check(prepared.plan());
        return jobs.start(Jobs.newId(), prepared.job(), actor);
    }

    /** Starts a job that no user has requested, or refuses with the recent failure of the last job of its type. */
    void startAutomatically(Job.Type type, String namespace, Predicate<Source> volumes) throws IOException {
        startAutomatically(new Replacement(type, namespace, volumes, "", ""), Map.of());
    }

    /** @param confirmed the number of the oldest snapshot that a user has agreed to restore, by volume */
    void startAutomatically(Replacement request, Map<String, Long> confirmed) throws IOException {
        List<Run<Job>> failures = jobs.history(request.namespace()).stream()
                .filter(run -> run.state().type() == request.type())
                .takeWhile(run -> run.failed() && !run.state().hasSwitched())
                .toList();
        if (!failures.isEmpty()) {
            Progress progress = failures.get(0).progress();
            if (Duration.between(progress.changed(), Instant.now()).abs().compareTo(retryDelay(failures)) < 0) {
                throw new RefusedException(SnapshotRefusals.FAILED, progress.failure());
            }
        }
        Prepared prepared = prepare(request);
        if (!confirmed.isEmpty()) {
            requireConfirmed(prepared.job(), confirmed);
        }
        Approval.ANY.check(prepared.plan());
        originCheck().requireMatch(prepared.job());
        jobs.start(Jobs.newId(), prepared.job(), Actor.SYSTEM);
    }

    private void requireConfirmed(Job job, Map<String, Long> confirmed) throws IOException {
        Set<Long> numbers = job.items().stream().map(Job.Item::snapshot).collect(Collectors.toSet());
        for (Snapshot snapshot : reader.withoutCluster().snapshots().find(one -> numbers.contains(one.number()))) {
            if (snapshot.number() < confirmed.getOrDefault(snapshot.source().volume(), Long.MAX_VALUE)) {
                throw new RefusedException(
                        SnapshotRefusals.NO_COPY,
                        "The newest available snapshot of %s is %s, which loses more data than was confirmed"
                                .formatted(snapshot.source().claim(), snapshot.name()));
            }
        }
    }

    /**
     * Omits the volumes that have no intact copy, and the other volumes of their pods. If none would remain, returns
     * all of them, so that their restore is refused with the reason.
     */
    List<Source> restorableFirst(String namespace, List<Source> volumes) throws IOException {
        ClusterVolumes cluster = reader.cached();
        List<Source> withoutCopy =
                volumes.stream().filter(cluster::hasNoIntactCopy).toList();
        if (withoutCopy.isEmpty()) {
            return volumes;
        }
        ClaimUsers users = ClaimUsers.read(kubernetes.api(), namespace);
        Set<String> blocked = new HashSet<>();
        withoutCopy.forEach(volume -> blocked.addAll(users.mountedWith(volume.claim())));
        List<Source> others = volumes.stream()
                .filter(volume -> !blocked.contains(volume.claim()))
                .toList();
        return others.isEmpty() ? volumes : others;
    }

    /** No pod can run on a volume that waits for its backup, so a long delay would only prolong the outage. */
    private Duration retryDelay(List<Run<Job>> failures) throws IOException {
        ClusterVolumes cluster = reader.cached();
        boolean fromBackup = failures.get(0).state().oldVolumes().stream()
                .anyMatch(volume -> cluster.snapshots().newestIs(volume, Snapshot.Trigger.BACKUP));
        return fromBackup && failures.size() <= QUICK_RETRIES ? QUICK_RETRY_DELAY : RETRY_DELAY;
    }
}
