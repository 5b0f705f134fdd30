package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.base.operation.StepAttempt;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.api.Volumes;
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
 * @param liveNodes the names of the nodes whose kubelet must confirm that a pod has stopped
 * @param attempt checked before each write
 */
record ClaimSwitch(
        KubernetesClient api,
        ClusterState cache,
        ClaimBinder binder,
        Job.Item item,
        Set<String> liveNodes,
        StepAttempt attempt) {
    private static final String PROTECTION = "kubernetes.io/pvc-protection";
    static final String FINALIZER = "bowline.io/restore";
    private static final String BINDING_ANNOTATIONS = "(pv|volume|volume\\.beta|kubectl)\\.kubernetes\\.io/.*";

    static ClaimSwitch of(
            KubernetesAccess kubernetes, ClusterState cache, ClaimBinder binder, Job.Item item, StepAttempt attempt)
            throws IOException {
        Set<String> liveNodes = kubernetes.nodes().stream()
                .filter(node -> !node.lost())
                .map(KubernetesAccess.Node::name)
                .collect(Collectors.toSet());
        return new ClaimSwitch(kubernetes.api(), cache, binder, item, liveNodes, attempt);
    }

    /**
     * Checks that a claim can be replaced, and records what is needed to create it again.
     *
     * @param from the claim's current volume; null if it has none
     * @param name the claim, as {@code namespace/name}; it need not exist
     * @param host the host of the new volume
     */
    static Job.Item prepare(KubernetesClient api, @Nullable Source from, String name, HostId host, long snapshot)
            throws IOException {
        Source to = new Source(name, "pvc-" + UUID.randomUUID(), host);
        PersistentVolumeClaim claim = ClaimBinder.readClaim(api, name).orElse(null);
        if (claim == null || PersistentVolumes.volumeName(claim).isEmpty()) {
            return new Job.Item(from, to, snapshot, null);
        }
        if (claim.isMarkedForDeletion()) {
            throw new RefusedException(SnapshotRefusals.BUSY, "The claim " + name + " is being deleted or replaced");
        }
        if (from == null || !isLocal(api, claim, from)) {
            throw failure(to, "is bound to another volume");
        }
        if (!claim.getFinalizers().stream().allMatch(PROTECTION::equals)) {
            throw failure(to, "has a finalizer that could prevent its replacement. Remove it first");
        }
        return new Job.Item(from, to, snapshot, manifest(api, claim));
    }

    /** After an etcd restore, the claim may be bound to one of its earlier volumes. */
    private static boolean isLocal(KubernetesClient api, PersistentVolumeClaim claim, Source current)
            throws IOException {
        String named = PersistentVolumes.volumeName(claim);
        return named.equals(current.volume())
                || read(api.persistentVolumes().withName(named))
                        .flatMap(PersistentVolumes::origin)
                        .filter(origin -> origin.source().claim().equals(current.claim())
                                && origin.generation() != PersistentVolumes.EPHEMERAL)
                        .isPresent();
    }

    /** Returns the {@link Job.Item#manifest} that creates a claim like the given one. */
    static Map<?, ?> manifest(KubernetesClient api, PersistentVolumeClaim claim) {
        return api.getKubernetesSerialization().convertValue(template(claim), Map.class);
    }

    /** Returns whether a job has begun to replace the claim. */
    static boolean isBlocked(PersistentVolumeClaim claim) {
        return claim.hasFinalizer(FINALIZER);
    }

    private static PersistentVolumeClaim template(PersistentVolumeClaim claim) {
        ObjectMeta old = claim.getMetadata();
        Map<String, String> annotations = new TreeMap<>(old.getAnnotations());
        annotations.keySet().removeIf(key -> key.matches(BINDING_ANNOTATIONS));
        annotations.remove(Volumes.LAST_FAILURE);
        ObjectMeta metadata = new ObjectMetaBuilder()
                .withNamespace(old.getNamespace())
                .withName(old.getName())
                .withLabels(old.getLabels())
                .withAnnotations(annotations)
                .withOwnerReferences(old.getOwnerReferences())
                .build();
        return new PersistentVolumeClaimBuilder()
                .withMetadata(metadata)
                .withNewSpecLike(claim.getSpec())
                .withVolumeName(null)
                .endSpec()
                .build();
    }

    /** Blocks the claim and deletes its pods. Returns whether no pod uses the volume any more. */
    boolean stopPods() throws IOException {
        ClaimBinder.Binding binding = binder.read(item.to().claim()).orElse(null);
        String named = binding == null ? "" : PersistentVolumes.volumeName(binding.claim());
        Source from = item.from();
        if (from == null || item.manifest() == null) {
            if (!named.isEmpty()) {
                throw failure(item.to(), "was created during the operation");
            }
            return true;
        }
        if (binding == null || named.isEmpty() || isDeletedByUser(binding.claim())) {
            throw failure(from, "was deleted");
        }
        if (!named.equals(from.volume()) && binding.outdatedVolume().isEmpty()) {
            throw failure(from, "was bound to another volume");
        }
        return release(binding.claim());
    }

    /** Describes what keeps the old claim from being deleted. Does not block. */
    List<String> blockers() {
        Source volume = item.to();
        Stream<String> pods = Pods.mounting(cache.pods().in(volume.namespace()), Set.of(volume.claim())).stream()
                .filter(Pod::isMarkedForDeletion)
                .map(ClaimSwitch::describeTerminating);
        Stream<String> finalizers = cache.claims().get(volume.namespace(), volume.claimName()).stream()
                .flatMap(claim -> claim.getFinalizers().stream())
                .filter(name -> !name.equals(PROTECTION) && !name.equals(FINALIZER))
                .map(name -> "the claim " + volume.claim() + " has the finalizer " + name);
        return Stream.concat(pods, finalizers).toList();
    }

    /**
     * Returns whether only the {@link #blockers} remain. A job may then end, because the old claim stays blocked, and
     * the {@link ClaimController} can create the new one from it.
     */
    boolean isStuck() throws IOException {
        return !blockers().isEmpty()
                && podsToDelete().isEmpty()
                && ClaimBinder.readClaim(api, item.to().claim())
                        .filter(claim -> claim.isMarkedForDeletion() && isBlocked(claim))
                        .isPresent();
    }

    private List<Pod> podsToDelete() {
        Source volume = item.to();
        return Pods.mounting(cache.pods().in(volume.namespace()), Set.of(volume.claim())).stream()
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .filter(pod -> !Pods.isDeletionUnderWay(pod, isOnLostNode(pod)))
                .toList();
    }

    private boolean isOnLostNode(Pod pod) {
        return !liveNodes.contains(pod.getSpec().getNodeName());
    }

    private static String describeTerminating(Pod pod) {
        String terminating = "the pod %s is still terminating on %s"
                .formatted(pod.getMetadata().getName(), pod.getSpec().getNodeName());
        return pod.getFinalizers().isEmpty()
                ? terminating
                : terminating + ", and has the finalizer " + String.join(" and ", pod.getFinalizers());
    }

    private static boolean isDeletedByUser(PersistentVolumeClaim claim) {
        return claim.isMarkedForDeletion() && !isBlocked(claim);
    }

    private boolean release(PersistentVolumeClaim old) throws IOException {
        if (!old.isMarkedForDeletion()) {
            old.addFinalizer(FINALIZER); // keeps the name taken, so that no pod can start
            boolean blocked = update(old) && delete(old, null);
            if (!blocked) {
                return false;
            }
        }
        for (Pod pod : podsToDelete()) {
            delete(pod, isOnLostNode(pod) ? 0L : null);
        }
        return old.isMarkedForDeletion() && !old.hasFinalizer(PROTECTION);
    }

    /** Binds the claim to its recorded volume, whatever state it is in. Returns whether nothing remains to be done. */
    boolean bind() throws IOException {
        ClaimBinder.Binding binding = binder.read(item.to().claim()).orElse(null);
        if (item.manifest() == null) {
            return true; // the controller binds a claim that someone else has created
        }
        if (binding == null) {
            createClaim();
            return false;
        }
        PersistentVolumeClaim claim = binding.claim();
        if (isDeletedByUser(claim)) {
            throw failure(item.to(), "was deleted");
        }
        if (claim.isMarkedForDeletion() || binding.need() == BindingRules.Need.REBIND) {
            if (release(claim) && claim.getFinalizers().size() == 1) {
                removeFinalizer(claim);
            }
            return false;
        }
        if (isBlocked(claim)) {
            removeFinalizer(claim);
            return false;
        }
        if (!binding.hasRecordedVolume()) {
            return true;
        }
        if (binding.need() == BindingRules.Need.IGNORE) {
            throw failure(item.to(), "was bound to another volume");
        }
        attempt.check();
        binder.bind(binding);
        if (!PersistentVolumes.isBound(claim)) {
            return false;
        }
        wakeStatefulSets(claim);
        return true;
    }

    private void removeFinalizer(PersistentVolumeClaim claim) throws IOException {
        claim.removeFinalizer(FINALIZER);
        update(claim);
    }

    /** The server keeps the omitted parts. Others write them, and can make them invalid for an update. */
    private boolean update(PersistentVolumeClaim claim) throws IOException {
        PersistentVolumeClaim own = claim.edit()
                .withStatus(null)
                .editMetadata()
                .withManagedFields(List.of())
                .endMetadata()
                .build();
        return write(() -> api.resource(own).update());
    }

    private void createClaim() throws IOException {
        boolean namespaceActive = read(api.namespaces().withName(item.to().namespace()))
                .filter(namespace -> !namespace.isMarkedForDeletion())
                .isPresent();
        if (!namespaceActive) {
            throw failure(item.to(), "was deleted");
        }
        PersistentVolumeClaim claim =
                api.getKubernetesSerialization().convertValue(item.manifest(), PersistentVolumeClaim.class);
        write(() -> api.resource(claim).create());
    }

    /** A StatefulSet that could not create its pod would otherwise retry only after an exponential backoff. */
    private void wakeStatefulSets(PersistentVolumeClaim claim) throws IOException {
        String namespace = item.to().namespace();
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

    private boolean delete(HasMetadata object, @Nullable Long graceSeconds) throws IOException {
        return write(() -> deleteExactly(api, object, graceSeconds));
    }

    /** Deletes a pod or a claim, but never a newer one with its name. The client's own method cannot require a uid. */
    static void deleteExactly(KubernetesClient api, HasMetadata object, @Nullable Long graceSeconds) {
        ObjectMeta metadata = object.getMetadata();
        String path =
                "/api/v1/namespaces/" + metadata.getNamespace() + "/" + object.getPlural() + "/" + metadata.getName();
        DeleteOptions options = new DeleteOptionsBuilder()
                .withGracePeriodSeconds(graceSeconds)
                .withNewPreconditions()
                .withUid(metadata.getUid())
                .endPreconditions()
                .build();
        api.raw(path, "DELETE", options);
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

    private static <T> Optional<T> read(Resource<T> resource) throws IOException {
        return ApiCalls.get(() -> Optional.ofNullable(resource.get()));
    }

    private static RefusedException failure(Source volume, String problem) {
        return new RefusedException(SnapshotRefusals.FAILED, "The claim " + volume.claim() + " " + problem);
    }
}
