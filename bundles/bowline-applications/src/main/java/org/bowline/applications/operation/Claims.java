package org.bowline.applications.operation;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.state.ApplicationData;
import org.bowline.base.operation.StepAttempt;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.volumes.api.Volumes.Volume;

/**
 * Keeps an application's data while Helm deletes and creates its claims. Calls read from the API server, never from the
 * cache, and fail if an object changes between reading and writing it.
 */
record Claims(KubernetesAccess kubernetes, ApplicationData data) {

    /** Prevents a storage class other than Bowline's from deleting a volume together with its claim. */
    void retain(Set<String> claims, StepAttempt attempt) throws IOException {
        if (!claims.isEmpty()) {
            attempt.check();
            data.requireVolumes()
                    .retainForeign(claim -> Rendered.match(claims, claim).isPresent());
        }
    }

    /** Like {@link #retain}, for a release whose claims are unknown. They can be in any namespace. */
    void retainAll(StepAttempt attempt) throws IOException {
        attempt.check();
        data.requireVolumes().retainForeign(claim -> true);
    }

    /**
     * Reserves the volumes of other storage classes for the claims that are about to be created again. Otherwise, the
     * application would start with empty volumes. Bowline's own volumes need no reservation.
     *
     * @param claims see {@link Rendered.Resource#claims}
     */
    void rebind(Set<String> claims, StepAttempt attempt) throws IOException {
        if (!claims.isEmpty()) {
            attempt.check();
            data.requireVolumes()
                    .reserveForeign(claim -> Rendered.match(claims, claim).isPresent());
        }
    }

    /** Deletes a volume's claim unless that has another volume now, and returns whether it was gone in time. */
    boolean delete(Volume volume, Duration timeout, StepAttempt attempt) throws IOException {
        KubernetesClient api = kubernetes.api();
        Optional<PersistentVolumeClaim> claim = claimOf(volume);
        if (claim.isPresent()) {
            String version = claim.get().getMetadata().getResourceVersion();
            attempt.check();
            ApiCalls.run(
                    () -> api.resource(claim.get()).lockResourceVersion(version).delete());
        }
        long start = System.nanoTime();
        attempt.await(() -> claimOf(volume).isEmpty() || System.nanoTime() - start > timeout.toNanos());
        return claimOf(volume).isEmpty();
    }

    /** Includes a pending claim, which is about to get the volume. */
    private Optional<PersistentVolumeClaim> claimOf(Volume volume) throws IOException {
        return readClaim(volume.claim())
                .filter(claim -> claim.getSpec().getVolumeName() == null
                        || volume.id().equals(claim.getSpec().getVolumeName()));
    }

    private Optional<PersistentVolumeClaim> readClaim(String claim) throws IOException {
        KubernetesClient api = kubernetes.api();
        String[] parts = claim.split("/", 2);
        return ApiCalls.get(() -> Optional.ofNullable(api.persistentVolumeClaims()
                .inNamespace(parts[0])
                .withName(parts[1])
                .get()));
    }
}
