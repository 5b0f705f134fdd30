package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells Kubernetes that a host is lost, which it would otherwise notice after 50 s. It makes only the changes that
 * Kubernetes' own controllers would make, so the kubelet reverts them when the host returns. Volumes are never
 * detached, because the host may only be cut off. One thread reports, and any thread may call {@link #forgetReturned}.
 */
public final class LostHosts {
    private static final Logger LOG = LoggerFactory.getLogger(LostHosts.class);

    private static final String REASON = "HostLost";
    private static final String MESSAGE = "Bowline cannot reach the host.";

    private final Set<Peer> reported = ConcurrentHashMap.newKeySet();

    /** Forgets the hosts that have returned, so that their next loss is reported. */
    public void forgetReturned(List<Peer> lost) {
        reported.retainAll(lost);
    }

    /**
     * Reports each host once per loss. If this method fails, the next call tries again. It reads the live objects,
     * because the loss may have made the cache stale.
     */
    public void report(KubernetesClient api, List<Peer> lost) throws IOException {
        for (Peer node : lost) {
            if (!reported.contains(node)) {
                ApiCalls.forEach(
                        api.pods().inAnyNamespace().withField("spec.nodeName", node.name()), pod -> markPod(api, pod));
                ApiCalls.forEach(
                        api.resources(EndpointSlice.class, EndpointSliceList.class)
                                .inAnyNamespace(),
                        slice -> markSlice(api, slice, node.name()));
                ApiCalls.run(() -> markNode(api, node.name()));
                reported.add(node);
                LOG.warn("Node {} is lost; its pods no longer receive traffic", node.name());
            }
        }
    }

    private static void markPod(KubernetesClient api, Pod pod) {
        for (PodCondition condition : pod.getStatus().getConditions()) {
            if ("Ready".equals(condition.getType()) && "True".equals(condition.getStatus())) {
                condition.setStatus("False");
                condition.setReason(REASON);
                condition.setMessage(MESSAGE);
                condition.setLastTransitionTime(KubernetesObjects.now());
                api.resource(pod).updateStatus();
            }
        }
    }

    /** The controller that derives endpoints from pods may have been on the lost host, and needs 15 s to fail over. */
    private static void markSlice(KubernetesClient api, EndpointSlice slice, String node) {
        List<Endpoint> serving = Stream.ofNullable(slice.getEndpoints()) // null if the Service has no pods
                .flatMap(List::stream)
                .filter(endpoint -> node.equals(endpoint.getNodeName()))
                .filter(endpoint -> Boolean.TRUE.equals(endpoint.getConditions().getServing()))
                .toList();
        for (Endpoint endpoint : serving) {
            endpoint.getConditions().setReady(false);
            endpoint.getConditions().setServing(false);
        }
        if (!serving.isEmpty()) {
            api.resource(slice).update(); // fails if the slice has changed
        }
    }

    private static void markNode(KubernetesClient api, String name) {
        Node node = api.nodes().withName(name).get();
        if (node == null) {
            return;
        }
        for (NodeCondition condition : node.getStatus().getConditions()) {
            if ("Ready".equals(condition.getType())) {
                condition.setStatus("Unknown");
                condition.setReason(REASON);
                condition.setMessage(MESSAGE);
                condition.setLastTransitionTime(KubernetesObjects.now());
                api.resource(node).updateStatus();
            }
        }
    }
}
