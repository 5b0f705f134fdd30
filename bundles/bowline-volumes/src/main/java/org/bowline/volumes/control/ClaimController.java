package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.control.BindingRules.Need;
import org.bowline.volumes.control.PersistentVolumes.Origin;
import org.bowline.volumes.node.HostWorkers;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.ClaimRecords;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.state.StoredVolume;
import org.bowline.volumes.state.StoredVolume.Stage;
import org.bowline.volumes.state.VolumeInventories;
import org.bowline.volumes.state.VolumeInventories.Inventory;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the storage class, the claims and the PersistentVolumes with the records, on the first ready node. It
 * finds work in the informer cache, and reads the affected objects again before it acts.
 *
 * <p>Owns the thread {@code bowline-volumes-claims}, and one for each host that it is calling.
 */
@Component(
        immediate = true,
        service = {})
public final class ClaimController {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimController.class);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration MAX_RETRY = Duration.ofSeconds(30);
    private static final int MAX_DISCARDS = 20; // for each host and round

    private interface Task {
        void run() throws IOException;
    }

    /**
     * A task that calls a host. Those of one host never overlap, so no volume is discarded just before it is recorded.
     */
    private record HostTask(HostId host, Task task) implements Task {
        @Override
        public void run() throws IOException {
            task.run();
        }
    }

    private final KubernetesAccess kubernetes;
    private final ClusterReader reader;
    private final ClaimRecords records;
    private final VolumeInventories inventories;
    private final Jobs jobs;
    private final ClaimBinder binder;
    private final SnapshotCatalog catalog;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-volumes-claims", this::round);
    private final HostWorkers workers = new HostWorkers("bowline-volumes-provision", loop::wake);
    private final Subscription watch;

    // Confined to the loop's thread.
    private final Map<String, Backoff> attempts = new HashMap<>();
    private List<Object> settled = List.of(); // the last input that needed no work

    @Activate
    public ClaimController(
            @Reference KubernetesAccess kubernetes,
            @Reference ClusterReader reader,
            @Reference ClaimRecords records,
            @Reference VolumeInventories inventories,
            @Reference Jobs jobs,
            @Reference ClaimBinder binder,
            @Reference SnapshotCatalog catalog) {
        this.kubernetes = kubernetes;
        this.reader = reader;
        this.records = records;
        this.inventories = inventories;
        this.jobs = jobs;
        this.binder = binder;
        this.catalog = catalog;
        watch = reader.watch(this::onChange);
        loop.start();
    }

    @Deactivate
    void close() {
        watch.close();
        loop.close();
        workers.close();
    }

    private void onChange() {
        if (reader.hasCluster()) {
            loop.wake();
        }
    }

    private Duration round() {
        if (!jobs.voters().isFirst()) {
            return MAX_RETRY;
        }
        KubernetesClient api;
        ClusterState state;
        List<KubernetesAccess.Node> nodes;
        try {
            api = kubernetes.api(); // first, so that pods from before an etcd restore never meet the new client
            state = reader.freshState();
            nodes = kubernetes.nodes();
        } catch (IOException e) {
            LOG.trace("This node cannot reconcile the claims: {}", e.toString());
            return MAX_RETRY;
        }
        Set<String> busy = jobs.busyClaims();
        Set<HostId> reachable = catalog.copies().reports().keySet();
        List<MisplacedPod> misplaced = MisplacedPod.find(state, nodes);
        List<Object> input = List.of(
                state.claims(),
                state.volumes(),
                state.storageClasses(),
                records.version(),
                inventories.all(),
                busy,
                reachable,
                misplaced);
        if (input.equals(settled)) {
            return MAX_RETRY;
        }
        Map<String, Task> tasks = adoptions(state);
        if (tasks.isEmpty()) { // everything else relies on the records
            addBindings(tasks, state, busy, nodes);
            addDeletions(tasks, state);
            addLostEphemeralVolumes(tasks, state, reachable);
            addDiscards(tasks, state, busy, reachable);
        }
        for (MisplacedPod pod : misplaced) {
            tasks.put("delete the misplaced pod " + pod.name(), () -> pod.deleteIfDue(api, Instant.now()));
        }
        settled = tasks.isEmpty() ? input : List.of();
        return run(tasks);
    }

    private Map<String, Task> adoptions(ClusterState state) {
        Map<String, Task> tasks = new LinkedHashMap<>();
        for (PersistentVolume volume : state.volumes().all()) {
            Origin origin = PersistentVolumes.origin(volume).orElse(null);
            if (origin != null
                    && BindingRules.isNewer(origin, record(origin.source().claim()))) {
                tasks.put("record the volume " + origin.source().volume(), () -> binder.adopt(volume, origin));
            }
        }
        return tasks;
    }

    private void addBindings(
            Map<String, Task> tasks, ClusterState state, Set<String> busy, List<KubernetesAccess.Node> nodes) {
        // An administrator may have made another class the default, so the class is only created, never updated.
        if (state.storageClasses().get(PersistentVolumes.STORAGE_CLASS).isEmpty()) {
            tasks.put(
                    "create the storage class",
                    () -> ApiCalls.run(kubernetes.api().resource(PersistentVolumes.storageClass())::create));
        }
        for (PersistentVolumeClaim claim : state.claims().all()) {
            String name = PersistentVolumes.name(claim);
            String namespace = claim.getMetadata().getNamespace();
            if (busy.contains(name)) {
                continue;
            }
            Need need = BindingRules.need(claim, record(name), state);
            if (need == Need.REBIND || ClaimSwitch.isBlocked(claim)) {
                tasks.put("reattach the current volumes of " + namespace, () -> rebind(namespace, state));
            } else if (need == Need.PROVISION || need == Need.BIND) {
                Task task = () -> bind(name);
                Optional<HostId> host =
                        need == Need.PROVISION ? ClaimBinder.selectedHost(claim, nodes) : Optional.empty();
                tasks.put("provide a volume for " + name, host.isPresent() ? new HostTask(host.get(), task) : task);
            }
        }
    }

    private void bind(String claim) throws IOException {
        Optional<ClaimBinder.Binding> binding = binder.read(claim);
        if (binding.isEmpty()) {
            return;
        }
        try {
            binder.bind(binding.get());
        } catch (IOException e) {
            report(binding.get().claim(), e);
            throw e;
        }
    }

    /** The annotation is for the status of applications, because events are not cached. */
    private void report(PersistentVolumeClaim claim, IOException failure) {
        String reason = SnapshotRefusals.detail(failure);
        String message = "Bowline cannot provide the volume, and will retry: " + reason;
        Event event = PersistentVolumes.provisioningFailed(claim, message, Instant.now());
        try {
            ApiCalls.run(kubernetes.api().resource(event)::serverSideApply);
            Resource<PersistentVolumeClaim> live = kubernetes.api().resource(claim);
            ApiCalls.run(
                    () -> live.accept(one -> one.getMetadata().getAnnotations().put(Volumes.LAST_FAILURE, reason)));
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /**
     * Starts one job for all claims that an etcd restore has left on an earlier volume, or in the middle of a switch.
     */
    private void rebind(String namespace, ClusterState state) throws IOException {
        if (jobs.running(namespace).isPresent()) {
            return;
        }
        List<Job.Item> items = new ArrayList<>();
        for (PersistentVolumeClaim cached : state.claims().in(namespace)) {
            ClaimBinder.Binding binding =
                    binder.read(PersistentVolumes.name(cached)).orElse(null);
            ClaimRecord record = binding == null ? null : binding.record();
            if (binding != null
                    && record != null
                    && (binding.need() == Need.REBIND || ClaimSwitch.isBlocked(binding.claim()))) {
                Source from = binding.outdatedVolume().orElse(record.source());
                Job.Item item =
                        new Job.Item(from, record.source(), 0, ClaimSwitch.manifest(kubernetes.api(), binding.claim()));
                if (!isStillStuck(item, state)) {
                    items.add(item);
                }
            }
        }
        if (!items.isEmpty()) {
            jobs.start(Jobs.newId(), Job.replace(Job.Type.REBIND, namespace, items), Actor.SYSTEM);
        }
    }

    /** The claim's last job shows the failure. Another one would only keep the namespace from getting snapshots. */
    private boolean isStillStuck(Job.Item item, ClusterState state) throws IOException {
        boolean reported = jobs.history(item.to().namespace()).stream()
                .filter(run -> run.state().claims().contains(item.to().claim()))
                .findFirst()
                .filter(run -> run.failed() && run.state().isDecided())
                .isPresent();
        return reported
                && ClaimSwitch.of(kubernetes, state, binder, item, () -> {}).isStuck();
    }

    private void addDeletions(Map<String, Task> tasks, ClusterState state) {
        for (PersistentVolume volume : state.volumes().all()) {
            Origin origin = PersistentVolumes.origin(volume).orElse(null);
            if (origin == null || volume.isMarkedForDeletion() || isClaimed(origin.source(), state)) {
                continue;
            }
            if (origin.generation() == PersistentVolumes.EPHEMERAL
                    || BindingRules.isObsolete(origin, record(origin.source().claim()))) {
                tasks.put(
                        "delete the PersistentVolume " + origin.source().volume(),
                        () -> binder.deleteObject(origin.source()));
            }
        }
    }

    /** A restore of etcd or of the site brings back pods whose ephemeral volumes no longer exist. */
    private void addLostEphemeralVolumes(Map<String, Task> tasks, ClusterState state, Set<HostId> reachable) {
        Map<HostId, Inventory> reported = inventories.all();
        List<Source> claimed = state.volumes().all().stream()
                .flatMap(volume -> PersistentVolumes.origin(volume).stream())
                .filter(origin -> origin.generation() == PersistentVolumes.EPHEMERAL)
                .map(Origin::source)
                .filter(volume ->
                        reachable.contains(volume.host()) && catalog.mayHold(volume.host()) && isClaimed(volume, state))
                .toList();
        for (Source volume : claimed) {
            List<StoredVolume> stored =
                    reported.getOrDefault(volume.host(), Inventory.EMPTY).volumes();
            if (stored.stream().noneMatch(one -> one.id().equals(volume.volume()))) {
                tasks.put(
                        "create the ephemeral volume of " + volume.claim(),
                        new HostTask(volume.host(), () -> binder.createEphemeral(volume)));
            }
        }
    }

    /** Limits the tasks of each host, because a hostile one can invent any number of volumes. */
    private void addDiscards(Map<String, Task> tasks, ClusterState state, Set<String> busy, Set<HostId> reachable) {
        inventories.all().forEach((host, inventory) -> {
            List<Source> leftovers = inventory.volumes().stream()
                    .filter(stored -> stored.stage() == Stage.NEW || stored.stage() == Stage.EPHEMERAL)
                    .map(stored -> new Source(stored.claim(), stored.id(), host))
                    .filter(volume -> !busy.contains(volume.claim()) && !isClaimed(volume, state))
                    .limit(MAX_DISCARDS)
                    .toList();
            if (reachable.contains(host)) {
                for (Source volume : leftovers) {
                    tasks.put(
                            "discard the volume " + volume.volume() + " on "
                                    + jobs.voters().name(host),
                            new HostTask(host, () -> binder.discard(volume)));
                }
            }
        });
    }

    private static boolean isClaimed(Source volume, ClusterState state) {
        return state.claims()
                .get(volume.namespace(), volume.claimName())
                .filter(claim -> ClaimBinder.refersTo(claim, volume))
                .isPresent();
    }

    private @Nullable ClaimRecord record(String claim) {
        return records.get(claim).orElse(null);
    }

    /** A task backs off for as long as it is found again, because the cache shows its result only later. */
    private Duration run(Map<String, Task> tasks) {
        attempts.keySet().retainAll(tasks.keySet());
        Duration next = MAX_RETRY;
        for (Map.Entry<String, Task> task : tasks.entrySet()) {
            HostId host = task.getValue() instanceof HostTask remote ? remote.host() : null;
            if (host != null && workers.isBusy(host)) {
                continue;
            }
            Backoff backoff = attempts.computeIfAbsent(
                    task.getKey(), key -> new Backoff(System::nanoTime, FIRST_RETRY, MAX_RETRY));
            if (backoff.isDue() && jobs.voters().isFirst()) {
                Runnable attempt = () -> attempt(task.getKey(), task.getValue());
                if (host == null) {
                    attempt.run();
                } else {
                    workers.start(host, attempt);
                }
                backoff.recordFailure();
            }
            next = ReconcileLoop.min(next, backoff.remaining());
        }
        return next;
    }

    private static void attempt(String description, Task task) {
        try {
            task.run();
        } catch (IOException e) {
            LOG.warn("Cannot {}; will retry: {}", description, SnapshotRefusals.detail(e));
        }
    }
}
