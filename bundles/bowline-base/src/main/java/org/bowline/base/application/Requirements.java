package org.bowline.base.application;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Finds the {@link Requirement}s of one untrusted object. Custom resources have none. */
public final class Requirements {
    private static final String RESOURCE_METRICS = "v1beta1.metrics.k8s.io";
    private static final Map<String, String> OTHER_METRICS = Map.of(
            "Pods", "v1beta1.custom.metrics.k8s.io",
            "Object", "v1beta1.custom.metrics.k8s.io",
            "External", "v1beta1.external.metrics.k8s.io");

    /** Kubernetes creates these in every cluster or namespace. */
    private static final Set<Requirement> BUILT_IN = Set.of(
            new Requirement(Requirement.Type.SERVICE_ACCOUNT, "default"),
            new Requirement(Requirement.Type.CONFIG_MAP, "kube-root-ca.crt"),
            new Requirement(Requirement.Type.PRIORITY_CLASS, "system-node-critical"),
            new Requirement(Requirement.Type.PRIORITY_CLASS, "system-cluster-critical"),
            new Requirement(Requirement.Type.NODE_LABEL, "kubernetes.io/os=linux"));

    private final Set<Requirement> found = new LinkedHashSet<>();

    private Requirements() {}

    /**
     * Returns the object's requirements, without duplicates. Thread-safe.
     *
     * @param releaseNamespace the namespace that the installation creates
     */
    public static List<Requirement> of(JsonNode object, String releaseNamespace) {
        Requirements requirements = new Requirements();
        requirements.addObject(object);
        requirements.addPod(Manifests.podSpec(object));
        requirements.found.remove(new Requirement(Requirement.Type.NAMESPACE, releaseNamespace));
        requirements.found.removeAll(BUILT_IN);
        return List.copyOf(requirements.found);
    }

    private void addObject(JsonNode object) {
        JsonNode spec = object.path("spec");
        addIfSet(Requirement.Type.NAMESPACE, object.at("/metadata/namespace"));
        switch (object.path("kind").asString("")) {
            case "PersistentVolumeClaim" -> addClaim(spec);
            case "Service" -> addService(spec);
            case "Ingress" -> {
                JsonNode annotation = object.at("/metadata/annotations").path("kubernetes.io/ingress.class");
                add(
                        Requirement.Type.INGRESS_CLASS,
                        spec.path("ingressClassName").asString(annotation.asString("")));
                addRoutes(spec);
            }
            case "HorizontalPodAutoscaler" -> addMetrics(spec.path("metrics"));
            case "NetworkPolicy" -> add(Requirement.Type.NETWORK_POLICY, "");
            case "Deployment", "StatefulSet" -> {
                spec.path("volumeClaimTemplates").forEach(template -> addClaim(template.path("spec")));
                if (spec.path("replicas").asInt(0) > 1 && avoidsItsOwnPods(spec.path("template"))) {
                    add(
                            Requirement.Type.SEPARATE_NODES,
                            String.valueOf(spec.path("replicas").asInt(0)));
                }
            }
            default -> {}
        }
    }

    private void addClaim(JsonNode claim) {
        if (!claim.path("volumeName").asString("").isEmpty()) {
            return;
        }
        if (claim.hasNonNull("storageClassName")) {
            add(Requirement.Type.STORAGE_CLASS, claim.get("storageClassName").asString(""));
        }
        if (claim.path("volumeMode").asString("").equals("Block")) {
            add(Requirement.Type.VOLUME_FEATURE, "volumeMode: Block");
        }
        for (String field : List.of("selector", "dataSource", "dataSourceRef")) {
            if (claim.path(field).isObject()) {
                add(Requirement.Type.VOLUME_FEATURE, field);
            }
        }
    }

    private void addService(JsonNode service) {
        if (!service.path("type").asString("").equals("LoadBalancer")) {
            return;
        }
        if (service.hasNonNull("loadBalancerClass")) {
            addIfSet(Requirement.Type.LOAD_BALANCER_CLASS, service.get("loadBalancerClass"));
            return;
        }
        addIfSet(Requirement.Type.LOAD_BALANCER_ADDRESS, service.path("loadBalancerIP"));
        for (JsonNode port : service.path("ports")) {
            add(
                    Requirement.Type.LOAD_BALANCER_PORT,
                    port.path("port").asString("") + "/" + port.path("protocol").asString("TCP"));
        }
    }

