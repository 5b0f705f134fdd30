package org.bowline.snapshots.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.api.RefusedException;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.api.KubernetesClient;
import org.bowline.snapshots.state.Job;
import org.bowline.snapshots.state.Snapshot;
import org.bowline.snapshots.state.SnapshotRefusals;

/**
 * Moves a claim to another volume. Kubernetes cannot change a claim's volume or a volume's node, so the claim is
 * deleted and created again. No pod can start while its claim is being deleted, so this works for every kind of
 * workload. The old volume keeps its data, and no pod can mount it again.
 *
 * <p>Call each method until it returns true. Calls block on the API server.
 */
record ClaimSwitch(KubernetesClient api, Job.Item item) {
    static final String PROTECTION = "kubernetes.io/pvc-protection";
    private static final String FINALIZER = "bowline.io/restore";

    /** Returns what is needed to create a claim again, and its uid. */
    static JsonNode template(JsonNode claim) {
        ObjectNode copy = claim.<ObjectNode>deepCopy().retain("metadata", "spec");
        copy.withObject("/metadata").retain("name", "uid", "labels", "annotations", "ownerReferences");
        copy.withObject("/metadata/annotations")
                .properties()
                .removeIf(one -> one.getKey().matches("(pv|volume|volume\\.beta|kubectl)\\.kubernetes\\.io/.*"));
        return copy;
    }

    private String path() {
        return ClusterVolumes.claimPath(item.from().claim());
    }

    private boolean isOldClaim(JsonNode uid) {
        return uid.equals(item.claim().at("/metadata/uid"));
    }

    /** @param hostGone whether to delete the pods without waiting for their kubelet */
    boolean stopPods(boolean hostGone) throws IOException {
        JsonNode claim = api.get(path()).path("metadata");
        if (!isOldClaim(claim.path("uid"))) {
            throw new RefusedException(
                    SnapshotRefusals.FAILED, "The claim " + item.from().claim() + " was deleted");
        }
        if (!claim.has("deletionTimestamp")) {
            api.patch(path(), Map.of("metadata", Map.of("uid", claim.path("uid"), "finalizers", List.of(FINALIZER))));
            api.delete(path());
        }
        String pods = ClusterVolumes.podsPath(item.from().namespace());
        api.forEach(pods, pod -> {
            if (pod.path("spec").has("nodeName")
                    && ClusterVolumes.claimsOf(pod).contains(item.from().claim())
                    && (hostGone || !pod.path("metadata").has("deletionTimestamp"))) {
                api.delete(pods + "/" + pod.at("/metadata/name").asText() + (hostGone ? "?gracePeriodSeconds=0" : ""));
            }
        });
        return claim.has("deletionTimestamp")
                && claim.path("finalizers")
                        .valueStream()
                        .noneMatch(one -> one.asText().equals(PROTECTION));
    }

    /** Binds the claim to the new volume, or again to the old one. */
    boolean bind(Snapshot.Source volume, boolean hostGone) throws IOException {
        JsonNode claim = api.get(path());
        String namespace = "/namespaces/" + volume.namespace();
        if (isOldClaim(claim.at("/metadata/uid"))) {
            if (volume.equals(item.from()) && !claim.path("metadata").has("deletionTimestamp")) {
                removeFinalizer();
                return true;
            }
            if (stopPods(hostGone)) {
                reserve(volume); // first, because a StatefulSet creates the claim again at once
                removeFinalizer();
            }
            return false;
        }
        if (claim.isMissingNode()) {
            boolean reserved = api.get(ClusterVolumes.VOLUMES + "/" + volume.volume())
                    .at("/spec/claimRef/uid")
                    .isMissingNode();
            if (!reserved
                    || !api.get("/api/v1" + namespace)
                            .at("/status/phase")
                            .asText()
                            .equals("Active")) {
                throw new RefusedException(SnapshotRefusals.FAILED, "The claim " + volume.claim() + " was deleted");
            }
            ObjectNode created = item.claim().deepCopy();
            created.withObject("/metadata").remove("uid");
            created.withObject("/spec").put("volumeName", volume.volume());
            api.post("/api/v1" + namespace + "/persistentvolumeclaims", created);
        }
        if (!claim.at("/status/phase").asText().equals("Bound")) {
            return false;
        }
        if (!claim.at("/spec/volumeName").asText().equals(volume.volume())) {
            throw new RefusedException(
                    SnapshotRefusals.FAILED, "The claim " + volume.claim() + " was bound to another volume");
        }
        // A StatefulSet that could not create its pod would otherwise retry only after an exponential backoff.
        String sets = "/apis/apps/v1" + namespace + "/statefulsets";
        api.forEachMetadata(
                sets,
                set -> api.patch(
                        sets + "/" + set.at("/metadata/name").asText(),
                        Map.of("metadata", Map.of("annotations", Map.of(FINALIZER, claim.at("/metadata/uid"))))));
        return true;
    }

    private void removeFinalizer() throws IOException {
        api.patch(path(), Map.of("metadata", Map.of("$deleteFromPrimitiveList/finalizers", List.of(FINALIZER))));
    }

    /** Reserves a volume for the next claim with the same name. */
    private void reserve(Snapshot.Source volume) throws IOException {
        String oldPath = ClusterVolumes.VOLUMES + "/" + item.from().volume();
        JsonNode old = api.get(oldPath);
        ObjectNode next = Json.MAPPER.createObjectNode().set("spec", old.required("spec"));
        next.withObject("/spec/claimRef").putNull("uid").putNull("resourceVersion");
        if (volume.equals(item.from())) {
            api.patch(oldPath, next);
            return;
        }
        next.withObject("/metadata").put("name", volume.volume()).set("annotations", old.at("/metadata/annotations"));
        next.withObject("/spec/local")
                .put(
                        "path",
                        old.at("/spec/local/path").asText().replace(item.from().volume(), volume.volume()));
        next.withObject(ClusterVolumes.HOST_TERM)
                .putArray("values")
                .add(volume.host().value());
        api.post(ClusterVolumes.VOLUMES, next);
    }
}
