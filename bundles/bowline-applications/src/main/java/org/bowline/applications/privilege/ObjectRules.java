package org.bowline.applications.privilege;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.base.application.Manifests;
import org.bowline.kubernetes.client.api.PodSecurity;
import tools.jackson.databind.JsonNode;

/**
 * Describes the privileges of an object, except for those of its pods. Two revisions are compared by these sentences,
 * so each has the fields that decide what the object can do, and none that a chart typically generates. Pure functions.
 */
final class ObjectRules {
    /** These default roles cannot change the labels of a namespace. */
    private static final Set<String> NAMESPACE_ROLES = Set.of("view", "edit", "admin");

    private static final String API_NAMESPACE = "default";
    private static final Set<String> ROUTER_ANNOTATIONS =
            Set.of("traefik.ingress.kubernetes.io/router.priority", "traefik.ingress.kubernetes.io/router.pathmatcher");

    private ObjectRules() {}

    /** Returns the privileges of an object in the application's own namespace. */
    static List<String> inOwnNamespace(JsonNode object, String namespace) {
        String name = object.at("/metadata/name").asString("");
        return switch (object.path("kind").asString("")) {
            case "Role" ->
                object.path("rules")
                        .valueStream()
                        .flatMap(rule -> describeOwnRule(rule, namespace).stream())
                        .toList();
            case "RoleBinding" -> describeOwnBinding(object, namespace);
            case "Secret" ->
                name.startsWith("sh.helm.release.")
                                || object.at("/metadata/labels/owner")
                                        .asString("")
                                        .equals("helm")
                        ? List.of("The Secret " + name + " is a record of Helm, which can create any object")
                        : List.of();
            case "Ingress" ->
                Stream.concat(routerAnnotations(object), unquotedPaths(object))
                        .map(effect -> "An Ingress can take the requests of other applications, because it " + effect)
                        .toList();
            case "Service", "Endpoints" -> describeApiRedirect(namespace, name);
            case "EndpointSlice" ->
                describeApiRedirect(
                        namespace,
                        object.at("/metadata/labels")
                                .path("kubernetes.io/service-name")
                                .asString(name));
            default -> List.of();
        };
    }

    /** Traefik ignores the case of their names. */
    private static Stream<String> routerAnnotations(JsonNode ingress) {
        return ingress.at("/metadata/annotations")
                .propertyStream()
                .filter(one -> ROUTER_ANNOTATIONS.contains(one.getKey().toLowerCase(Locale.ROOT)))
                .map(one -> "has the " + one.getKey() + " " + one.getValue());
    }

    /** Traefik's rules quote paths with backticks, which not all of its versions escape. */
    private static Stream<String> unquotedPaths(JsonNode ingress) {
        return ingress.at("/spec/rules").findValues("path").stream()
                .map(path -> path.asString(""))
                .filter(path -> path.contains("`"))
                .map(path -> "has a backtick in the path " + path);
    }

    private static Optional<String> describeOwnRule(JsonNode rule, String namespace) {
        if (canRelabel(rule)) {
            return Optional.of("A Role can lift the namespace's Pod Security level, because it " + describeRule(rule));
        }
        return canRedirect(rule, namespace)
                ? Optional.of("A Role can redirect traffic, because it " + describeRule(rule))
                : Optional.empty();
    }

    /** Many charts elect a leader through Endpoints, so these count only next to the Service of the API. */
    private static boolean canRedirect(JsonNode rule, String namespace) {
        boolean core = matches(rule, "apiGroups", "");
        boolean addresses = core && matches(rule, "resources", "services/status", "*/status");
        boolean endpoints = core && matches(rule, "resources", "endpoints") && namespace.equals(API_NAMESPACE);
        boolean slices = matches(rule, "apiGroups", "discovery.k8s.io") && matches(rule, "resources", "endpointslices");
        return (addresses || endpoints || slices) && matches(rule, "verbs", "create", "update", "patch");
    }

    private static List<String> describeApiRedirect(String namespace, String service) {
        return namespace.equals(API_NAMESPACE) && service.equals("kubernetes")
                ? List.of("The chart redirects the traffic to the Kubernetes API")
                : List.of();
    }

    private static List<String> describeOwnBinding(JsonNode binding, String namespace) {
        JsonNode role = binding.path("roleRef");
        String grant = "A RoleBinding grants " + reference(role) + " in the namespace";
        List<String> privileges = new ArrayList<>();
        if (!role.path("kind").asString("").equals("Role")
                && !NAMESPACE_ROLES.contains(role.path("name").asString(""))) {
            privileges.add(grant);
        }
        for (JsonNode subject : binding.path("subjects")) {
            boolean own = subject.path("kind").asString("").equals("ServiceAccount")
                    && List.of("", namespace).contains(subject.path("namespace").asString(""));
            if (!own) {
                privileges.add(grant + " to " + reference(subject));
            }
        }
        return privileges;
    }

