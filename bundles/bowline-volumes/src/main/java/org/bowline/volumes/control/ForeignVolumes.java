package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the data of other storage classes while Helm deletes and creates their claims. Calls block on the API server,
 * and fail if an object changes between reading and writing it. Claims are written as {@code namespace/name}.
 */
public record ForeignVolumes(KubernetesClient api) {
    private static final String RETAIN = "Retain";

    /** Prevents the volumes from being deleted together with their claims. */
    public void retain(Predicate<String> claims) throws IOException {
        for (PersistentVolume volume : list(claims)) {
            if (!RETAIN.equals(volume.getSpec().getPersistentVolumeReclaimPolicy())) {
                volume.getSpec().setPersistentVolumeReclaimPolicy(RETAIN);
                ApiCalls.run(api.resource(volume)::update);
            }
        }
    }

    /** Reserves the newest volume of each deleted claim for the next claim with that name. */
    public void reserve(Predicate<String> claims) throws IOException {
        Map<String, List<PersistentVolume>> byClaim =
                list(claims).stream().collect(Collectors.groupingBy(PersistentVolumes::claimOf));
        for (Map.Entry<String, List<PersistentVolume>> entry : byClaim.entrySet()) {
            String uid = ClaimBinder.readClaim(api, entry.getKey())
                    .map(claim -> claim.getMetadata().getUid())
                    .orElse(null);
            Optional<PersistentVolume> kept = toReuse(entry.getValue(), uid);
            if (kept.isPresent()) {
                ObjectReference reference = kept.get().getSpec().getClaimRef();
                reference.setUid(null);
                reference.setResourceVersion(null);
                ApiCalls.run(api.resource(kept.get())::update);
            }
        }
    }

    /**
     * Chooses the newest of a claim's volumes, unless one is in use or already reserved. Their phases are ignored,
     * because those lag behind the deletion of a claim.
     *
     * @param claimUid the uid of the claim that has the name now; null if there is none
     */
    static Optional<PersistentVolume> toReuse(List<PersistentVolume> volumes, @Nullable String claimUid) {
        for (PersistentVolume volume : volumes) {
            String boundTo = volume.getSpec().getClaimRef().getUid();
            if (boundTo == null || boundTo.equals(claimUid)) {
                return Optional.empty();
            }
        }
        return volumes.stream()
                .max(Comparator.comparing(volume -> volume.getMetadata().getCreationTimestamp()));
    }

    private List<PersistentVolume> list(Predicate<String> claims) throws IOException {
        return ApiCalls.list(
                api.persistentVolumes(),
                volume -> PersistentVolumes.isForeign(volume)
                        && volume.getSpec().getClaimRef() != null
                        && claims.test(PersistentVolumes.claimOf(volume)));
    }
}
