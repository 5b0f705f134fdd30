package org.bowline.driver.kubernetes.client;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the fields of Kubernetes objects that several rules need. */
public final class KubernetesObjects {
    private KubernetesObjects() {}

    /** Returns {@code namespace/name}. */
    public static String fullName(HasMetadata object) {
        return object.getMetadata().getNamespace() + "/" + object.getMetadata().getName();
    }

    /** Returns the status of a node's condition: {@code True}, {@code False} or {@code Unknown}. */
    public static String condition(Node node, String type) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> type.equals(condition.getType()))
                .map(NodeCondition::getStatus)
                .findFirst()
                .orElse("Unknown");
    }

    /** Returns whether an object has all of the given labels. */
    public static boolean hasLabels(HasMetadata object, Map<String, String> labels) {
        return object.getMetadata().getLabels().entrySet().containsAll(labels.entrySet());
    }

    /** Returns the current time in the format of a condition's timestamps. */
    public static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
