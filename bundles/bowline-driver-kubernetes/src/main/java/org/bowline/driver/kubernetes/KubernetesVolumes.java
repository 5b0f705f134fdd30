package org.bowline.driver.kubernetes;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.volume.Volumes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Lists and erases volumes for users. The caller checks the user's role. Thread-safe; calls block on the API server or
 * on other hosts.
 */
@Component(service = KubernetesVolumes.class)
public final class KubernetesVolumes {
    private static final RefusalType VOLUME_IN_USE = RefusalType.of(
            "volume-in-use",
            409,
            "The volume is in use",
            "Uninstall the application and delete its PersistentVolumeClaim first.");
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
     * @param bytes the approximate size of its files
     * @param state {@code bound}, {@code released} (its claim was deleted), {@code detached} (its host is not in the
     *     cluster that created it) or {@code unknown}
     */
    public record VolumeRow(String name, String claim, HostId host, String hostName, long bytes, String state) {}

    private final KubernetesDriver driver;
    private final Volumes volumes;
    private final Group group;
    private final Audit audit;

    @Activate
    public KubernetesVolumes(
            @Reference KubernetesDriver driver,
            @Reference Volumes volumes,
            @Reference Group group,
            @Reference Audit audit) {
        this.driver = driver;
        this.volumes = volumes;
        this.group = group;
        this.audit = audit;
    }

    /** Returns the volumes of all linked hosts. Works on any host, with or without a cluster. */
    public List<VolumeRow> volumes() {
        List<Volumes.HostVolume> all = volumes.all();
        Map<String, String> phases = all.stream().anyMatch(this::isAttached) ? phases() : Map.of();
        return all.stream()
                .map(one -> new VolumeRow(
                        one.name(),
                        one.claim(),
                        one.host(),
                        group.view().name(one.host()),
                        one.bytes(),
                        isAttached(one)
                                ? phases.getOrDefault(one.name(), phases.getOrDefault("", "unknown"))
                                : "detached"))
                .toList();
    }

    /** Returns the state of each PersistentVolume, and under the empty name, that of all others. Empty if unknown. */
    private Map<String, String> phases() {
        Map<String, String> phases = new HashMap<>(Map.of("", "released"));
        try {
            driver.controlPlane()
                    .api()
                    .forEach(
                            KubernetesObjects.VOLUMES,
                            volume -> phases.put(
                                    KubernetesObjects.name(volume),
                                    volume.at("/status/phase").asText().matches("Released|Available")
                                            ? "released"
                                            : "bound"));
            return phases;
        } catch (IOException e) {
            return Map.of(); // the status explains why the API is unavailable
        }
    }

    private boolean isAttached(Volumes.HostVolume volume) {
        return driver.cluster()
                .filter(cluster -> cluster.id().equals(volume.cluster()))
                .flatMap(cluster -> cluster.node(volume.host()))
                .isPresent();
    }

    /**
     * Erases a volume that no claim in the cluster can use. Its host must be reachable.
     *
     * @param confirmation the volume's claim
     * @throws RefusedException {@code NOT_FOUND}, {@code not-confirmed}, {@code volume-in-use} or
     *     {@code volume-not-erased}
     */
    public void deleteVolume(String name, String confirmation, Actor actor) throws IOException {
        audit.run(actor, "kubernetes.volume-delete", name, "Erased the data of " + confirmation, () -> {
            RefusedException.throwIf(group.view().cannotChange(Instant.now()));
            VolumeRow row = volumes().stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow(
                            () -> new RefusedException(Refusal.NOT_FOUND, "No linked host has the volume " + name));
            if (!row.claim().equals(confirmation)) {
                throw new RefusedException(Kubernetes.NOT_CONFIRMED, "The volume contains the data of " + row.claim());
            }
            if (!List.of("released", "detached").contains(row.state())) {
                throw new RefusedException(
                        row.state().equals("bound") ? VOLUME_IN_USE : Kubernetes.UNAVAILABLE,
                        "The state of the volume of " + row.claim() + " is " + row.state());
            }
            try {
                volumes.erase(volumes.all().stream()
                        .filter(one -> one.name().equals(name) && one.host().equals(row.host()))
                        .findFirst()
                        .orElseThrow());
            } catch (IOException e) {
                throw new RefusedException(
                        NOT_ERASED, row.hostName() + " did not erase the volume: " + e.getMessage(), e);
            }
            if (row.state().equals("released")) {
                driver.controlPlane().api().delete(KubernetesObjects.VOLUMES + "/" + name);
            }
        });
    }
}
