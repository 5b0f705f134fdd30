package org.bowline.driver.kubernetes.client;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.model.Subnet;
import org.bowline.kubernetes.client.api.ClusterState;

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

    /**
     * Returns the pods that a Service with this selector leads to. An empty selector selects none.
     *
     * @param lost the nodes whose pods do not count as ready
     */
    public static List<Pod> readyPods(
            ClusterState state, String namespace, Map<String, String> selector, List<Peer> lost) {
        return state.pods().in(namespace).stream()
                .filter(pod -> !selector.isEmpty() && hasLabels(pod, selector))
                .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
                .filter(pod -> Subnet.isAddress(
                        Objects.requireNonNullElse(pod.getStatus().getPodIP(), "")))
                .filter(pod -> lost.stream()
                        .noneMatch(node -> node.name().equals(pod.getSpec().getNodeName())))
                .toList();
    }

    /** Returns the current time in the format of a condition's timestamps. */
    public static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
