package org.bowline.driver.kubernetes.controller;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.Host;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.client.JsonClient;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.driver.kubernetes.model.Templates;
import org.bowline.driver.kubernetes.node.Bundles;
import org.bowline.driver.kubernetes.volume.Volumes;

/**
 * Keeps the Kubernetes objects that Bowline owns up to date: add-ons, node roles, load balancers and volumes. All steps
 * are idempotent, so it is harmless if two nodes act for a moment. Not thread-safe.
 */
public final class ClusterController {
    private static final String PROVISIONER = "bowline.io/local";
    private static final String ROLE = "node-role.kubernetes.io/";
    private static final String CONTROL_PLANE = ROLE + "control-plane";
    private static final Set<Integer> KUBERNETES_PORTS = Set.of(NodeSpec.API_PORT, NodeSpec.KUBELET_PORT, 10256);
    private static final int SSH_PORT = 22;

    private final Bundles bundles;
    private final Volumes volumes;
    private final Host host;
    private final Runnable wake;
    private final Map<String, CompletableFuture<?>> watches = new ConcurrentHashMap<>();
    private String appliedAddons = "";

    /** @param wake requests another call of {@link #reconcile}; must not block */
    public ClusterController(Bundles bundles, Volumes volumes, Host host, Runnable wake) {
        this.bundles = bundles;
        this.volumes = volumes;
        this.host = host;
        this.wake = wake;
    }

