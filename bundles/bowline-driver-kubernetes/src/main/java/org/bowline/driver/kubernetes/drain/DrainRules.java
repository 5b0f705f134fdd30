package org.bowline.driver.kubernetes.drain;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.plan.Plan;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.kubernetes.client.api.ClaimRefs;
import org.bowline.kubernetes.client.api.ClusterState;

/** Decides which pods leave a node, and what that means for their workloads. All methods are pure functions. */
record DrainRules(ClusterState state, List<KubernetesAccess.Node> nodes) {
    private static final String RELEASE = "meta.helm.sh/release-name";
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(30); // between nodes
    private static final Duration STUCK = Duration.ofMinutes(1); // after the end of a pod's grace period

    /** A Deployment or a StatefulSet. */
    private record Workload(HasMetadata object, Map<String, String> selector, int replicas) {
        boolean owns(Pod pod) {
            return object.getMetadata().getNamespace().equals(pod.getMetadata().getNamespace())
                    && !selector.isEmpty()
                    && KubernetesObjects.hasLabels(pod, selector);
        }
    }

    /** Returns whether a node is worth draining. If it is not, its pods simply start again after the reboot. */
    boolean hasAlternativeTo(String node) {
        return nodes.stream()
                .filter(other -> !other.name().equals(node) && other.runsWorkloads() && !other.lost())
                .flatMap(other -> state.nodes().get(other.name()).stream())
                .anyMatch(other -> !Boolean.TRUE.equals(other.getSpec().getUnschedulable()));
    }

    /** A pod without a controller would be gone for good, and that of a DaemonSet would return at once. */
    static boolean mustLeave(Pod pod) {
        String phase = pod.getStatus().getPhase();
        return !"Succeeded".equals(phase)
                && !"Failed".equals(phase)
                && controller(pod)
                        .filter(owner -> !List.of("DaemonSet", "Node").contains(owner.getKind()))
                        .isPresent();
    }

    /**
     * Returns whether a drain evicts a pod and waits for it. A pod that has arrived despite the cordon would only be
     * replaced by another, and one that its kubelet does not stop may be the reason for the reboot.
     *
     * @param elapsed the time since the drain began
     */
    static boolean holdsDrain(Pod pod, Instant now, Duration elapsed) {
        ObjectMeta metadata = pod.getMetadata();
        Instant created = Instant.parse(metadata.getCreationTimestamp()); // in the future if the clock was set back
        boolean arrived = created.isAfter(now.minus(elapsed)) && created.isBefore(now.plus(CLOCK_SKEW));
        boolean stuck = pod.isMarkedForDeletion()
                && Instant.parse(metadata.getDeletionTimestamp()).plus(STUCK).isBefore(now);
        return mustLeave(pod) && !arrived && !stuck;
    }

    private static Optional<OwnerReference> controller(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .findFirst();
    }

    /**
     * Returns the pods to evict now. The last ready pod of a replicated workload stays until another one is ready.
     *
     * @param leaving the node's pods that {@linkplain #holdsDrain hold the drain}, read from the API server
     * @param patient false once the other replicas have had enough time
     */
    List<Pod> nextEvictions(List<Pod> leaving, boolean patient) {
        List<Pod> remaining = new ArrayList<>(leaving);
        remaining.removeIf(Pod::isMarkedForDeletion);
        List<Pod> evictions = new ArrayList<>();
        for (Pod pod : List.copyOf(remaining)) {
            remaining.remove(pod);
            if (patient && isLastReplica(pod, remaining)) {
                remaining.add(pod);
            } else {
                evictions.add(pod);
            }
        }
        return evictions;
    }

    private boolean isLastReplica(Pod pod, List<Pod> neighbours) {
        Optional<Workload> replicated = workloads(pod.getMetadata().getNamespace())
                .filter(workload -> workload.owns(pod) && workload.replicas() > 1)
                .findFirst();
        if (replicated.isEmpty() || !KubernetesObjects.isReady(pod)) {
            return false;
        }
        Stream<Pod> elsewhere = podsOf(replicated.get())
                .filter(other ->
                        !pod.getSpec().getNodeName().equals(other.getSpec().getNodeName()));
        return Stream.concat(elsewhere, neighbours.stream().filter(replicated.get()::owns))
                .noneMatch(this::serves);
    }

