package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.cluster.StolenHost;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.settings.Settings;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.ObjectIndex;
import org.bowline.volumes.state.ClaimRecords;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.HolderReport;
import org.bowline.volumes.state.Policy;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.state.VolumeInventories;
import org.bowline.volumes.state.VolumeOrigins;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Assembles {@link ClusterVolumes} on a control-plane node. Thread-safe. Refuses like {@link KubernetesAccess}. */
@Component(service = ClusterReader.class)
public final class ClusterReader {
    private static final ClusterState NO_OBJECTS = ClusterState.of();

    private final KubernetesAccess kubernetes;
    private final Group group;
    private final Settings settings;
    private final SnapshotCatalog catalog;
    private final Slice<Cluster> clusters;
    private final Slice<PendingRoleRemoval> departures;
    private final Slice<StolenHost> thefts;
    private final ClaimRecords records;
    private final VolumeInventories inventories;
    private final AtomicReference<@Nullable Indexed> withClaims = new AtomicReference<>();
    private final AtomicReference<@Nullable Indexed> withoutClaims = new AtomicReference<>();

    /** Each of these stays the same instance while it is unchanged, so comparing them is cheap. */
    private record Origin(
            ObjectIndex<?> volumes,
            ObjectIndex<?> claims,
            Object records,
            Map<HostId, VolumeInventories.Inventory> reported) {}

    private record Indexed(Origin origin, VolumeIndex volumes) {}

    @Activate
    public ClusterReader(
            @Reference KubernetesAccess kubernetes,
            @Reference Group group,
            @Reference Settings settings,
            @Reference SnapshotCatalog catalog,
            @Reference ClaimRecords records,
            @Reference VolumeInventories inventories) {
        this.kubernetes = kubernetes;
        this.group = group;
        this.settings = settings;
        this.catalog = catalog;
        this.records = records;
        this.inventories = inventories;
        clusters = group.slice(Cluster.SLICE, Cluster.class);
        departures = group.slice(PendingRoleRemoval.SLICE, PendingRoleRemoval.class);
        thefts = group.slice(StolenHost.SLICE, StolenHost.class);
    }

    /** Returns whether any claim has had a volume. Works on any host. */
    boolean hasRecords() {
        return !records.all().isEmpty();
    }

    ClaimRecords records() {
        return records;
    }

    /** Returns whether the group has a Kubernetes cluster. Works on any host. */
    public boolean hasCluster() {
        return kubernetes.clusterId().isPresent();
    }

    VolumeOrigins origins() {
        return catalog.origins();
    }

    /**
     * Returns the state from the informer cache, which can lag. Does not block.
     *
     * @throws IOException if the cache is stale
     */
    public ClusterVolumes cached() throws IOException {
        return with(index(freshState(), withClaims));
    }

    /**
     * Returns the volumes as if no claim existed, as the same instance until they change. Works on any host. Does not
     * block.
     */
    public VolumeIndex recorded() {
        return index(NO_OBJECTS, withoutClaims);
    }

    private VolumeIndex index(ClusterState state, AtomicReference<@Nullable Indexed> last) {
        Origin origin = new Origin(state.volumes(), state.claims(), records.version(), inventories.all());
        Indexed known = last.get();
        VolumeIndex volumes = known != null && known.origin().equals(origin)
                ? known.volumes()
                : VolumeIndexer.index(records.all(), origin.reported(), state);
        last.set(new Indexed(origin, volumes));
        return volumes;
    }

    /** Like {@link #cached}, but blocks on the API server. Use it where overlooking a volume could lose data. */
    public ClusterVolumes live() throws IOException {
        KubernetesClient api = kubernetes.api();
        // Claims first, because a volume exists before its claim is bound.
        List<HasMetadata> objects =
                new ArrayList<>(ApiCalls.list(api.persistentVolumeClaims().inAnyNamespace(), claim -> true));
        objects.addAll(ApiCalls.list(api.persistentVolumes(), volume -> !PersistentVolumes.isForeign(volume)));
        Map<HostId, VolumeInventories.Inventory> reported = inventories.all(); // never newer than the records
        return with(VolumeIndexer.index(records.all(), reported, ClusterState.of(objects)));
    }

    /** Blocks on the API server, unless the cache shows that it does not respond. */
    ClaimUsers users(String namespace) throws IOException {
        freshState();
        return ClaimUsers.read(kubernetes.api(), namespace);
    }

    /** Returns the informer cache, or throws if it is stale. */
    ClusterState freshState() throws IOException {
        ClusterState state = kubernetes.state();
        if (state.isStale()) {
            throw new RefusedException(SnapshotRefusals.STALE, "The Kubernetes API does not respond");
        }
        return state;
    }

    /** Returns the {@link #recorded} volumes as if there were no cluster. Works on any host. Does not block. */
    public ClusterVolumes withoutCluster() throws RefusedException {
        return with(recorded(), List.of());
    }

    /**
     * Like {@link #withoutCluster}, but a host counts as unreachable until it has stopped the deleted cluster's pods.
     */
    ClusterVolumes afterDeletion() throws RefusedException {
        ClusterVolumes all = withoutCluster();
        Map<HostId, HolderReport> stopped = new HashMap<>(all.copies().reports());
        departures
                .all()
                .values()
                .forEach(pending -> stopped.remove(pending.value().host()));
        return new ClusterVolumes(
                all.nodes(),
                all.leaving(),
                all.names(),
                all.stolen(),
                all.volumes(),
                all.snapshots(),
                new Copies(stopped, all.copies().keys(), all.copies().backedUp()),
                all.policy());
    }

    private ClusterVolumes with(VolumeIndex volumes) throws IOException {
        return with(volumes, kubernetes.nodes());
    }

    /** Returns the nodes that are being removed. */
    Set<HostId> leaving() {
        return clusters.get(Cluster.KEY).stream()
                .flatMap(cluster -> cluster.value().nodes().stream())
                .filter(node -> node.stage() == Cluster.Stage.LEAVING)
                .map(Cluster.Node::host)
                .collect(Collectors.toSet());
    }

    private ClusterVolumes with(VolumeIndex volumes, List<KubernetesAccess.Node> nodes) throws RefusedException {
        Map<HostId, String> names = group.view().members().stream()
                .collect(Collectors.toMap(Member::id, member -> member.facts().name()));
        return new ClusterVolumes(
                nodes,
                leaving(),
                names,
                stolenNames(),
                volumes,
                catalog.index(),
                catalog.copies(),
                Policy.read(settings));
    }

    /** Returns the {@linkplain ClusterVolumes#stolen names of the stolen hosts}. Works on any host. Does not block. */
    public Map<HostId, String> stolenNames() {
        return thefts.all().values().stream()
                .map(Entry::value)
                .collect(Collectors.toMap(StolenHost::host, host -> host.name() + " (stolen)"));
    }

    /** Registers a listener, which must not block. It is also called when nothing relevant has changed. */
    public Subscription watch(Runnable changed) {
        List<Subscription> watches =
                List.of(kubernetes.watch(changed), catalog.watch(changed), settings.watch(changed));
        return () -> watches.forEach(Subscription::close);
    }
}
