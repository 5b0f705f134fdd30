package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Set;
import tools.jackson.core.TokenStreamContext;

/** Removes the parts of an object that no rule reads, and that a chart could multiply by its number of replicas. */
final class CachedFields {
    private static final int MAX_ANNOTATION = 1024; // characters
    private static final String LAST_APPLIED =
            "kubectl.kubernetes.io/last-applied-configuration"; // can contain secrets
    private static final Set<String> BULKY_IN_SPEC = Set.of("template", "affinity", "tolerations", "hostAliases");
    private static final Set<String> KEPT_IN_CONTAINER = Set.of("name", "image", "ports");
    private static final Set<String> KEPT_IN_CONTAINER_STATUS =
            Set.of("name", "state", "lastState", "ready", "restartCount", "image", "imageID", "containerID", "started");
    private static final Set<String> CONTAINER_LISTS = Set.of("containers", "initContainers", "ephemeralContainers");
    private static final Set<String> KEPT_IN_VOLUME = Set.of("name", "persistentVolumeClaim", "ephemeral");

    private CachedFields() {}

    /** Returns whether the parser skips the field at which it is, in an object of any kind. */
    static boolean isSkipped(TokenStreamContext field) {
        String name = field.currentName();
        String owner = ownerOf(field);
        if (CONTAINER_LISTS.contains(owner)) {
            return !KEPT_IN_CONTAINER.contains(name);
        }
        return switch (owner) {
            case "metadata" -> name.equals("managedFields");
            case "spec" -> BULKY_IN_SPEC.contains(name);
            case "status" -> name.equals("images");
            case "containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses" ->
                !KEPT_IN_CONTAINER_STATUS.contains(name);
            case "volumes" -> !KEPT_IN_VOLUME.contains(name);
            default -> false;
        };
    }

    static boolean isContainerName(TokenStreamContext field) {
        return "name".equals(field.currentName()) && CONTAINER_LISTS.contains(ownerOf(field));
    }

    /** Returns the name of the object that has the field, or that of the object's list. */
    private static String ownerOf(TokenStreamContext field) {
        TokenStreamContext parent = field.getParent();
        return String.valueOf((parent.inArray() ? parent.getParent() : parent).currentName());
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