    /**
     * Returns the privileges of any other object, which has at least one.
     *
     * @param subject names the object at the start of a sentence
     */
    static List<String> outside(JsonNode object, String subject) {
        List<String> effects =
                effects(object).map(effect -> subject + " " + effect).toList();
        return effects.isEmpty() ? List.of(subject + " is created or replaced") : effects;
    }

    private static Stream<String> effects(JsonNode object) {
        JsonNode spec = object.path("spec");
        return switch (object.path("kind").asString("")) {
            case "ClusterRole", "Role" ->
                Stream.of(
                                object.path("rules").valueStream().map(ObjectRules::describeRule),
                                labels(object, "aggregate"),
                                fields(object, "aggregationRule"))
                        .flatMap(effects -> effects);
            case "ClusterRoleBinding", "RoleBinding" ->
                object.path("subjects")
                        .valueStream()
                        .map(subject ->
                                "grants %s to %s".formatted(reference(object.path("roleRef")), reference(subject)));
            case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" ->
                object.path("webhooks").valueStream().map(ObjectRules::describeWebhook);
            case "PersistentVolume" ->
                fields(spec, "hostPath", "local", "nfs", "iscsi", "fc", "csi", "flexVolume", "claimRef");
            case "CertificateSigningRequest" -> fields(spec, "signerName", "usages", "request");
            case "Namespace" -> describeLevels(object);
            case "APIService" -> fields(spec, "service");
            case "ValidatingAdmissionPolicy",
                    "ValidatingAdmissionPolicyBinding",
                    "MutatingAdmissionPolicy",
                    "MutatingAdmissionPolicyBinding" -> fields(object, "spec");
            case "Secret" -> fields(object.at("/metadata/annotations"), "kubernetes.io/service-account.name");
            default -> fields(Manifests.podSpec(object), "serviceAccountName", "serviceAccount");
        };
    }

    private static Stream<String> describeLevels(JsonNode namespace) {
        Stream<String> levels = labels(namespace, "pod-security.kubernetes.io/");
        return namespace.at("/metadata/labels").hasNonNull(PodSecurity.ENFORCE)
                ? levels
                : Stream.concat(
                        levels, Stream.of("has no Pod Security level in the chart, so it may allow privileged pods"));
    }

    /** A Role also applies to the object of its own namespace. */
    private static boolean canRelabel(JsonNode rule) {
        boolean directly = matches(rule, "apiGroups", "")
                && matches(
                        rule,
                        "resources",
                        "namespaces",
                        "namespaces/status",
                        "namespaces/finalize",
                        "*/status",
                        "*/finalize")
                && matches(rule, "verbs", "update", "patch");
        boolean throughRoles = matches(rule, "apiGroups", "rbac.authorization.k8s.io")
                && matches(rule, "resources", "roles", "clusterroles")
                && matches(rule, "verbs", "bind", "escalate");
        return directly || throughRoles;
    }

    private static boolean matches(JsonNode rule, String field, String... values) {
        return rule.path(field)
                .valueStream()
                .map(value -> value.asString(""))
                .anyMatch(value -> value.equals("*") || List.of(values).contains(value));
    }

    private static String describeRule(JsonNode rule) {
        return "allows " + join(rule.path("verbs")) + " on " + targets(rule);
    }

    private static String describeWebhook(JsonNode webhook) {
        Stream<String> requests = webhook.path("rules")
                .valueStream()
                .map(rule -> "intercepts " + join(rule.path("operations")) + " of " + targets(rule));
        return Stream.of(
                        requests,
                        fields(webhook, "namespaceSelector", "objectSelector", "matchConditions"),
                        fields(webhook.path("clientConfig"), "service", "url"))
                .flatMap(parts -> parts)
                .collect(Collectors.joining(", and "));
    }

    private static String targets(JsonNode rule) {
        String groups = join(rule.path("apiGroups"));
        String names = join(rule.path("resourceNames"));
        return join(rule.path("resources"))
                + join(rule.path("nonResourceURLs"))
                + (groups.isEmpty() || groups.equals("core") ? "" : " (" + groups + ")")
                + (names.isEmpty() ? "" : " named " + names);
    }

    /** The empty name of the core API group would be invisible. */
    private static String join(JsonNode list) {
        return list.valueStream()
                .map(value -> value.asString(""))
                .map(value -> value.isEmpty() ? "core" : value)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static String reference(JsonNode target) {
        String namespace = target.path("namespace").asString("");
        return "the " + target.path("kind").asString("") + " " + (namespace.isEmpty() ? "" : namespace + "/")
                + target.path("name").asString("");
    }

    private static Stream<String> labels(JsonNode object, String part) {
        return object.at("/metadata/labels")
                .propertyStream()
                .filter(label -> label.getKey().contains(part))
                .map(label -> "has the label " + label.getKey() + "="
                        + label.getValue().asString(""));
    }

    private static Stream<String> fields(JsonNode parent, String... names) {
        return Stream.of(names).filter(parent::hasNonNull).map(name -> "has the " + name + " " + parent.get(name));
    }
}