    /** Adds the workloads and the single pods that are down while one of the nodes is. */
    void describeDowntime(List<KubernetesAccess.Node> drained, Plan.Builder plan) {
        plan.section("Applications");
        for (KubernetesAccess.Node node : drained) {
            List<Pod> pods = state.pods().all().stream()
                    .filter(pod -> node.name().equals(pod.getSpec().getNodeName()) && serves(pod))
                    .toList();
            pods.stream()
                    .map(pod -> pod.getMetadata().getNamespace())
                    .distinct()
                    .flatMap(this::workloads)
                    .filter(workload -> pods.stream().anyMatch(workload::owns))
                    .forEach(workload ->
                            downtime(workload, node).ifPresent(what -> plan.change(name(workload.object()), what)));
            for (Pod pod : pods) {
                if (controller(pod).isEmpty()) {
                    plan.change(name(pod), untilBack(node) + ", because it has no controller");
                }
            }
        }
    }

    private Optional<String> downtime(Workload workload, KubernetesAccess.Node node) {
        List<Pod> ready = podsOf(workload).filter(this::serves).toList();
        if (ready.stream().anyMatch(pod -> !node.name().equals(pod.getSpec().getNodeName()))) {
            return Optional.empty();
        }
        if (!hasAlternativeTo(node.name())) {
            return Optional.of(untilBack(node) + ", because no other node can run it");
        }
        if (ready.stream().anyMatch(pod -> !ClaimRefs.mountedBy(pod).isEmpty())) {
            return Optional.of(untilBack(node) + ", because its data is on that host");
        }
        return workload.replicas() > 1
                ? Optional.empty()
                : Optional.of("is down while its only pod moves from " + node.hostName() + " to another node");
    }

    private static String untilBack(KubernetesAccess.Node node) {
        return "is down until " + node.hostName() + " is back";
    }

    /** Returns a name such as {@code shop (StatefulSet shop/db)}. */
    private static String name(HasMetadata object) {
        String own = object.getKind() + " " + KubernetesObjects.fullName(object);
        String release = object.getMetadata().getAnnotations().get(RELEASE);
        return release == null ? own : release + " (" + own + ")";
    }

    /** Returns whether a budget that has all of its pods still forbids the eviction of one on the node. */
    boolean isBlockedBy(PodDisruptionBudget budget, String node) {
        PodDisruptionBudgetStatus status = budget.getStatus();
        LabelSelector selector = budget.getSpec().getSelector();
        if (status == null
                || selector == null
                || !selector.getMatchExpressions().isEmpty()) {
            return false; // the drain names the pod if it has to wait
        }
        return hasAlternativeTo(node)
                && status.getDisruptionsAllowed() == 0
                && status.getExpectedPods() > 0
                && status.getCurrentHealthy() >= status.getExpectedPods()
                && state.pods().in(budget.getMetadata().getNamespace()).stream()
                        .filter(pod -> node.equals(pod.getSpec().getNodeName()) && mustLeave(pod))
                        .anyMatch(pod -> KubernetesObjects.hasLabels(pod, selector.getMatchLabels()));
    }

    private boolean serves(Pod pod) {
        return KubernetesObjects.isReady(pod)
                && !pod.isMarkedForDeletion()
                && nodes.stream()
                        .anyMatch(node -> node.name().equals(pod.getSpec().getNodeName()) && !node.lost());
    }

    private Stream<Pod> podsOf(Workload workload) {
        return state.pods().in(workload.object().getMetadata().getNamespace()).stream()
                .filter(workload::owns);
    }

    private Stream<Workload> workloads(String namespace) {
        return Stream.concat(
                state.statefulSets().in(namespace).stream()
                        .map(set -> new Workload(
                                set,
                                set.getSpec().getSelector().getMatchLabels(),
                                set.getSpec().getReplicas())),
                state.deployments().in(namespace).stream()
                        .map(set -> new Workload(
                                set,
                                set.getSpec().getSelector().getMatchLabels(),
                                set.getSpec().getReplicas())));
    }
}