    /** Runs every step. Blocks on the API server and on other hosts. */
    public void reconcile(NodeSpec spec, JsonClient api, List<Peer> lost) throws IOException {
        for (String path : List.of(KubernetesObjects.NODES, KubernetesObjects.SERVICES, KubernetesObjects.CLAIMS)) {
            watches.compute(path, (key, watch) -> watch == null || watch.isDone() ? api.watch(path, wake) : watch);
        }
        api.forEach(KubernetesObjects.NODES, node -> updateNode(spec, api, node));
        applyAddons(spec, api);
        Set<Integer> reserved = new HashSet<>(KUBERNETES_PORTS);
        reserved.add(host.facts().uiPort());
        host.facts().endpoints().forEach(endpoint -> reserved.add(endpoint.port()));
        if (spec.config().virtualIp().isEmpty()) {
            reserved.add(SSH_PORT);
        }
        List<String> addresses = spec.config()
                .virtualIp()
                .map(List::of)
                .orElseGet(() -> spec.nodes().stream()
                        .filter(node ->
                                !lost.contains(node) && !spec.isLeaving(node) && Subnet.isAddress(node.address()))
                        .map(Peer::address)
                        .toList());
        LoadBalancers.reconcile(api, addresses, reserved);
        List<IOException> failures = new ArrayList<>();
        api.forEach(KubernetesObjects.CLAIMS, claim -> {
            try {
                provision(spec, api, claim, lost);
            } catch (IOException e) {
                failures.add(e); // one host must not block the volumes of the others
            }
        });
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    /** Ends the watches, because this node no longer acts. Thread-safe. */
    public void pause() {
        watches.values().forEach(watch -> watch.cancel(true));
        watches.clear();
    }

    private void applyAddons(NodeSpec spec, JsonClient api) throws IOException {
        String image = bundles.read(spec.assignment().content().orElseThrow()).dnsImage();
        // An administrator may have made another class the default, so the class is only created, never updated.
        if (api.get("/apis/storage.k8s.io/v1/storageclasses/local").isMissingNode()) {
            api.post(
                    "/apis/storage.k8s.io/v1/storageclasses",
                    Json.MAPPER.readTree(Templates.render("storage-class.json", Map.of("provisioner", PROVISIONER))));
        }
        String addons = Templates.render(
                "addons.yaml",
                Map.of("dnsImage", image, "dnsAddress", spec.config().dnsAddress()));
        if (!addons.equals(appliedAddons)
                || api.get("/apis/apps/v1/namespaces/kube-system/daemonsets/coredns")
                        .isMissingNode()) {
            NodePaths.writeConfig("addons.yaml", addons);
            HostPrograms.kubectl(
                    bundles.paths(),
                    "apply",
                    "--server-side",
                    "--force-conflicts",
                    "--validate=false",
                    "--field-manager=bowline",
                    "--filename=" + NodePaths.CONFIG.resolve("addons.yaml"));
            appliedAddons = addons;
        }
    }

    /** A kubelet may not set its own role, and a removed node's kubelet may have registered again. */
    private static void updateNode(NodeSpec spec, JsonClient api, JsonNode object) throws IOException {
        String path = KubernetesObjects.NODES + "/" + KubernetesObjects.name(object);
        Optional<Peer> node = spec.nodes().stream()
                .filter(one -> one.name().equals(KubernetesObjects.name(object)))
                .findFirst();
        if (node.isEmpty()) {
            if (object.at("/metadata/labels").has(NodeSpec.HOST_LABEL)
                    && !KubernetesObjects.condition(object, "Ready")
                            .path("status")
                            .asText()
                            .equals("True")) {
                api.delete(path);
            }
            return;
        }
        String role = ROLE + node.get().role().label();
        List<Object> taints = new ArrayList<>();
        object.at("/spec/taints")
                .valueStream()
                .filter(taint -> !taint.path("key").asText().equals(CONTROL_PLANE))
                .forEach(taints::add);
        if (role.equals(CONTROL_PLANE) && !spec.config().controlPlaneWorkloads()) {
            taints.add(Map.of("key", CONTROL_PLANE, "effect", "NoSchedule"));
        }
        if (!object.at("/metadata/labels").has(role)
                || taints.size() != object.at("/spec/taints").size()) {
            api.patch(
                    path,
                    Map.of(
                            "metadata",
                                    Map.of(
                                            "labels",
                                            Map.of(role, ""),
                                            "resourceVersion",
                                            object.at("/metadata/resourceVersion")),
                            "spec", Map.of("taints", taints)));
        }
    }

    /** The scheduler may ask for a new volume just before Kubernetes binds the claim to its restored one. */
    private static boolean hasReservedVolume(JsonClient api, JsonNode claim) throws IOException {
        List<JsonNode> references = new ArrayList<>();
        api.forEach(KubernetesObjects.VOLUMES, volume -> references.add(volume.at("/spec/claimRef")));
        JsonNode own = claim.path("metadata");
        return references.stream()
                .anyMatch(to -> to.path("namespace").equals(own.path("namespace"))
                        && to.path("name").equals(own.path("name"))
                        && (!to.has("uid") || to.path("uid").equals(own.path("uid"))));
    }

    /**
     * Creates a volume on the node that the scheduler has chosen. A claim that asks for existing data stays pending.
     */
    private void provision(NodeSpec spec, JsonClient api, JsonNode claim, List<Peer> lost) throws IOException {
        JsonNode annotations = claim.at("/metadata/annotations");
        String selected = annotations.path("volume.kubernetes.io/selected-node").asText();
        Optional<Peer> node = spec.nodes().stream()
                .filter(one -> one.name().equals(selected) && !lost.contains(one))
                .findFirst();
        JsonNode request = claim.path("spec");
        if (node.isEmpty()
                || request.has("volumeName")
                || request.has("dataSourceRef")
                || !request.path("volumeMode").asText().equals("Filesystem")
                || !annotations
                        .path("volume.kubernetes.io/storage-provisioner")
                        .asText()
                        .equals(PROVISIONER)
                || hasReservedVolume(api, claim)) {
            return;
        }
        String name = "pvc-" + claim.at("/metadata/uid").asText();
        String path = volumes.create(node.get().host(), name, KubernetesObjects.fullName(claim), spec.assignment());
        Object affinity = Map.of(
                "matchExpressions",
                List.of(Map.of(
                        "key",
                        NodeSpec.HOST_LABEL,
                        "operator",
                        "In",
                        "values",
                        List.of(node.get().host()))));
        api.post(
                KubernetesObjects.VOLUMES,
                Map.of(
                        "metadata",
                                Map.of(
                                        "name",
                                        name,
                                        "annotations",
                                        Map.of("pv.kubernetes.io/provisioned-by", PROVISIONER)),
                        "spec",
                                Map.of(
                                        "storageClassName", request.path("storageClassName"),
                                        "accessModes", request.path("accessModes"),
                                        "capacity", request.at("/resources/requests"),
                                        "persistentVolumeReclaimPolicy", "Retain",
                                        "local",
                                                Map.of(
                                                        "path",
                                                        path), // unlike hostPath, it fails to mount if the directory is
                                        // lost
                                        "nodeAffinity",
                                                Map.of("required", Map.of("nodeSelectorTerms", List.of(affinity))),
                                        "claimRef",
                                                Map.of(
                                                        "namespace",
                                                        claim.at("/metadata/namespace"),
                                                        "name",
                                                        KubernetesObjects.name(claim),
                                                        "uid",
                                                        claim.at("/metadata/uid")))));
    }
}