    private void addRoutes(JsonNode ingress) {
        if (ingress.hasNonNull("defaultBackend") && ingress.path("rules").isEmpty()) {
            add(Requirement.Type.INGRESS_ROUTE, "/");
        }
        for (JsonNode rule : ingress.path("rules")) {
            for (JsonNode path : rule.at("/http/paths")) {
                add(
                        Requirement.Type.INGRESS_ROUTE,
                        Requirement.route(
                                rule.path("host").asString(""),
                                path.path("path").asString("")));
            }
        }
    }

    /** An autoscaler without a list of metrics uses the CPU. */
    private void addMetrics(JsonNode metrics) {
        if (metrics.isEmpty()) {
            add(Requirement.Type.METRICS, RESOURCE_METRICS);
        }
        for (JsonNode metric : metrics) {
            add(
                    Requirement.Type.METRICS,
                    OTHER_METRICS.getOrDefault(metric.path("type").asString(""), RESOURCE_METRICS));
        }
    }

    private static boolean avoidsItsOwnPods(JsonNode template) {
        JsonNode labels = template.at("/metadata/labels");
        for (JsonNode term :
                template.at("/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution")) {
            JsonNode selector = term.path("labelSelector");
            boolean sameLabels = selector.path("matchLabels")
                    .propertyStream()
                    .allMatch(label -> label.getValue().equals(labels.path(label.getKey())));
            boolean sameValues = selector.path("matchExpressions").valueStream().allMatch(one -> isIn(labels, one));
            if (selector.isObject() && sameLabels && sameValues) {
                return true;
            }
        }
        return false;
    }

    private static boolean isIn(JsonNode labels, JsonNode expression) {
        JsonNode value = labels.path(expression.path("key").asString(""));
        return expression.path("operator").asString("").equals("In")
                && expression.path("values").valueStream().anyMatch(value::equals);
    }

    private void addPod(JsonNode pod) {
        addIfSet(Requirement.Type.SERVICE_ACCOUNT, pod.path("serviceAccountName"));
        addIfSet(Requirement.Type.PRIORITY_CLASS, pod.path("priorityClassName"));
        addIfSet(Requirement.Type.RUNTIME_CLASS, pod.path("runtimeClassName"));
        pod.path("nodeSelector")
                .forEachEntry((label, value) -> add(Requirement.Type.NODE_LABEL, label + "=" + value.asString("")));
        for (JsonNode volume : pod.path("volumes")) {
            addUnlessOptional(Requirement.Type.SECRET, volume.path("secret"), "secretName");
            addUnlessOptional(Requirement.Type.CONFIG_MAP, volume.path("configMap"), "name");
            addIfSet(Requirement.Type.CLAIM, volume.at("/persistentVolumeClaim/claimName"));
            addClaim(volume.at("/ephemeral/volumeClaimTemplate/spec"));
        }
        for (String list : List.of("initContainers", "containers")) {
            pod.path(list)
                    .forEach(container ->
                            addContainer(container, pod.path("hostNetwork").asBoolean(false)));
        }
    }

    private void addContainer(JsonNode container, boolean hostNetwork) {
        for (JsonNode variable : container.path("env")) {
            addUnlessOptional(Requirement.Type.SECRET, variable.at("/valueFrom/secretKeyRef"), "name");
            addUnlessOptional(Requirement.Type.CONFIG_MAP, variable.at("/valueFrom/configMapKeyRef"), "name");
        }
        for (JsonNode source : container.path("envFrom")) {
            addUnlessOptional(Requirement.Type.SECRET, source.path("secretRef"), "name");
            addUnlessOptional(Requirement.Type.CONFIG_MAP, source.path("configMapRef"), "name");
        }
        for (JsonNode port : container.path("ports")) {
            if (!hostNetwork && port.path("hostPort").asInt(0) > 0) {
                addIfSet(Requirement.Type.HOST_PORT, port.get("hostPort"));
            }
        }
        Map<String, String> requests = new TreeMap<>();
        for (String field : List.of("limits", "requests")) { // a limit is the default for its request
            container
                    .path("resources")
                    .path(field)
                    .forEachEntry((name, size) -> requests.put(name, size.asString("0")));
        }
        requests.forEach((name, size) -> add(Requirement.Type.NODE_RESOURCE, name + "=" + size));
    }

    private void addUnlessOptional(Requirement.Type type, JsonNode reference, String field) {
        if (!reference.path("optional").asBoolean(false)) {
            addIfSet(type, reference.path(field));
        }
    }

    private void addIfSet(Requirement.Type type, JsonNode value) {
        if (!value.asString("").isEmpty()) {
            add(type, value.asString(""));
        }
    }

    private void add(Requirement.Type type, String value) {
        found.add(new Requirement(type, value));
    }
}
