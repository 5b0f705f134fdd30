package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.api.cluster.StoredObjects;
import org.bowline.volumes.control.PersistentVolumes.Origin;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.ClaimRecords;
import org.bowline.volumes.state.Snapshot.Source;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the first half of a {@link ClaimSwitch} in a recovered etcd, for each claim that is bound to a replaced
 * volume there. It blocks the claim, and deletes its pods and their endpoints. The {@link ClaimController} does the
 * rest.
 *
 * <p>This cannot wait for the API server, because kubelets and Services would act on the objects at once. A host that
 * has missed the replacement has not fenced the volume, and may still run its pod. Each step can be repeated.
 *
 * @param switching the current volumes that count as replaced
 */
record RecoveryFence(StoredObjects objects, ClaimRecords records, List<Source> switching) {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryFence.class);

    // The paths from the envelope, with the field numbers in Kubernetes' generated.proto files. Those never change.
    private static final String TYPE = "1";
    private static final String OBJECT = "2";
    private static final String NAME = "2.1.1";
    private static final String UID = "2.1.5";
    private static final String DELETION_TIME = "2.1.9";
    private static final String LABELS = "2.1.11";
    private static final String ANNOTATIONS = "2.1.12";
    private static final String FINALIZERS = "2.1.14";
    private static final String VOLUME_CLAIM_UID = "2.2.4.4";
    private static final String CLAIM_VOLUME_NAME = "2.2.3";
    private static final String POD_CLAIM_NAMES = "2.2.1.2.10.1";
    private static final String POD_NODE_NAME = "2.2.10";
    private static final String SERVICE_SELECTOR = "2.2.2";
    private static final String SLICE_TARGET_UIDS = "2.2.4.4";
    private static final String ENDPOINTS_TARGET_UIDS = "2.2.1.2.4";

    /** Returns the other volumes that a claim uses in the recovered etcd. */
    Set<Source> apply() throws IOException {
        Set<Source> claimed = new HashSet<>();
        Map<String, Set<String>> blocked = new TreeMap<>(); // the claims' names by namespace
        for (String key : objects.keys("/registry/persistentvolumes/")) {
            Protobuf volume = read(key);
            Optional<Origin> origin = PersistentVolumes.origin(new PersistentVolumeBuilder()
                    .withNewMetadata()
                    .withName(volume.string(NAME))
                    .addToAnnotations(volume.map(ANNOTATIONS))
                    .endMetadata()
                    .build());
            if (origin.isEmpty() || !isClaimed(origin.get().source(), volume.string(VOLUME_CLAIM_UID))) {
                continue;
            }
            Source source = origin.get().source();
            if (isReplaced(origin.get())) {
                blockClaim(source);
                blocked.computeIfAbsent(source.namespace(), namespace -> new HashSet<>())
                        .add(source.claimName());
            } else {
                claimed.add(source);
            }
        }
        for (Map.Entry<String, Set<String>> namespace : blocked.entrySet()) {
            Set<String> remainingPods = deletePods(namespace.getKey(), namespace.getValue());
            deleteEndpoints(namespace.getKey(), remainingPods);
        }
        return claimed;
    }

    /**
     * An erased volume without a successor takes no writes, so its claim is left alone. Its predecessors still could,
     * so they are fenced although their claim then starts empty.
     */
    private boolean isReplaced(Origin origin) {
        ClaimRecord record = records.get(origin.source().claim()).orElse(null);
        return switching.contains(origin.source())
                || (record != null
                        && BindingRules.isObsolete(origin, record)
                        && !record.current().id().equals(origin.source().volume()));
    }

    private boolean isClaimed(Source volume, String reservedFor) throws IOException {
        Protobuf claim = read(claimKey(volume));
        String named = claim.string(CLAIM_VOLUME_NAME);
        boolean aboutToBind = named.isEmpty() && claim.strings(UID).contains(reservedFor);
        return named.equals(volume.volume()) || aboutToBind;
    }

    private void blockClaim(Source volume) throws IOException {
        String key = claimKey(volume);
        Protobuf claim = read(key);
        if (claim.messages(DELETION_TIME).isEmpty()) {
            objects.put(key, blocked(claim).encode());
        }
        LOG.info(
                "Blocked the claim {}, which the recovered etcd binds to the replaced volume {}",
                volume.claim(),
                volume.volume());
    }

    private static String claimKey(Source volume) {
        return "/registry/persistentvolumeclaims/" + volume.claim();
    }

    private static Protobuf blocked(Protobuf claim) throws IOException {
        Protobuf now = Protobuf.EMPTY.with(1, Instant.now().getEpochSecond());
        Protobuf metadata = Protobuf.EMPTY.with(9, now).with(10, 0); // the time and the grace period of the deletion
        if (!claim.strings(FINALIZERS).contains(ClaimSwitch.FINALIZER)) {
            metadata = metadata.with(14, ClaimSwitch.FINALIZER);
        }
        Protobuf object = claim.messages(OBJECT).get(0).with(1, metadata);
        return Protobuf.EMPTY.with(1, claim.messages(TYPE).get(0)).with(2, object);
    }

    /** Returns the uids of the namespace's other pods. */
    private Set<String> deletePods(String namespace, Set<String> claims) throws IOException {
        Set<String> remaining = new HashSet<>();
        for (String key : objects.keys("/registry/pods/" + namespace + "/")) {
            Protobuf pod = read(key);
            if (pod.strings(POD_CLAIM_NAMES).stream().anyMatch(claims::contains)
                    && !pod.string(POD_NODE_NAME).isEmpty()) {
                objects.delete(key);
            } else {
                remaining.add(pod.string(UID));
            }
        }
        return remaining;
    }

    /** Deletes the objects that lead to a missing pod, if Kubernetes creates them again. */
    private void deleteEndpoints(String namespace, Set<String> pods) throws IOException {
        for (String key : objects.keys("/registry/endpointslices/" + namespace + "/")) {
            Protobuf slice = read(key);
            String manager = slice.map(LABELS).get("endpointslice.kubernetes.io/managed-by");
            if ("endpointslice-controller.k8s.io".equals(manager)
                    && !pods.containsAll(slice.strings(SLICE_TARGET_UIDS))) {
                objects.delete(key);
            }
        }
        for (String key : objects.keys("/registry/services/endpoints/" + namespace + "/")) {
            Protobuf endpoints = read(key);
            Protobuf service = read("/registry/services/specs/" + namespace + "/" + endpoints.string(NAME));
            if (!service.map(SERVICE_SELECTOR).isEmpty()
                    && !pods.containsAll(endpoints.strings(ENDPOINTS_TARGET_UIDS))) {
                objects.delete(key);
            }
        }
    }

    /** Returns an empty message if the object does not exist. */
    private Protobuf read(String key) throws IOException {
        Optional<byte[]> stored = objects.get(key);
        return stored.isPresent() ? Protobuf.decode(stored.get()) : Protobuf.EMPTY;
    }
}
