package org.bowline.applications.operation;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bowline.api.Actor;
import org.bowline.applications.helm.Rendered;
import org.bowline.base.operation.StepAttempt;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Volume;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an application's data while Helm deletes and creates its claims. Calls read from the API server, never from the
 * cache, and fail if an object changes between reading and writing it.
 */
record Claims(KubernetesAccess kubernetes) {
    private static final String RETAIN = "Retain";

    /** Prevents a storage class other than Bowline's from deleting a volume together with its claim. */
    void retain(Set<String> claims, StepAttempt attempt) throws IOException {
        retainSelected(volume -> ClaimRules.belongsTo(volume, claims), attempt);
    }

    /** Like {@link #retain}, for a release whose claims are unknown. They can be in any namespace. */
    void retainAll(StepAttempt attempt) throws IOException {
        retainSelected(volume -> volume.getSpec().getClaimRef() != null, attempt);
    }

    private void retainSelected(Predicate<PersistentVolume> selected, StepAttempt attempt) throws IOException {
        Predicate<PersistentVolume> unprotected =
                volume -> !RETAIN.equals(volume.getSpec().getPersistentVolumeReclaimPolicy());
        for (PersistentVolume volume : ApiCalls.list(kubernetes.api().persistentVolumes(), selected.and(unprotected))) {
            volume.getSpec().setPersistentVolumeReclaimPolicy(RETAIN);
            update(volume, attempt);
        }
    }

    /**
     * Reserves the newest volume of each deleted claim for the next claim with that name. Otherwise, the application
     * would start with an empty volume.
     *
     * @param sizes the claims that are about to be created; see {@link Rendered.Resource#claims}
     */
    void rebind(Map<String, String> sizes, StepAttempt attempt) throws IOException {
        for (Map.Entry<String, List<PersistentVolume>> entry :
                volumesByClaim(sizes.keySet()).entrySet()) {
            String uid = readClaim(entry.getKey())
                    .map(claim -> claim.getMetadata().getUid())
                    .orElse(null);
            Optional<PersistentVolume> kept = ClaimRules.toReuse(entry.getValue(), uid);
            if (kept.isPresent()) {
                String size = Rendered.match(sizes.keySet(), entry.getKey())
                        .map(sizes::get)
                        .orElseThrow();
                update(ClaimRules.reserved(kept.get(), size), attempt);
            }
        }
    }

    /** Deletes a volume's claim unless that has another volume now, and erases the volume once it is released. */
    void erase(Volume volume, Actor actor, StepAttempt attempt) throws IOException {
        KubernetesClient api = kubernetes.api();
        Optional<PersistentVolumeClaim> claim = readClaim(volume.claim());
        if (claim.isPresent() && volume.name().equals(claim.get().getSpec().getVolumeName())) {
            String version = claim.get().getMetadata().getResourceVersion();
            attempt.check();
            ApiCalls.run(
                    () -> api.resource(claim.get()).lockResourceVersion(version).delete());
        }
        attempt.await(() -> ApiCalls.get(
                () -> !isBound(api.persistentVolumes().withName(volume.name()).get())));
        kubernetes.eraseVolume(volume, actor);
    }

    private static boolean isBound(@Nullable PersistentVolume volume) {
        return volume != null && "Bound".equals(volume.getStatus().getPhase());
    }

    private Map<String, List<PersistentVolume>> volumesByClaim(Set<String> claims) throws IOException {
        KubernetesClient api = kubernetes.api();
        return ClaimRules.byClaim(
                ApiCalls.list(api.persistentVolumes(), volume -> ClaimRules.belongsTo(volume, claims)), claims);
    }

    private Optional<PersistentVolumeClaim> readClaim(String claim) throws IOException {
        KubernetesClient api = kubernetes.api();
        String[] parts = claim.split("/", 2);
        return ApiCalls.get(() -> Optional.ofNullable(api.persistentVolumeClaims()
                .inNamespace(parts[0])
                .withName(parts[1])
                .get()));
    }

    private void update(PersistentVolume volume, StepAttempt attempt) throws IOException {
        KubernetesClient api = kubernetes.api();
        attempt.check();
        ApiCalls.run(() -> api.resource(volume).update());
    }
}
