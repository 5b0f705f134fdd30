package org.bowline.applications.operation;

import java.util.Optional;
import org.bowline.applications.status.PodRollout;
import org.bowline.base.json.Json;
import org.bowline.kubernetes.client.api.BowlineLabels;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON merge patches that stop, start and restart a Deployment, StatefulSet, DaemonSet or CronJob. Pure functions.
 *
 * <p>A patch that stops an object also records its earlier state in its annotations. The state is therefore never lost
 * halfway, and stays consistent with the object through a restore of etcd or of the site. An autoscaler needs no patch,
 * because Kubernetes suspends it while its workload has no replicas.
 */
final class WorkloadPatches {
    private static final String STOPPED = PodRollout.STOPPED;
    private static final String DELETES_CLAIMS = "bowline.io/deletes-claims-when-scaled";
    private static final String RESTARTED = "kubectl.kubernetes.io/restartedAt";
    private static final String ANNOTATIONS = "/metadata/annotations";
    private static final String RETENTION = "/spec/persistentVolumeClaimRetentionPolicy";
    private static final String NODE_SELECTOR = "/spec/template/spec/nodeSelector";

    private WorkloadPatches() {}

    /** Returns empty if the object is already stopped, so that repeating this keeps the recorded state. */
    static Optional<ObjectNode> stop(JsonNode object) {
        if (object.at(ANNOTATIONS).has(STOPPED) && isIdle(object)) {
            return Optional.empty();
        }
        ObjectNode patch = Json.MAPPER.createObjectNode();
        ObjectNode annotations = patch.withObject(ANNOTATIONS);
        switch (object.path("kind").asString("")) {
            case "CronJob" -> {
                annotations.put(STOPPED, isIdle(object) ? "0" : "1");
                patch.withObject("/spec").put("suspend", true);
            }
            case "DaemonSet" -> {
                annotations.put(STOPPED, "1");
                patch.withObject(NODE_SELECTOR).put(BowlineLabels.STOPPED, "true");
            }
            default -> {
                annotations.put(STOPPED, object.at("/spec/replicas").asString(""));
                patch.withObject("/spec").put("replicas", 0);
            }
        }
        if (object.at(RETENTION).path("whenScaled").asString("").equals("Delete")) { // stopping must not delete claims
            annotations.put(DELETES_CLAIMS, "true");
            patch.withObject(RETENTION).put("whenScaled", "Retain");
        }
        return Optional.of(patch);
    }

    /** Returns empty unless the object was stopped. Keeps the replicas that someone has set in the meantime. */
    static Optional<ObjectNode> start(JsonNode object) {
        JsonNode annotations = object.at(ANNOTATIONS);
        if (!annotations.has(STOPPED)) {
            return Optional.empty();
        }
        int replicas = annotations.path(STOPPED).asInt(1);
        ObjectNode patch = Json.MAPPER.createObjectNode();
        patch.withObject(ANNOTATIONS).putNull(STOPPED).putNull(DELETES_CLAIMS);
        if (isIdle(object)) {
            switch (object.path("kind").asString("")) {
                case "CronJob" -> patch.withObject("/spec").put("suspend", replicas == 0);
                case "DaemonSet" -> patch.withObject(NODE_SELECTOR).putNull(BowlineLabels.STOPPED);
                default -> patch.withObject("/spec").put("replicas", replicas);
            }
        }
        if (annotations.has(DELETES_CLAIMS)) {
            patch.withObject(RETENTION).put("whenScaled", "Delete");
        }
        return Optional.of(patch);
    }

    /** Works like {@code kubectl rollout restart}. Repeating it with the same time has no further effect. */
    static ObjectNode restart(String time) {
        ObjectNode patch = Json.MAPPER.createObjectNode();
        patch.withObject("/spec/template" + ANNOTATIONS).put(RESTARTED, time);
        return patch;
    }

    private static boolean isIdle(JsonNode object) {
        return switch (object.path("kind").asString("")) {
            case "CronJob" -> object.at("/spec/suspend").asBoolean(false);
            case "DaemonSet" -> object.at(NODE_SELECTOR).has(BowlineLabels.STOPPED);
            default -> object.at("/spec/replicas").asInt(0) == 0;
        };
    }
}
