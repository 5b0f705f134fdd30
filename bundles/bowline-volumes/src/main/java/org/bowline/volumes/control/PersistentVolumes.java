package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClaimRefs;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.Snapshot.Source;
import org.jspecify.annotations.Nullable;

/** Reads and builds the PersistentVolumes of the {@code local} storage class. */
final class PersistentVolumes {
    private static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";
    private static final String PROVISIONER = "bowline.io/local";

    private PersistentVolumes() {}

    /** Omits the volumes of other provisioners, and ephemeral volumes, which are deleted with their pods. */
    static VolumeIndex index(
            Collection<PersistentVolume> objects,
            Collection<PersistentVolumeClaim> claims,
            List<KubernetesAccess.Volume> reported) {
        Map<String, Long> sizes = new HashMap<>();
        reported.forEach(volume -> sizes.put(volume.name(), volume.bytes()));
        Map<String, PersistentVolumeClaim> claimsByName = new HashMap<>();
        for (PersistentVolumeClaim claim : claims) {
            claimsByName.put(
                    claim.getMetadata().getNamespace() + "/"
                            + claim.getMetadata().getName(),
                    claim);
        }

        List<Volume> volumes = new ArrayList<>();
        for (PersistentVolume object : objects) {
            Source source = source(object).orElse(null);
            if (source == null) {
                continue;
            }
            PersistentVolumeClaim claim = claimsByName.get(source.claim());
            if (claim == null || !isEphemeral(claim)) {
                Instant created = Instant.parse(object.getMetadata().getCreationTimestamp());
                volumes.add(new Volume(source, use(source, claim), created, sizes.get(source.volume())));
            }
        }
        return new VolumeIndex(volumes);
    }

    /** Reads the volumes and their claims from the API server. */
    static VolumeIndex read(KubernetesAccess kubernetes) throws IOException {
        KubernetesClient api = kubernetes.api();
        // Claims first, because a volume exists before its claim is bound.
        List<PersistentVolumeClaim> claims =
                ApiCalls.list(api.persistentVolumeClaims().inAnyNamespace(), claim -> true);
        List<PersistentVolume> volumes =
                ApiCalls.list(api.persistentVolumes(), volume -> source(volume).isPresent());
        return index(volumes, claims, kubernetes.volumes());
    }

    private static Optional<Source> source(PersistentVolume volume) {
        ObjectReference claim = volume.getSpec().getClaimRef();
        if (claim == null
                || !PROVISIONER.equals(volume.getMetadata().getAnnotations().get(PROVISIONED_BY))) {
            return Optional.empty();
        }
        String claimName = claim.getNamespace() + "/" + claim.getName();
        return hostRequirement(volume.getSpec())
                .flatMap(requirement -> requirement.getValues().stream().findFirst())
                .filter(HostId::isId)
                .map(host -> new Source(claimName, volume.getMetadata().getName(), new HostId(host)));
    }

    private static Optional<NodeSelectorRequirement> hostRequirement(PersistentVolumeSpec spec) {
        return Stream.ofNullable(spec.getNodeAffinity())
                .flatMap(affinity -> affinity.getRequired().getNodeSelectorTerms().stream())
                .flatMap(term -> term.getMatchExpressions().stream())
                .findFirst();
    }

    private static boolean isEphemeral(PersistentVolumeClaim claim) {
        return claim.getMetadata().getOwnerReferences().stream().anyMatch(owner -> "Pod".equals(owner.getKind()));
    }

    /** Only the claim decides, because its old and its new volume can both be in the phase Bound for a moment. */
    private static Use use(Source volume, @Nullable PersistentVolumeClaim claim) {
        if (claim == null || !isBound(claim)) {
            return Use.UNUSED;
        }
        return volume.volume().equals(claim.getSpec().getVolumeName()) ? Use.BOUND : Use.REPLACED;
    }

    static boolean isBound(PersistentVolumeClaim claim) {
        return "Bound".equals(claim.getStatus().getPhase());
    }

    /** Returns a {@linkplain ClaimRefs#reserved reserved} volume like the old one, with another name and host. */
    static PersistentVolume successor(PersistentVolume old, Source next) {
        PersistentVolume volume = ClaimRefs.reserved(old);
        volume.setStatus(null);
        volume.setMetadata(new ObjectMetaBuilder()
                .withName(next.volume())
                .withAnnotations(old.getMetadata().getAnnotations())
                .build());
        String oldPath = old.getSpec().getLocal().getPath();
        volume.getSpec().getLocal().setPath(oldPath.replace(old.getMetadata().getName(), next.volume()));
        hostRequirement(volume.getSpec())
                .orElseThrow()
                .setValues(List.of(next.host().value()));
        return volume;
    }
}
