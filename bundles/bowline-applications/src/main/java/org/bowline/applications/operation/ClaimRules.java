package org.bowline.applications.operation;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.applications.helm.Rendered;
import org.bowline.kubernetes.client.api.ClaimRefs;
import org.jspecify.annotations.Nullable;

/** Decides which volume belongs to which claim. Claims are written as {@code namespace/name}. Pure functions. */
final class ClaimRules {
    private ClaimRules() {}

    /** Groups the volumes by their claim, and omits those that match none of {@link Rendered.Resource#claims}. */
    static Map<String, List<PersistentVolume>> byClaim(Collection<PersistentVolume> volumes, Set<String> claims) {
        return volumes.stream()
                .filter(volume -> belongsTo(volume, claims))
                .collect(Collectors.groupingBy(ClaimRules::claimOf));
    }

    static boolean belongsTo(PersistentVolume volume, Set<String> claims) {
        return volume.getSpec().getClaimRef() != null
                && Rendered.match(claims, claimOf(volume)).isPresent();
    }

    private static String claimOf(PersistentVolume volume) {
        ObjectReference claim = volume.getSpec().getClaimRef();
        return claim.getNamespace() + "/" + claim.getName();
    }

    /**
     * Chooses the newest of the volumes that a claim name has had, unless one of them is in use or already reserved.
     * The volumes' phases are ignored, because they lag behind the deletion of a claim.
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

    /** Returns a copy that the next claim with the same name binds to, if it requests the given size. */
    static PersistentVolume reserved(PersistentVolume volume, String size) {
        PersistentVolume copy = ClaimRefs.reserved(volume);
        if (copy.getSpec().getLocal() != null) { // its capacity is nominal, but a smaller volume would not be bound
            copy.getSpec().setCapacity(Map.of("storage", new Quantity(size)));
        }
        return copy;
    }
}
