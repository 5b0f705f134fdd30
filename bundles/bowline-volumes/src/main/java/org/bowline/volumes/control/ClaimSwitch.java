package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.bowline.api.RefusedException;
import org.bowline.base.operation.StepAttempt;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClaimRefs;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.jspecify.annotations.Nullable;

/**
 * Moves a claim to another volume. Kubernetes cannot change a claim's volume or a volume's node, so the claim is
 * deleted and created again. No pod can start while its claim is being deleted, so this works for every kind of
 * workload. The old volume keeps its data, and no pod can mount it again.
 *
 * <p>Repeat each call with a new instance until it returns true. Calls block on the API server, and throw
 * {@link SnapshotRefusals#FAILED} if someone else has deleted or bound the claim.
 *
 * @param cache names the pods and StatefulSets. Whether the pods have stopped is decided by Kubernetes
 * @param hostGone whether to delete the pods without waiting for their kubelet
 * @param attempt checked before each write
 */
record ClaimSwitch(KubernetesClient api, ClusterState cache, Job.Item item, boolean hostGone, StepAttempt attempt) {
    private static final String PROTECTION = "kubernetes.io/pvc-protection";
    private static final String FINALIZER = "bowline.io/restore";
    private static final String BINDING_ANNOTATIONS = "(pv|volume|volume\\.beta|kubectl)\\.kubernetes\\.io/.*";

    /** Checks that a claim can be replaced, and records what is needed to create it again. */
    static Job.Item prepare(KubernetesClient api, VolumePlanner.Transfer transfer) throws IOException {
        Source from = transfer.from();
        PersistentVolumeClaim claim = readClaim(api, from)
                .filter(found -> from.volume().equals(found.getSpec().getVolumeName()) && !found.isMarkedForDeletion())
                .orElseThrow(() -> new RefusedException(
                        SnapshotRefusals.BUSY, "The claim " + from.claim() + " is being deleted or replaced"));
        if (!claim.getFinalizers().stream().allMatch(PROTECTION::equals)) {
            throw failure(from, "has a finalizer that could prevent its replacement. Remove it first");
        }
        Source to = new Source(from.claim(), "pvc-" + UUID.randomUUID(), transfer.to());
        Map<?, ?> manifest = api.getKubernetesSerialization().convertValue(template(claim), Map.class);
        return new Job.Item(from, to, transfer.snapshot(), claim.getMetadata().getUid(), manifest);
    }

    private static PersistentVolumeClaim template(PersistentVolumeClaim claim) {
        ObjectMeta old = claim.getMetadata();
        Map<String, String> annotations = new TreeMap<>(old.getAnnotations());
        annotations.keySet().removeIf(key -> key.matches(BINDING_ANNOTATIONS));
        ObjectMeta metadata = new ObjectMetaBuilder()
                .withNamespace(old.getNamespace())
                .withName(old.getName())
                .withLabels(old.getLabels())
                .withAnnotations(annotations)
                .withOwnerReferences(old.getOwnerReferences())
                .build();
        return new PersistentVolumeClaimBuilder()
                .withMetadata(metadata)
                .withSpec(claim.getSpec())
                .build();
    }

    /** Blocks the claim and deletes its pods. Returns whether no pod uses the volume any more. */
    boolean stopPods() throws IOException {
        return release(
                readClaim(api, item.from()).filter(this::isOld).orElseThrow(() -> failure(item.from(), "was deleted")));
    }

    private boolean release(PersistentVolumeClaim old) throws IOException {
        if (!old.isMarkedForDeletion()) {
            old.addFinalizer(FINALIZER); // keeps the name taken, so that nothing can create an empty volume for it
            boolean blocked = write(() -> api.resource(old).update()) && delete(old, null);
            if (!blocked) {
                return false;
            }
        }
        for (Pod pod : Pods.mounting(
                cache.pods().in(item.from().namespace()), Set.of(item.from().claim()))) {
            boolean scheduled = pod.getSpec().getNodeName() != null;
            if (scheduled && hostGone) {
                delete(pod, 0L);
            } else if (scheduled && !pod.isMarkedForDeletion()) {
                delete(pod, null);
            }
        }
        return old.isMarkedForDeletion() && !old.hasFinalizer(PROTECTION);
    }

    /** Binds the claim to the new volume, or again to the old one. Returns whether it is bound. */
    boolean bind(Source volume) throws IOException {
        PersistentVolumeClaim claim = readClaim(api, volume).orElse(null);
        if (claim == null) {
            createClaim(volume);
            return false;
        }
        if (isOld(claim)) {
            if (volume.equals(item.from()) && !claim.isMarkedForDeletion()) {
                return removeFinalizer(claim);
            }
            if (release(claim) && reserve(volume)) { // first, because a StatefulSet creates the claim again at once
                removeFinalizer(claim);
            }
            return false;
        }
        if (!PersistentVolumes.isBound(claim)) {
            return false;
        }
        if (!volume.volume().equals(claim.getSpec().getVolumeName())) {
            throw failure(volume, "was bound to another volume");
        }
        wakeStatefulSets(claim);
        return true;
    }

