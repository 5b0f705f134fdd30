package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.RefusedException;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClaimRefs;
import org.bowline.volumes.node.NodeTasks;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;

/** Reads the claims, the snapshot hooks and the deletion state of pods. */
final class Pods {
    private static final String BEFORE = "bowline.io/pre-snapshot";
    private static final String AFTER = "bowline.io/post-snapshot";
    private static final String CONTAINER = "bowline.io/snapshot-container";
    private static final Pattern CONTAINER_ID = Pattern.compile("containerd://([0-9a-f]{64})");

    private Pods() {}

    /** Returns the pods that mount one of the claims, sorted by name. */
    static List<Pod> mounting(Collection<Pod> pods, Collection<String> claims) {
        return pods.stream()
                .filter(pod -> !Collections.disjoint(ClaimRefs.mountedBy(pod), claims))
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
    }

    /**
     * Returns whether another request to delete the pod would have no effect.
     *
     * @param onLostNode whether no kubelet will confirm the deletion, so that it has to be forced
     */
    static boolean isDeletionUnderWay(Pod pod, boolean onLostNode) {
        return onLostNode ? isDeletedByForce(pod) : pod.isMarkedForDeletion();
    }

    /** Only a finalizer keeps such a pod. Without one, its deletion was interrupted and has to be repeated. */
    private static boolean isDeletedByForce(Pod pod) {
        return Objects.equals(pod.getMetadata().getDeletionGracePeriodSeconds(), 0L)
                && !pod.getFinalizers().isEmpty();
    }

    /**
     * Returns the hooks of the pods that use volumes of one namespace and host. Ignores pods on other nodes, whose
     * kubelets could name any command and container. Blocks on the API server.
     */
    static List<NodeTasks.ContainerHook> readHooks(KubernetesAccess kubernetes, List<Source> volumes)
            throws IOException {
        String namespace = volumes.get(0).namespace();
        List<String> claims = volumes.stream().map(Source::claim).toList();
        Optional<String> nodeName = kubernetes.nodes().stream()
                .filter(node -> node.host().equals(volumes.get(0).host()))
                .map(KubernetesAccess.Node::name)
                .findFirst();
        if (nodeName.isEmpty()) {
            return List.of();
        }
        KubernetesClient api = kubernetes.api();
        List<NodeTasks.ContainerHook> hooks = new ArrayList<>();
        for (Pod cached : mounting(kubernetes.state().pods().in(namespace), claims)) {
            // The id of a container that has just restarted would fail the snapshot.
            Pod pod = ApiCalls.get(() -> api.pods()
                    .inNamespace(namespace)
                    .withName(cached.getMetadata().getName())
                    .get());
            if (pod != null && nodeName.get().equals(pod.getSpec().getNodeName())) {
                hook(pod).ifPresent(hooks::add);
            }
        }
        return hooks;
    }

    /**
     * Returns a pod's hook, or empty if it has none or the container is not running.
     *
     * @throws RefusedException {@link SnapshotRefusals#FAILED} if the pod has no such container
     */
    static Optional<NodeTasks.ContainerHook> hook(Pod pod) throws RefusedException {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String before = annotations.getOrDefault(BEFORE, "");
        String after = annotations.getOrDefault(AFTER, "");
        if (before.isEmpty() && after.isEmpty()) {
            return Optional.empty();
        }
        List<String> containers =
                pod.getSpec().getContainers().stream().map(Container::getName).toList();
        String container = annotations.getOrDefault(CONTAINER, containers.get(0));
        if (!containers.contains(container)) {
            throw new RefusedException(
                    SnapshotRefusals.FAILED,
                    "The pod " + pod.getMetadata().getName() + " lacks the container that " + CONTAINER + " names");
        }
        for (ContainerStatus status : pod.getStatus().getContainerStatuses()) {
            Matcher id = CONTAINER_ID.matcher(String.valueOf(status.getContainerID()));
            if (container.equals(status.getName()) && status.getState().getRunning() != null && id.matches()) {
                return Optional.of(new NodeTasks.ContainerHook(id.group(1), before, after));
            }
        }
        return Optional.empty();
    }
}
