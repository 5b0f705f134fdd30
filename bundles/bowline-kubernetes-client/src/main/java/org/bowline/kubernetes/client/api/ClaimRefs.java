package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The references from pods and volumes to claims. Pure functions, which never modify their arguments. */
public final class ClaimRefs {
    private ClaimRefs() {}

    /** Returns the claims that a pod mounts, as {@code namespace/name}, without those of ephemeral volumes. */
    public static Set<String> mountedBy(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .map(claim -> pod.getMetadata().getNamespace() + "/" + claim.getClaimName())
                .collect(Collectors.toSet());
    }

    /** Returns a copy of a claim's volume that the next claim with the same name binds to. */
    public static PersistentVolume reserved(PersistentVolume volume) {
        return volume.edit()
                .editSpec()
                .editClaimRef()
                .withUid(null)
                .withResourceVersion(null)
                .endClaimRef()
                .endSpec()
                .build();
    }
}
