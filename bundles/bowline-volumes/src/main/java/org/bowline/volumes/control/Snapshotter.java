package org.bowline.volumes.control;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.Volumes.Watcher;
import org.bowline.volumes.keys.KeyId;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.keys.VolumeKey;
import org.bowline.volumes.node.LocalStore;
import org.bowline.volumes.node.MasterKeys;
import org.bowline.volumes.node.NodeTasks;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.state.SnapshotRefusals;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Takes snapshots from a control-plane node, or from the leader of a group without a cluster. A volume's snapshots are
 * listed in the order of their capture. Thread-safe. Calls block on the API server and on other hosts.
 */
@Component(service = Snapshotter.class)
public final class Snapshotter {
    private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

    private interface TriggerChoice {
        /** Returns the trigger with which an edit lists a volume's snapshot. */
        Trigger decide(ClusterVolumes cluster, Source volume, SnapshotCatalog.Edit edit);
    }

    private record Label(String name, Trigger trigger, TriggerChoice listedAs) {
        Label(String name, Trigger trigger) {
            this(name, trigger, (cluster, volume, edit) -> trigger);
        }
    }

    private final KubernetesAccess kubernetes;
    private final ClusterReader reader;
    private final SnapshotCatalog catalog;
    private final NodeTasks tasks;
    private final MasterKeys keys;

    @Activate
    public Snapshotter(
            @Reference KubernetesAccess kubernetes,
            @Reference ClusterReader reader,
            @Reference SnapshotCatalog catalog,
            @Reference NodeTasks tasks,
            @Reference LocalStore local) {
        this.kubernetes = kubernetes;
        this.reader = reader;
        this.catalog = catalog;
        this.tasks = tasks;
        keys = local.keys();
    }

    /**
     * Snapshots those volumes of one namespace that have no snapshot of that name. A failing host does not stop the
     * others, and neither does a volume that awaits its restore from a site backup.
     */
    void take(List<Source> volumes, String name, Trigger trigger, Watcher watcher) throws IOException {
        Label label = trigger == Trigger.RELEASED
                ? new Label(name, trigger, new ReleaseCheck(reader, volumes)::decide)
                : new Label(name, trigger);
        takeOnHosts(UUID.randomUUID().toString(), volumes, label, watcher);
    }

    /**
     * Like {@link #take}, but a repeated call continues the job's tasks on the hosts. The name cannot identify them,
     * because an unrecorded volume's snapshot gets that of its deleted predecessor, and would then also get its data.
     * The job must keep released volumes from being used again.
     */
    void takeForJob(String jobId, List<Source> volumes, String name, Trigger trigger, Watcher watcher)
            throws IOException {
        takeOnHosts(jobId, volumes, new Label(name, trigger), watcher);
    }

