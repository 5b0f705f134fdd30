package org.bowline.volumes.control;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.settings.Settings;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.ObjectIndex;
import org.bowline.volumes.state.Policy;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Assembles {@link ClusterVolumes} on a control-plane node. Thread-safe. Refuses like {@link KubernetesAccess}. */
@Component(service = ClusterReader.class)
public final class ClusterReader {
    private final KubernetesAccess kubernetes;
    private final Group group;
    private final Settings settings;
    private final SnapshotCatalog catalog;
    private final Slice<Cluster> clusters;
    private volatile @Nullable Indexed indexed;

    /** Each of these stays the same instance while it is unchanged, so comparing them is cheap. */
    private record Origin(ObjectIndex<?> volumes, ObjectIndex<?> claims, List<KubernetesAccess.Volume> reported) {}

    private record Indexed(Origin origin, VolumeIndex volumes) {}

    @Activate
    public ClusterReader(
            @Reference KubernetesAccess kubernetes,
            @Reference Group group,
            @Reference Settings settings,
            @Reference SnapshotCatalog catalog) {
        this.kubernetes = kubernetes;
        this.group = group;
        this.settings = settings;
        this.catalog = catalog;
        clusters = group.slice(Cluster.SLICE, Cluster.class);
    }

    /** Returns whether the group has a Kubernetes cluster. Works on any host. */
    public boolean hasCluster() {
        return kubernetes.clusterId().isPresent();
    }

    /**
     * Returns the state from the informer cache, which can lag. Does not block.
     *
     * @throws IOException if the cache is stale
     */
    public ClusterVolumes cached() throws IOException {
        ClusterState state = freshState();
        Origin origin = new Origin(state.volumes(), state.claims(), kubernetes.volumes());
        Indexed known = indexed;
        if (known == null || !known.origin().equals(origin)) {
            known = new Indexed(
                    origin,
                    PersistentVolumes.index(
                            state.volumes().all(), state.claims().all(), origin.reported()));
            indexed = known;
        }
        return with(known.volumes());
    }

    /** Like {@link #cached}, but blocks on the API server. Use it where overlooking a volume could lose data. */
    public ClusterVolumes live() throws IOException {
        return with(PersistentVolumes.read(kubernetes));
    }

    /** Returns the informer cache, or throws if it is stale. */
    ClusterState freshState() throws IOException {
        ClusterState state = kubernetes.state();
        if (state.isStale()) {
            throw new RefusedException(SnapshotRefusals.STALE, "The Kubernetes API does not respond");
        }
        return state;
    }

    private ClusterVolumes with(VolumeIndex volumes) throws IOException {
        Set<HostId> leaving = clusters.get(Cluster.KEY).stream()
                .flatMap(cluster -> cluster.value().nodes().stream())
                .filter(node -> node.stage() == Cluster.Stage.LEAVING)
                .map(Cluster.Node::host)
                .collect(Collectors.toSet());
        Map<HostId, String> names = group.view().members().stream()
                .collect(Collectors.toMap(Member::id, member -> member.facts().name()));
        return new ClusterVolumes(
                kubernetes.nodes(), leaving, names, volumes, catalog.index(), catalog.copies(), Policy.read(settings));
    }

    /** Registers a listener, which must not block. It is also called when nothing relevant has changed. */
    Subscription watch(Runnable changed) {
        List<Subscription> watches =
                List.of(kubernetes.watch(changed), catalog.watch(changed), settings.watch(changed));
        return () -> watches.forEach(Subscription::close);
    }
}
