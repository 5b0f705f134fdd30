package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.Host;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * Keeps the Kubernetes objects that Bowline owns up to date: node roles, add-ons and load balancers. It decides from
 * the cache, and sends no request while nothing has to change. All steps are idempotent, so it is harmless if two nodes
 * act for a moment. Not thread-safe.
 */
public final class ClusterController {
    private final Addons addons;
    private final ImagesInUse imagesInUse;
    private final Host host;
    private final Attempts attempts = new Attempts();

    public ClusterController(Addons addons, ImagesInUse imagesInUse, Host host) {
        this.addons = addons;
        this.imagesInUse = imagesInUse;
        this.host = host;
    }

    /**
     * Runs every step, unless the cache is stale. A step that fails is retried with a backoff, and does not block the
     * others. Blocks on the API server.
     *
     * @return whether everything is done; otherwise, call again soon
     */
    public boolean reconcile(NodeSpec spec, List<Peer> lost, ClusterState state, KubernetesClient api) {
        if (state.isStale()) {
            return false;
        }
        Map<String, String> nodes = spec.nodes().stream().collect(Collectors.toMap(Peer::name, Peer::address));
        boolean done = attempts.runWithBackoff("update the nodes", () -> NodeObjects.reconcile(spec, state, api));
        done &= attempts.runWithBackoff("apply the add-ons", () -> addons.reconcile(spec, state));
        done &= attempts.runWithBackoff(
                "update the load balancers",
                () -> LoadBalancers.of(spec, lost, host.facts()).reconcile(state, nodes, api));
        done &= attempts.runWithBackoff(
                "record the images in use",
                () -> imagesInUse.update(spec.assignment().cluster(), state));
        return done;
    }
}