    private void takeOnHosts(String jobId, List<Source> volumes, Label label, Watcher watcher) throws IOException {
        List<Source> waiting = awaitingBackup(volumes);
        Map<HostId, List<Source>> byHost = volumes.stream()
                .filter(volume -> !waiting.contains(volume))
                .filter(volume -> catalog.index().named(volume, label.name()).isEmpty())
                .collect(Collectors.groupingBy(Source::host));
        IOException failure = null;
        for (List<Source> onHost : byHost.values()) {
            try {
                takeOnHost(jobId, onHost, label, watcher);
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        refuseIfAny(waiting);
    }

    /** A snapshot of the old site's files would cancel their replacement. Once replaced, they get a last snapshot. */
    private List<Source> awaitingBackup(List<Source> volumes) throws RefusedException {
        ClusterVolumes recorded = reader.withoutCluster();
        return volumes.stream().filter(recorded::awaitsBackup).toList();
    }

    private static void refuseIfAny(List<Source> waiting) throws RefusedException {
        if (!waiting.isEmpty()) {
            throw new RefusedException(
                    SnapshotRefusals.FAILED,
                    waiting.get(0).claim() + " has not been restored from the site backup yet");
        }
    }

    private ClusterVolumes read() throws IOException {
        return reader.hasCluster() ? reader.cached() : reader.withoutCluster();
    }

    private void takeOnHost(String jobId, List<Source> volumes, Label label, Watcher watcher) throws IOException {
        ClusterVolumes cluster = read();
        HostId host = volumes.get(0).host();
        if (!cluster.copies().isReachable(host)) {
            String reason = cluster.name(host) + ", which has " + volumes.get(0).claim() + ", is unreachable";
            throw cluster.isGone(host)
                    ? new RefusedException(SnapshotRefusals.FAILED, reason)
                    : new IOException(reason + ", or is not running the volumes module");
        }
        List<String> names = volumes.stream().map(Source::volume).toList();
        Trigger trigger = label.trigger();
        // The pods of a released volume's claim already use another volume.
        List<NodeTasks.ContainerHook> hooks = !reader.hasCluster()
                        || trigger == Trigger.RELEASED
                        || trigger == Trigger.RECOVERED
                        || trigger == Trigger.PRECOPY
                ? List.of()
                : Pods.readHooks(kubernetes, volumes);
        Duration maxPause =
                trigger == Trigger.PRECOPY ? Duration.ZERO : cluster.policy().maxPause();
        boolean listed;
        do {
            MasterKey master = keys.current(kubernetes);
            Map<String, VolumeKey> volumeKeys = volumes.stream()
                    .collect(Collectors.toMap(Source::volume, volume -> master.derive(volume.claim(), host)));
            NodeTasks.Take request = new NodeTasks.Take(volumeKeys, hooks, maxPause);
            // Another capture that is listed from now on may be the later one. The host then repeats this one.
            List<Long> newest = newestNumbers(volumes);
            Map<String, Snapshot.Contents> reply =
                    tasks.take(host, jobId + "/" + label.name() + names + master.id(), request, watcher);
            watcher.check();
            refuseIfAny(awaitingBackup(volumes)); // the import may have finished in the meantime
            boolean rotated = !keys.current(kubernetes).equals(master);
            listed = !rotated
                    && listIf(() -> newestNumbers(volumes).equals(newest), contentsOf(volumes, master, reply), label);
        } while (!listed);
    }

    /** Returns the number of each volume's newest snapshot, or 0. */
    private List<Long> newestNumbers(List<Source> volumes) {
        SnapshotIndex index = catalog.index();
        return volumes.stream()
                .map(volume -> index.newest(volume).map(Snapshot::number).orElse(0L))
                .toList();
    }

    private Map<Source, Snapshot.Contents> contentsOf(
            List<Source> volumes, MasterKey master, Map<String, Snapshot.Contents> reply) throws IOException {
        ClusterVolumes cluster = read();
        Map<Source, Snapshot.Contents> checked = new HashMap<>();
        for (Source volume : volumes) {
            Origin origin = catalog.origins().of(volume.volume()).orElse(null);
            KeyId key = new KeyId(master.id(), volume.claim(), volume.host());
            checked.put(
                    volume,
                    validate(cluster, volume, key, reply.get(volume.volume()), Instant.now())
                            .withOrigin(origin));
        }
        return checked;
    }

    /** Checks what an untrusted host has returned for its volume. The result's time is not in the future. */
    static Snapshot.Contents validate(
            ClusterVolumes cluster, Source volume, KeyId key, Snapshot.@Nullable Contents contents, Instant now)
            throws RefusedException {
        String host = cluster.name(volume.host());
        if (contents == null || Duration.between(contents.time(), now).abs().compareTo(MAX_CLOCK_SKEW) >= 0) {
            throw new RefusedException(
                    SnapshotRefusals.FAILED, host + " returned an invalid snapshot. Check its clock");
        }
        if (!contents.key().equals(key)) { // a restore would send that key to the host
            throw new RefusedException(SnapshotRefusals.FAILED, host + " returned a snapshot with another key");
        }
        boolean ofAnotherClaim = cluster.snapshots().stored().stream()
                .anyMatch(other -> other.root().equals(contents.root())
                        && !other.source().claim().equals(volume.claim()));
        boolean alreadyReadable =
                cluster.snapshots().rootsAssignedTo(volume.host()).contains(contents.root());
        if (ofAnotherClaim && !alreadyReadable) {
            // Listing this root would allow the host to fetch the other volume's data.
            throw new RefusedException(SnapshotRefusals.FAILED, host + " returned the snapshot of another volume");
        }
        return contents.time().isAfter(now) ? contents.at(now) : contents;
    }

    /** Adds snapshots to the catalog unless they are listed, and assigns their copies. */
    void record(Map<Source, Snapshot.Contents> snapshots, String name, Trigger trigger) throws IOException {
        listIf(() -> true, snapshots, new Label(name, trigger));
    }

    /** Like {@link #record}, but only if the catalog meets the condition at the commit. Returns whether it did. */
    private boolean listIf(BooleanSupplier condition, Map<Source, Snapshot.Contents> snapshots, Label label)
            throws IOException {
        ClusterVolumes cluster = read();
        AtomicBoolean met = new AtomicBoolean();
        catalog.edit(edit -> {
            met.set(condition.getAsBoolean());
            snapshots.forEach((volume, contents) -> {
                if (met.get() && catalog.index().named(volume, label.name()).isEmpty()) {
                    Trigger trigger = label.listedAs().decide(cluster, volume, edit);
                    edit.add(label.name(), trigger, volume, contents, holders(cluster, volume, trigger));
                }
            });
        });
        return met.get();
    }

    private static List<HostId> holders(ClusterVolumes cluster, Source volume, Trigger trigger) {
        // A host must not fill other disks with volumes that it has invented.
        int copies = trigger == Trigger.RECOVERED || trigger == Trigger.PRECOPY
                ? 0
                : cluster.policy().copies();
        List<HostId> holders = new ArrayList<>(
                cluster.nodes().isEmpty()
                        ? cluster.earlierHolders(volume, copies)
                        : cluster.copyTargets(volume, copies));
        holders.add(volume.host());
        return holders;
    }
}
