package org.bowline.kubernetes.client.api;

import com.fasterxml.jackson.core.JsonStreamContext;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Set;

/** Removes the parts of an object that no rule reads, and that a chart could multiply by its number of replicas. */
final class CachedFields {
    private static final int MAX_ANNOTATION = 1024; // characters
    private static final String LAST_APPLIED =
            "kubectl.kubernetes.io/last-applied-configuration"; // can contain secrets
    private static final Set<String> BULKY_IN_SPEC = Set.of("template", "affinity", "tolerations", "hostAliases");
    private static final Set<String> KEPT_IN_CONTAINER = Set.of("name", "image", "ports");
    private static final Set<String> KEPT_IN_VOLUME = Set.of("name", "persistentVolumeClaim", "ephemeral");

    private CachedFields() {}

    /** Returns whether the parser skips the field at which it is, in an object of any kind. */
    static boolean isSkipped(JsonStreamContext field) {
        String name = field.getCurrentName();
        JsonStreamContext owner =
                field.getParent().inArray() ? field.getParent().getParent() : field.getParent();
        return switch (String.valueOf(owner.getCurrentName())) {
            case "metadata" -> name.equals("managedFields");
            case "spec" -> BULKY_IN_SPEC.contains(name);
            case "containers", "initContainers", "ephemeralContainers" -> !KEPT_IN_CONTAINER.contains(name);
            case "volumes" -> !KEPT_IN_VOLUME.contains(name);
            default -> false;
        };
    }

    /** Removes the parts that depend on a value or on the object's kind, after parsing. */
    static void trim(HasMetadata object) {
        object.getMetadata().getAnnotations().remove(LAST_APPLIED);
        object.getMetadata().getAnnotations().values().removeIf(value -> value.length() > MAX_ANNOTATION);
        if (object instanceof Pod pod) {
            pod.setSpec(summary(pod.getSpec()));
        }
    }

    private static PodSpec summary(PodSpec full) {
        PodSpec spec = new PodSpec();
        spec.setNodeName(full.getNodeName());
        spec.setHostNetwork(full.getHostNetwork());
        spec.setContainers(full.getContainers());
        spec.setInitContainers(full.getInitContainers());
        spec.setEphemeralContainers(full.getEphemeralContainers());
        spec.setVolumes(full.getVolumes().stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null || volume.getEphemeral() != null)
                .toList());
        return spec;
    }
}
