package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.base.application.ObjectKey;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;

/**
 * A pod, combined with what Bowline knows about its host. All methods are pure functions.
 *
 * @param hostName the host that runs the pod; empty if it is not scheduled
 * @param lost whether that host is lost, in which case the status in Kubernetes is out of date
 */
record PodState(Pod pod, String hostName, boolean lost) {
    static PodState of(Pod pod, List<Node> nodes) {
        String nodeName = Objects.requireNonNullElse(pod.getSpec().getNodeName(), "");
        for (Node node : nodes) {
            if (node.name().equals(nodeName)) {
                return new PodState(pod, node.hostName(), node.lost());
            }
        }
        return new PodState(pod, nodeName, false);
    }

    String name() {
        return pod.getMetadata().getName();
    }

    /** Returns the workload or Job that owns the pod, or the pod itself if it has no owner. */
    ObjectKey owner() {
        ObjectMeta metadata = pod.getMetadata();
        if (metadata.getOwnerReferences().isEmpty()) {
            return new ObjectKey("Pod", metadata.getNamespace(), name());
        }
        OwnerReference owner = metadata.getOwnerReferences().get(0);
        String suffix = "-" + metadata.getLabels().get("pod-template-hash");
        if (owner.getKind().equals("ReplicaSet") && owner.getName().endsWith(suffix)) {
            String deployment = owner.getName().substring(0, owner.getName().length() - suffix.length());
            return new ObjectKey("Deployment", metadata.getNamespace(), deployment);
        }
        return new ObjectKey(owner.getKind(), metadata.getNamespace(), owner.getName());
    }

    boolean isReady() {
        return !lost && !pod.isMarkedForDeletion() && Readiness.isPodReady(pod);
    }

    /** Returns why the pod is not ready; empty if it is ready, complete or terminating normally. */
    Optional<Cause> cause() {
        PodDiagnosis diagnosis = PodDiagnosis.of(pod);
        if (isReady() || diagnosis.isComplete()) {
            return Optional.empty();
        }
        if (lost) {
            return Optional.of(Cause.hostLost(hostName, ""));
        }
        return pod.isMarkedForDeletion() ? Optional.empty() : Optional.of(diagnosis.cause());
    }

    ApplicationStatus.Pod view() {
        List<String> containers = Stream.concat(
                        pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                .map(Container::getName)
                .toList();
        return new ApplicationStatus.Pod(
                pod.getMetadata().getNamespace(),
                name(),
                hostName,
                summary(),
                isReady(),
                PodDiagnosis.of(pod).restarts(),
                Instant.parse(pod.getMetadata().getCreationTimestamp()),
                containers);
    }

    private String summary() {
        PodDiagnosis diagnosis = PodDiagnosis.of(pod);
        if (diagnosis.isComplete()) {
            return "Completed";
        }
        if (lost) {
            return "Unknown";
        }
        return pod.isMarkedForDeletion() ? "Terminating" : diagnosis.summary();
    }
}
