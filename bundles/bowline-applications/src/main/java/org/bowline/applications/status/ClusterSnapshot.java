package org.bowline.applications.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.bowline.applications.helm.Rendered;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Volume;
import org.bowline.driver.kubernetes.api.KubernetesClient;

/**
 * The Kubernetes objects that the status of the applications is derived from, reduced to the fields that it needs.
 *
 * @param objects the workloads and Services, by {@link Rendered.Resource#key}
 */
record ClusterSnapshot(List<Node> nodes, List<Volume> volumes, Map<String, JsonNode> objects, List<PodState> pods) {
    /** Blocks on the API server. */
    static ClusterSnapshot read(KubernetesAccess kubernetes) throws IOException {
        KubernetesClient api = kubernetes.client();
        Map<String, JsonNode> objects = new HashMap<>();
        for (String kind : List.of("Deployment", "StatefulSet", "DaemonSet", "Service")) {
            String path =
                    (kind.equals("Service") ? "/api/v1/" : "/apis/apps/v1/") + kind.toLowerCase(Locale.ROOT) + "s";
            api.forEach(path, object -> {
                object.withObject("/spec").remove("template");
                String name = object.at("/metadata/namespace").asText() + "/"
                        + object.at("/metadata/name").asText();
                objects.put(kind + " " + name, ((ObjectNode) object).retain("spec", "status"));
            });
        }
        List<Node> nodes = kubernetes.nodes();
        List<PodState> pods = new ArrayList<>();
        api.forEach("/api/v1/pods", pod -> pods.add(PodState.of(pod, nodes)));
        return new ClusterSnapshot(nodes, kubernetes.currentVolumes(), objects, pods);
    }
}
