package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.volume.Volumes;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;

/** Creates an empty volume for each claim of the local storage class, on the node that the scheduler has chosen. */
record VolumeProvisioner(Volumes volumes) {
    static final String NAME = "bowline.io/local";
    static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";
    static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";

    /** Returns the node on which a claim needs a new volume. A claim that asks for existing data stays pending. */
    static Optional<Peer> place(
            PersistentVolumeClaim claim, Collection<PersistentVolume> existing, NodeSpec spec, List<Peer> lost) {
        Map<String, String> annotations = claim.getMetadata().getAnnotations();
        PersistentVolumeClaimSpec request = claim.getSpec();
        boolean supported = NAME.equals(annotations.get(PROVISIONER)) && "Filesystem".equals(request.getVolumeMode());
        boolean wantsExistingData = request.getVolumeName() != null || request.getDataSourceRef() != null;
        if (!supported || wantsExistingData || claim.isMarkedForDeletion()) {
            return Optional.empty();
        }
        // The scheduler may ask for a new volume just before Kubernetes binds the claim to its restored one.
        if (existing.stream().anyMatch(volume -> isReservedFor(volume, claim.getMetadata()))) {
            return Optional.empty();
        }
        return spec.nodeNamed(annotations.getOrDefault(SELECTED_NODE, "")).filter(node -> !lost.contains(node));
    }

    private static boolean isReservedFor(PersistentVolume volume, ObjectMeta claim) {
        ObjectReference reference = volume.getSpec().getClaimRef();
        return reference != null
                && claim.getNamespace().equals(reference.getNamespace())
                && claim.getName().equals(reference.getName())
                && (reference.getUid() == null || reference.getUid().equals(claim.getUid()));
    }

    void reconcile(NodeSpec spec, List<Peer> lost, ClusterState state, KubernetesClient api) throws IOException {
        List<PersistentVolumeClaim> pending = state.claims().all().stream()
                .filter(claim -> place(claim, state.volumes().all(), spec, lost).isPresent())
                .toList();
        if (pending.isEmpty()) {
            return;
        }
        // The cache can have a claim but still lack its restored volume. The application would then start without its
        // data.
        List<PersistentVolume> live = ApiCalls.list(
                api.persistentVolumes(),
                volume -> pending.stream().anyMatch(claim -> isReservedFor(volume, claim.getMetadata())));
        List<Attempts.Step> steps = new ArrayList<>();
        for (PersistentVolumeClaim claim : pending) {
            place(claim, live, spec, lost).ifPresent(node -> steps.add(() -> provision(spec, claim, node, api)));
        }
        Attempts.runAll(steps);
    }

    /** The name is derived from the claim, so an attempt that is repeated uses the same directory. */
    private void provision(NodeSpec spec, PersistentVolumeClaim claim, Peer node, KubernetesClient api)
            throws IOException {
        String name = "pvc-" + claim.getMetadata().getUid();
        String path = volumes.create(node.host(), name, KubernetesObjects.fullName(claim), spec.assignment());
        ApiCalls.run(
                () -> api.resource(newVolume(name, claim, node.host(), path)).create());
    }

    private static PersistentVolume newVolume(String name, PersistentVolumeClaim claim, HostId host, String path) {
        NodeSelectorTerm onHost = new NodeSelectorTermBuilder()
                .addNewMatchExpression()
                .withKey(NodeSpec.HOST_LABEL)
                .withOperator("In")
                .withValues(host.value())
                .endMatchExpression()
                .build();
        ObjectReference reference = new ObjectReferenceBuilder()
                .withNamespace(claim.getMetadata().getNamespace())
                .withName(claim.getMetadata().getName())
                .withUid(claim.getMetadata().getUid())
                .build();
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToAnnotations("pv.kubernetes.io/provisioned-by", NAME)
                .endMetadata()
                .withNewSpec()
                .withStorageClassName(claim.getSpec().getStorageClassName())
                .withAccessModes(claim.getSpec().getAccessModes())
                .withCapacity(claim.getSpec().getResources().getRequests())
                .withPersistentVolumeReclaimPolicy("Retain")
                .withNewLocal() // unlike hostPath, it fails to mount if the directory is lost
                .withPath(path)
                .endLocal()
                .withNewNodeAffinity()
                .withNewRequired()
                .withNodeSelectorTerms(onHost)
                .endRequired()
                .endNodeAffinity()
                .withClaimRef(reference)
                .endSpec()
                .build();
    }
}
