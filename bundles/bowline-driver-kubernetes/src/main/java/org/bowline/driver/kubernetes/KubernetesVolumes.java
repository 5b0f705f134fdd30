package org.bowline.driver.kubernetes;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.volume.VolumeRules;
import org.bowline.driver.kubernetes.volume.Volumes;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Lists and erases volumes for users. The caller checks the user's role. Thread-safe; erasing blocks on the API server
 * and on the volume's host.
 */
@Component(service = KubernetesVolumes.class)
public final class KubernetesVolumes {
    private static final RefusalType NOT_ERASED = RefusalType.of(
            "volume-not-erased",
            409,
            "The volume was not erased",
            "Check that its host is reachable and that no pod uses it.");

    /**
     * A volume on a linked host.
     *
     * @param name the name of its PersistentVolume
     * @param claim the claim that it was created for, as {@code namespace/name}; type it to confirm a deletion
     * @param bytes the approximate size of its files; 0 until its host has measured any data
     * @param state {@code bound}, {@code reserved} (a restore or a move needs it), {@code released} (its claim was
     *     deleted), {@code detached} (its host is not in the cluster that created it) or {@code unknown}
     */
    public record VolumeRow(String name, String claim, HostId host, String hostName, long bytes, String state) {}

    /** This node's API server. It refuses unless this host is running a control-plane node. */
    interface ApiServer {
        KubernetesClient client() throws IOException;
    }

    private final Supplier<Optional<Cluster>> currentCluster;
    private final Supplier<Optional<ClusterState>> cache;
    private final ApiServer apiServer;
    private final Volumes volumes;
    private final Group group;
    private final Audit audit;
    private final List<Supplier<Set<String>>> reservations = new CopyOnWriteArrayList<>();

    @Activate
    public KubernetesVolumes(
            @Reference KubernetesDriver driver,
            @Reference Volumes volumes,
            @Reference Group group,
            @Reference Audit audit) {
        this(driver::cluster, driver::currentState, () -> driver.controlPlane().api(), volumes, group, audit);
    }

    KubernetesVolumes(
            Supplier<Optional<Cluster>> currentCluster,
            Supplier<Optional<ClusterState>> cache,
            ApiServer apiServer,
            Volumes volumes,
            Group group,
            Audit audit) {
        this.currentCluster = currentCluster;
        this.cache = cache;
        this.apiServer = apiServer;
        this.volumes = volumes;
        this.group = group;
        this.audit = audit;
    }

    Subscription reserve(Supplier<Set<String>> names) {
        reservations.add(names);
        return () -> reservations.remove(names);
    }

    /** Returns empty while no module reports its reservations. Its operations continue when it returns. */
    private Optional<Set<String>> reserved() {
        List<Supplier<Set<String>>> sources = List.copyOf(reservations);
        if (sources.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                sources.stream().flatMap(names -> names.get().stream()).collect(Collectors.toSet()));
    }

    /** Returns the volumes of all linked hosts. Works on any host, with or without a cluster. */
    public List<VolumeRow> volumes() {
        GroupView view = group.view();
        Optional<ClusterState> objects = cache.get();
        Set<String> reserved = reserved().orElse(Set.of());
        return volumes.all().stream()
                .map(one -> new VolumeRow(
                        one.name(),
                        one.claim(),
                        one.host(),
                        view.name(one.host()),
                        one.bytes(),
                        cachedState(one, objects, reserved.contains(one.name())).label()))
                .toList();
    }

    private VolumeRules.State cachedState(Volumes.HostVolume volume, Optional<ClusterState> objects, boolean reserved) {
        if (!isAttached(volume)) {
            return VolumeRules.State.DETACHED;
        }
        return objects.map(state ->
                        VolumeRules.stateOf(state.volumes().get(volume.name()).orElse(null), reserved))
                .orElse(VolumeRules.State.UNKNOWN);
    }

    /**
     * Asks the API server, because the cache may not know yet that a claim is bound to the volume. Refuses if a claim
     * is about to be bound to it.
     */
    private VolumeRules.State liveState(Volumes.HostVolume volume) throws IOException {
        if (!isAttached(volume)) {
            return VolumeRules.State.DETACHED;
        }
        // Read this first, because a reservation ends when the claim is bound.
        Set<String> reserved = reserved()
                .orElseThrow(() -> new RefusedException(
                        Refusal.STARTING, "The volumes module is not running, and a restore may need the volume"));
        KubernetesClient api = apiServer.client();
        PersistentVolume object = ApiCalls.get(api.persistentVolumes().withName(volume.name())::get);
        if (object != null && object.getSpec().getClaimRef() != null) {
            ObjectReference reference = object.getSpec().getClaimRef();
            PersistentVolumeClaim claim = ApiCalls.get(() -> api.persistentVolumeClaims()
                    .inNamespace(reference.getNamespace())
                    .withName(reference.getName())
                    .get());
            RefusedException.throwIf(VolumeRules.cannotEraseReserved(object, claim, Instant.now()));
        }
        return VolumeRules.stateOf(object, reserved.contains(volume.name()));
    }

    private boolean isAttached(Volumes.HostVolume volume) {
        return currentCluster
                .get()
                .filter(cluster -> cluster.id().equals(volume.cluster()))
                .flatMap(cluster -> cluster.node(volume.host()))
                .isPresent();
    }

    /**
     * Erases a volume that no claim in the cluster can use. Its host must be reachable.
     *
     * @param confirmation the volume's claim
     * @throws RefusedException {@code NOT_FOUND}, {@code not-confirmed}, {@code volume-in-use},
     *     {@code volume-reserved}, {@code STARTING} or {@code volume-not-erased}
     */
    public void deleteVolume(String name, String confirmation, Actor actor) throws IOException {
        audit.run(actor, "kubernetes.volume-delete", name, "Erased the data of " + confirmation, () -> {
            RefusedException.throwIf(group.view().cannotChange(Instant.now()));
            Volumes.HostVolume volume = volumes.all().stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow(
                            () -> new RefusedException(Refusal.NOT_FOUND, "No linked host has the volume " + name));
            VolumeRules.State state = liveState(volume);
            RefusedException.throwIf(VolumeRules.cannotErase(volume, state, confirmation));
            try {
                volumes.erase(volume);
            } catch (IOException e) {
                throw new RefusedException(
                        NOT_ERASED,
                        group.view().name(volume.host()) + " did not erase the volume: " + e.getMessage(),
                        e);
            }
            if (state == VolumeRules.State.RELEASED) {
                KubernetesClient api = apiServer.client();
                ApiCalls.run(() -> api.persistentVolumes().withName(name).delete());
            }
        });
    }
}
