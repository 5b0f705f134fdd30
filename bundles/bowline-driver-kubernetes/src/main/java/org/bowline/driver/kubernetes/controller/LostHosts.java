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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells Kubernetes that a host is lost, which it would otherwise notice after 50 s. It makes only the changes that
 * Kubernetes' own controllers would make, so the kubelet reverts them when the host returns. Volumes are never
 * detached, because the host may only be cut off.
 *
 * <p>Thread-safe. Owns the thread {@code bowline-kubernetes-lost-hosts}, because the API server can hang just after a
 * loss. The virtual IP must not wait for that, and the other controllers may be waiting for the lost host.
 */
public final class LostHosts {
    private static final Logger LOG = LoggerFactory.getLogger(LostHosts.class);

    private static final String REASON = "HostLost";
    private static final String MESSAGE = "Bowline cannot reach the host.";

    /** Provides the client of this node's API server. */
    public interface ApiServer {
        KubernetesClient client() throws IOException;
    }

    /** One absence of a host. A host that returns and is lost again gets a new instance. */
    private static final class Loss {
        private boolean reported; // confined to the reporting thread
    }

    private final BooleanSupplier acting;
    private final ApiServer server;
    private final Map<Peer, Loss> losses = new ConcurrentHashMap<>();
    private final Attempts attempts = new Attempts();
    private final ReconcileLoop loop = new ReconcileLoop("bowline-kubernetes-lost-hosts", this::round);

    /** @param acting whether this is the node that reports; must not block */
    public LostHosts(BooleanSupplier acting, ApiServer server) {
        this.acting = acting;
        this.server = server;
    }

    /** Starts the thread. The caller must {@link #close} it. */
    public void start() {
        loop.start();
    }

    /** Stops the thread, and waits up to the timeout for a running report. */
    public void close(Duration timeout) {
        loop.close(timeout);
    }

    /** Sets the hosts that are lost now. Call it regularly, because it also retries a failed report. Does not block. */
    public synchronized void update(List<Peer> lost) {
        losses.keySet().retainAll(lost);
        lost.forEach(node -> losses.putIfAbsent(node, new Loss()));
        if (!lost.isEmpty()) {
            loop.wake();
        }
    }

    private Duration round() {
        if (!losses.isEmpty() && acting.getAsBoolean()) {
            attempts.run("report a lost host", () -> report(server.client()));
        }
        return ReconcileLoop.IDLE;
    }

    /** Reports each loss once. It reads the live objects, because the loss may have made the cache stale. */
    void report(KubernetesClient api) throws IOException {
        List<Attempts.Step> reports = new ArrayList<>();
        for (Map.Entry<Peer, Loss> entry : losses.entrySet()) {
            Peer node = entry.getKey();
            Loss loss = entry.getValue();
            if (!loss.reported) {
                reports.add(() -> {
                    markObjects(api, node.name(), () -> loss.equals(losses.get(node)));
                    loss.reported = true;
                });
            }
        }
        Attempts.runAll(reports);
    }

    private static void markObjects(KubernetesClient api, String node, BooleanSupplier stillLost) throws IOException {
        Attempts.runAll(List.of(
                () -> markPods(api, node, stillLost),
                () -> markSlices(api, node, stillLost),
                () -> markNodeIfLost(api, node, stillLost)));
        if (stillLost.getAsBoolean()) {
            LOG.warn("Node {} is lost; its pods no longer receive traffic", node);
        }
    }

    private static void markPods(KubernetesClient api, String node, BooleanSupplier stillLost) throws IOException {
        ApiCalls.forEach(api.pods().inAnyNamespace().withField("spec.nodeName", node), pod -> {
            if (stillLost.getAsBoolean()) {
                markPod(api, pod);
            }
        });
    }

    private static void markSlices(KubernetesClient api, String node, BooleanSupplier stillLost) throws IOException {
        ApiCalls.forEach(
                api.resources(EndpointSlice.class, EndpointSliceList.class).inAnyNamespace(), slice -> {
                    if (stillLost.getAsBoolean()) {
                        markSlice(api, slice, node);
                    }
                });
    }

    private static void markNodeIfLost(KubernetesClient api, String node, BooleanSupplier stillLost)
            throws IOException {
        if (stillLost.getAsBoolean()) {
            ApiCalls.run(() -> markNode(api, node));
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
            if ("Ready".equals(condition.getType()) && !"Unknown".equals(condition.getStatus())) {
                condition.setStatus("Unknown");
                condition.setReason(REASON);
                condition.setMessage(MESSAGE);
                condition.setLastTransitionTime(KubernetesObjects.now());
                api.resource(node).updateStatus();
            }
        }
    }
}
