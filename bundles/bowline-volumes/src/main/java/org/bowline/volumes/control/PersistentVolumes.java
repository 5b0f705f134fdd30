package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.kubernetes.client.api.BowlineLabels;
import org.bowline.volumes.node.LocalVolumes;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.StoredVolume;

/** Reads and builds the Kubernetes objects of the {@code local} storage class. Pure functions. */
final class PersistentVolumes {
    static final String STORAGE_CLASS = "local";
    static final String PROVISIONER = "bowline.io/local";
    static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    /** The generation of an ephemeral volume, which has no record. */
    static final long EPHEMERAL = 0;

    private static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";
    private static final String HOST = "bowline.io/host";
    private static final String CLAIM = "bowline.io/claim";
    private static final String GENERATION = "bowline.io/generation";

    private PersistentVolumes() {}

    /** The part of a {@link ClaimRecord} that a PersistentVolume was created from. */
    record Origin(Source source, long generation) {}

    /** Returns empty for the volumes of other provisioners, and for malformed ones. */
    static Optional<Origin> origin(PersistentVolume volume) {
        Map<String, String> annotations = volume.getMetadata().getAnnotations();
        String id = volume.getMetadata().getName();
        String claim = annotations.getOrDefault(CLAIM, "");
        String host = annotations.getOrDefault(HOST, "");
        String generation = annotations.getOrDefault(GENERATION, "");
        boolean valid = StoredVolume.isId(id)
                && StoredVolume.isClaim(claim)
                && HostId.isId(host)
                && generation.matches("\\d{1,18}");
        if (isForeign(volume) || !valid) {
            return Optional.empty();
        }
        return Optional.of(new Origin(new Source(claim, id, new HostId(host)), Long.parseLong(generation)));
    }

    static boolean isForeign(PersistentVolume volume) {
        return !PROVISIONER.equals(volume.getMetadata().getAnnotations().get(PROVISIONED_BY));
    }

    /** Returns a claim's name as {@code namespace/name}. */
    static String name(PersistentVolumeClaim claim) {
        return claim.getMetadata().getNamespace() + "/" + claim.getMetadata().getName();
    }

    /** Returns the claim that a volume refers to, or an empty string. */
    static String claimOf(PersistentVolume volume) {
        ObjectReference claim = volume.getSpec().getClaimRef();
        return claim == null ? "" : claim.getNamespace() + "/" + claim.getName();
    }

    /** Returns the volume that a claim has or asks for, or an empty string. */
    static String volumeName(PersistentVolumeClaim claim) {
        return Objects.requireNonNullElse(claim.getSpec().getVolumeName(), "");
    }

    /** Returns the requested size in bytes. */
    static long request(PersistentVolumeClaim claim) {
        return bytes(claim.getSpec().getResources().getRequests());
    }

    static long bytes(Map<String, Quantity> resources) {
        Quantity size = resources.get("storage");
        return size == null
                ? 0
                : size.getNumericalAmount()
                        .min(BigDecimal.valueOf(Long.MAX_VALUE))
                        .longValue();
    }

    /** Returns whether Kubernetes has created the claim for a pod's {@code ephemeral} volume. */
    static boolean isEphemeral(PersistentVolumeClaim claim) {
        return claim.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> "Pod".equals(owner.getKind())
                        && Boolean.TRUE.equals(owner.getController())
                        && claim.getMetadata().getName().startsWith(owner.getName() + "-"));
    }

    static String ephemeralId(PersistentVolumeClaim claim) {
        return "pvc-" + claim.getMetadata().getUid();
    }

    static boolean isBound(PersistentVolumeClaim claim) {
        return "Bound".equals(claim.getStatus().getPhase());
    }

    /** Returns a warning that replaces the claim's previous one. */
    static Event provisioningFailed(PersistentVolumeClaim claim, String message, Instant now) {
        ObjectMeta metadata = claim.getMetadata();
        return new EventBuilder()
                .withNewMetadata()
                .withNamespace(metadata.getNamespace())
                .withName("provisioning-" + metadata.getUid())
                .endMetadata()
                .withNewInvolvedObject()
                .withKind(claim.getKind())
                .withNamespace(metadata.getNamespace())
                .withName(metadata.getName())
                .withUid(metadata.getUid())
                .endInvolvedObject()
                .withNewSource()
                .withComponent(PROVISIONER)
                .endSource()
                .withType("Warning")
                .withReason("ProvisioningFailed")
                .withMessage(message)
                .withLastTimestamp(now.toString())
                .build();
    }

    static StorageClass storageClass() {
        return new StorageClassBuilder()
                .withNewMetadata()
                .withName(STORAGE_CLASS)
                .addToAnnotations("storageclass.kubernetes.io/is-default-class", "true")
                .endMetadata()
                .withProvisioner(PROVISIONER)
                .withReclaimPolicy("Retain")
                .withVolumeBindingMode("WaitForFirstConsumer")
                .build();
    }

    /** Returns a new PersistentVolume, which {@link #boundTo} completes. */
    static PersistentVolume create(Origin origin) {
        Source source = origin.source();
        NodeSelectorRequirement onHost = new NodeSelectorRequirement(
                BowlineLabels.HOST, "In", List.of(source.host().value()));
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(source.volume())
                .addToAnnotations(PROVISIONED_BY, PROVISIONER)
                .addToAnnotations(CLAIM, source.claim())
                .addToAnnotations(HOST, source.host().value())
                .addToAnnotations(GENERATION, Long.toString(origin.generation()))
                .endMetadata()
                .withNewSpec()
                .withPersistentVolumeReclaimPolicy("Retain")
                .withNewLocal() // unlike hostPath, it fails to mount if the path does not exist
                .withPath(LocalVolumes.mountPath(source.volume()))
                .endLocal()
                .withNewNodeAffinity()
                .withNewRequired()
                .addNewNodeSelectorTerm()
                .withMatchExpressions(onHost)
                .endNodeSelectorTerm()
                .endRequired()
                .endNodeAffinity()
                .endSpec()
                .build();
    }

    /** Returns a copy that Kubernetes binds to this claim, and to no other. */
    static PersistentVolume boundTo(PersistentVolume volume, PersistentVolumeClaim claim) {
        return volume.edit()
                .editSpec()
                .withStorageClassName(claim.getSpec().getStorageClassName())
                .withAccessModes(claim.getSpec().getAccessModes())
                .withCapacity(claim.getSpec().getResources().getRequests())
                .withNewClaimRef()
                .withNamespace(claim.getMetadata().getNamespace())
                .withName(claim.getMetadata().getName())
                .withUid(claim.getMetadata().getUid())
                .endClaimRef()
                .endSpec()
                .build();
    }
}
