package org.bowline.driver.kubernetes.controller;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.client.JsonClient;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells Kubernetes that a host is lost, which it would otherwise notice after 50 s. It makes only the changes that
 * Kubernetes' own controllers would make, so the kubelet reverts them when the host returns. Volumes are never
 * detached, because the host may only be cut off. Not thread-safe.
 */
public final class LostHosts {
    private static final Logger LOG = LoggerFactory.getLogger(LostHosts.class);
    private static final String PODS = "/api/v1/pods";
    private static final String SLICES = "/apis/discovery.k8s.io/v1/endpointslices";
    private static final String REASON = "HostLost";
    private static final String MESSAGE = "Bowline cannot reach the host.";

    private final Set<Peer> reported = new HashSet<>();

    /** Reports each host once per loss. If this method fails, the next call tries again. */
    public void report(JsonClient api, List<Peer> lost) throws IOException {
        reported.retainAll(lost);
        for (Peer node : lost) {
            if (!reported.contains(node)) {
                report(api, node.name());
                reported.add(node);
                LOG.warn("Node {} is lost; its pods no longer receive traffic", node.name());
            }
        }
    }

    private static void report(JsonClient api, String node) throws IOException {
        api.forEach(PODS + "?fieldSelector=spec.nodeName%3D" + node, pod -> {
            if (KubernetesObjects.condition(pod, "Ready")
                    .path("status")
                    .asText()
                    .equals("True")) {
                api.patch(KubernetesObjects.path(PODS, pod) + "/status", notReady("False"));
            }
        });
        // The controller that derives endpoints from pods may have been on the lost host, and needs 15 s to fail over.
        api.forEach(SLICES, slice -> {
            List<JsonNode> endpoints = slice.path("endpoints")
                    .valueStream()
                    .filter(one -> one.path("nodeName").asText().equals(node)
                            && one.at("/conditions/serving").asBoolean())
                    .toList();
            if (!endpoints.isEmpty()) {
                endpoints.forEach(one ->
                        one.withObjectProperty("conditions").put("ready", false).put("serving", false));
                api.patch(KubernetesObjects.path(SLICES, slice), slice); // fails if the slice has changed
            }
        });
        api.patch(KubernetesObjects.NODES + "/" + node + "/status", notReady("Unknown"));
    }

    private static Object notReady(String status) {
        return Map.of(
                "status",
                Map.of("conditions", List.of(KubernetesObjects.newCondition("Ready", status, REASON, MESSAGE))));
    }
}
