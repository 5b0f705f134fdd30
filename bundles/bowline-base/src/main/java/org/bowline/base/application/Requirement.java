package org.bowline.base.application;

import java.util.Map;
import java.util.Set;
import org.bowline.api.DisplayName;

/**
 * Something that a Kubernetes object needs from its cluster in order to work. {@link Requirements} finds them.
 *
 * @param value what is needed; see {@link Type}
 */
public record Requirement(Type type, String value) {
    /** A kind of requirement. For those with a {@link #kind}, the value is the name of an object. */
    public enum Type {
        /** The value is empty if a claim asks for a volume without a class. */
        STORAGE_CLASS("storage.k8s.io/v1", "StorageClass"),
        /** The value is empty if an Ingress names no class. */
        INGRESS_CLASS("networking.k8s.io/v1", "IngressClass"),
        PRIORITY_CLASS("scheduling.k8s.io/v1", "PriorityClass"),
        RUNTIME_CLASS("node.k8s.io/v1", "RuntimeClass"),
        NAMESPACE("v1", "Namespace"),
        SERVICE_ACCOUNT("v1", "ServiceAccount"),
        SECRET("v1", "Secret"),
        CONFIG_MAP("v1", "ConfigMap"),
        CLAIM("v1", "PersistentVolumeClaim"),
        METRICS("apiregistration.k8s.io/v1", "APIService"),
        /** A port and its protocol, such as {@code 80/TCP}. */
        LOAD_BALANCER_PORT,
        LOAD_BALANCER_ADDRESS,
        LOAD_BALANCER_CLASS,
        /** A host name followed by a path, such as {@code shop.example/}. The name is empty for a rule without one. */
        INGRESS_ROUTE,
        /** A label and its value, such as {@code disk=ssd}. */
        NODE_LABEL,
        /** A container's request, such as {@code memory=4Gi}. */
        NODE_RESOURCE,
        /** The number of replicas that refuse to share a node. */
        SEPARATE_NODES,
        /** The field of a claim that asks for more than an empty directory, such as {@code dataSource}. */
        VOLUME_FEATURE,
        HOST_PORT,
        /** The value is empty. */
        NETWORK_POLICY;

        private final String apiVersion;
        private final String kind;

        Type() {
            this("", "");
        }

        Type(String apiVersion, String kind) {
            this.apiVersion = apiVersion;
            this.kind = kind;
        }

        /** Returns the API version of the {@link #kind}. */
        public String apiVersion() {
            return apiVersion;
        }

        /** Returns the kind of the object that meets the requirement, or an empty string if none does. */
        public String kind() {
            return kind;
        }
    }

    /** Returns the value of an {@link Type#INGRESS_ROUTE}. A trailing slash makes no difference. */
    public static String route(String host, String path) {
        return host + (path.length() <= 1 ? "/" : path.replaceFirst("/$", ""));
    }

    /**
     * Returns whether an object of the same chart meets the requirement. Namespaces are not compared.
     *
     * @param namesByKind the names of the chart's objects
     */
    public boolean isMetBy(Map<String, Set<String>> namesByKind) {
        if (type == Type.STORAGE_CLASS && namesByKind.containsKey("PersistentVolume")) {
            return true; // the class of such a volume need not exist
        }
        Set<String> names = type.kind.isEmpty() ? Set.of() : namesByKind.getOrDefault(type.kind, Set.of());
        boolean anyName = type == Type.INGRESS_CLASS && value.isEmpty();
        return anyName ? !names.isEmpty() : names.contains(value);
    }

    /** Returns a phrase that can follow "needs", such as "the StorageClass fast". It is safe to print. */
    public String describe() {
        String shown = DisplayName.sanitise(value, 100);
        return switch (type) {
            case STORAGE_CLASS -> value.isEmpty() ? "a volume without a StorageClass" : "the StorageClass " + shown;
            case INGRESS_CLASS -> value.isEmpty() ? "an ingress controller" : "the IngressClass " + shown;
            case METRICS -> "a metrics server for " + shown;
            case LOAD_BALANCER_PORT -> "the port " + shown + " of the load balancer";
            case LOAD_BALANCER_ADDRESS -> "the address " + shown + " of the load balancer";
            case INGRESS_ROUTE ->
                value.startsWith("/") ? "the path " + shown + " at any host name" : "the URL " + shown;
            case LOAD_BALANCER_CLASS -> "a load balancer of the class " + shown;
            case NODE_LABEL -> "a node with the label " + shown;
            case NODE_RESOURCE -> "a node with " + shown;
            case SEPARATE_NODES -> shown + " nodes, because its pods refuse to share one";
            case VOLUME_FEATURE -> "storage that supports " + shown + " in a claim";
            case HOST_PORT -> "the hostPort " + shown;
            case NETWORK_POLICY -> "a network that enforces policies";
            case PRIORITY_CLASS, RUNTIME_CLASS, NAMESPACE, SERVICE_ACCOUNT, SECRET, CONFIG_MAP, CLAIM ->
                "the " + type.kind + " " + shown;
        };
    }
}