    private boolean isOld(PersistentVolumeClaim claim) {
        return item.claimUid().equals(claim.getMetadata().getUid());
    }

    private boolean removeFinalizer(PersistentVolumeClaim claim) throws IOException {
        claim.removeFinalizer(FINALIZER);
        return write(() -> api.resource(claim).update());
    }

    /** Reserves a volume for the next claim with the same name. Returns whether it is reserved. */
    private boolean reserve(Source volume) throws IOException {
        if (isReserved(volume)) {
            return true;
        }
        PersistentVolume old = readVolume(item.from())
                .orElseThrow(() ->
                        new IOException("The PersistentVolume " + item.from().volume() + " does not exist"));
        if (volume.equals(item.from())) {
            return write(() -> api.resource(ClaimRefs.reserved(old)).update());
        }
        return write(
                () -> api.resource(PersistentVolumes.successor(old, volume)).create());
    }

    private boolean isReserved(Source volume) throws IOException {
        return readVolume(volume)
                .map(found -> found.getSpec().getClaimRef())
                .filter(claim -> claim.getUid() == null)
                .isPresent();
    }

    private void createClaim(Source volume) throws IOException {
        boolean namespaceActive = read(api.namespaces().withName(volume.namespace()))
                .filter(namespace -> !namespace.isMarkedForDeletion())
                .isPresent();
        if (namespaceActive && isReserved(volume)) {
            PersistentVolumeClaim claim =
                    api.getKubernetesSerialization().convertValue(item.manifest(), PersistentVolumeClaim.class);
            claim.getSpec().setVolumeName(volume.volume());
            write(() -> api.resource(claim).create());
        } else if (readClaim(api, volume).isEmpty()) { // otherwise, a StatefulSet has just used the reservation
            throw failure(volume, "was deleted");
        }
    }

    /** A StatefulSet that could not create its pod would otherwise retry only after an exponential backoff. */
    private void wakeStatefulSets(PersistentVolumeClaim claim) throws IOException {
        String namespace = item.from().namespace();
        StatefulSet annotated = new StatefulSetBuilder()
                .withNewMetadata()
                .addToAnnotations(FINALIZER, claim.getMetadata().getUid())
                .endMetadata()
                .build();
        String patch = api.getKubernetesSerialization().asJson(annotated);
        for (StatefulSet set : cache.statefulSets().in(namespace)) {
            write(() -> api.apps()
                    .statefulSets()
                    .inNamespace(namespace)
                    .withName(set.getMetadata().getName())
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch));
        }
    }

    /** Deletes a pod or a claim, but never a newer one with its name. The client's own method cannot require a uid. */
    private boolean delete(HasMetadata object, @Nullable Long graceSeconds) throws IOException {
        ObjectMeta metadata = object.getMetadata();
        String path =
                "/api/v1/namespaces/" + metadata.getNamespace() + "/" + object.getPlural() + "/" + metadata.getName();
        DeleteOptions options = new DeleteOptionsBuilder()
                .withGracePeriodSeconds(graceSeconds)
                .withNewPreconditions()
                .withUid(metadata.getUid())
                .endPreconditions()
                .build();
        return write(() -> api.raw(path, "DELETE", options));
    }

    /** Returns false if the object was created, changed or deleted since it was read. */
    private boolean write(Runnable request) throws IOException {
        attempt.check();
        try {
            ApiCalls.run(request);
            return true;
        } catch (IOException e) {
            int status = ApiCalls.status(e);
            if (status == HttpURLConnection.HTTP_CONFLICT || status == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    private Optional<PersistentVolume> readVolume(Source volume) throws IOException {
        return read(api.persistentVolumes().withName(volume.volume()));
    }

    private static Optional<PersistentVolumeClaim> readClaim(KubernetesClient api, Source volume) throws IOException {
        return read(api.persistentVolumeClaims().inNamespace(volume.namespace()).withName(volume.claimName()));
    }

    private static <T> Optional<T> read(Resource<T> resource) throws IOException {
        return ApiCalls.get(() -> Optional.ofNullable(resource.get()));
    }

    private static RefusedException failure(Source volume, String problem) {
        return new RefusedException(SnapshotRefusals.FAILED, "The claim " + volume.claim() + " " + problem);
    }
}
