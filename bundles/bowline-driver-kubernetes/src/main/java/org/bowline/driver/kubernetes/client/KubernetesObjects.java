package org.bowline.driver.kubernetes.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.driver.kubernetes.api.KubernetesClient;

/** Reads the common fields of Kubernetes objects. */
public final class KubernetesObjects {
    public static final String NODES = "/api/v1/nodes";
    public static final String SERVICES = "/api/v1/services";
    public static final String CLAIMS = "/api/v1/persistentvolumeclaims";
    public static final String VOLUMES = "/api/v1/persistentvolumes";
    public static final String NODE_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";

    private KubernetesObjects() {}

    public static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    /** Returns {@code namespace/name}. */
    public static String fullName(JsonNode object) {
        return object.at("/metadata/namespace").asText() + "/" + name(object);
    }

    /** Returns the path of a namespaced object, given the path of its list across all namespaces. */
    public static String path(String list, JsonNode object) {
        int slash = list.lastIndexOf('/');
        return list.substring(0, slash) + "/namespaces/"
                + object.at("/metadata/namespace").asText() + list.substring(slash) + "/" + name(object);
    }

    /** Returns the status condition of the given type, or a missing node. */
    public static JsonNode condition(JsonNode object, String type) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(one -> one.path("type").asText().equals(type))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Returns a status condition that changes now. */
    public static Map<String, String> newCondition(String type, String status, String reason, String message) {
        return Map.of(
                "type",
                type,
                "status",
                status,
                "reason",
                reason,
                "message",
                message,
                "lastTransitionTime",
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /** Returns whether a lease was renewed recently, according to this host's clock. */
    public static boolean isRenewed(JsonNode lease, Duration within) {
        JsonNode time = lease.at("/spec/renewTime");
        return time.isTextual()
                && Duration.between(Instant.parse(time.asText()), Instant.now())
                                .abs()
                                .compareTo(within)
                        < 0;
    }

    /**
     * Returns the name of the volume that each claim uses or used last, by {@code namespace/name}. Blocks on the API
     * server.
     */
    public static Map<String, String> currentVolumes(KubernetesClient api) throws IOException {
        List<JsonNode> all = new ArrayList<>();
        api.forEach(VOLUMES, all::add);
        all.sort(Comparator.comparing(
                        (JsonNode one) -> one.at("/status/phase").asText().equals("Bound"))
                .thenComparing(one -> one.at("/metadata/creationTimestamp").asText()));
        Map<String, String> names = new HashMap<>();
        all.forEach(one -> names.put(
                one.at("/spec/claimRef/namespace").asText() + "/"
                        + one.at("/spec/claimRef/name").asText(),
                name(one)));
        return names;
    }
}
