package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The references from pods to claims. Pure functions, which never modify their arguments. */
public final class ClaimRefs {
    private ClaimRefs() {}

    /** Returns the claims that a pod mounts, as {@code namespace/name}, without those of ephemeral volumes. */
    public static Set<String> mountedBy(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .map(claim -> pod.getMetadata().getNamespace() + "/" + claim.getClaimName())
                .collect(Collectors.toSet());
    }
}
