package org.bowline.driver.kubernetes.drain;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.plan.Plan;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.status.WorkloadRules;
import org.bowline.kubernetes.client.api.ClaimRefs;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.HelmAnnotations;

/** Decides which pods leave a node, and what that means for their workloads. All methods are pure functions. */
record DrainRules(ClusterState state, List<KubernetesAccess.Node> nodes) {
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(30); // between nodes
    private static final Duration STUCK = Duration.ofMinutes(1); // after the end of a pod's grace period

    /** A Deployment, a StatefulSet, or another controller of pods, such as the custom resource of an operator. */
    private record Workload(String namespace, String name, Predicate<Pod> member, int replicas) {
        static Workload of(HasMetadata object, LabelSelector selector, int replicas) {
            Map<String, String> labels = selector.getMatchLabels();
            return new Workload(
                    object.getMetadata().getNamespace(),
                    DrainRules.name(object),
                    pod -> !labels.isEmpty() && KubernetesObjects.hasLabels(pod, labels),
                    replicas);
        }

        boolean owns(Pod pod) {
            return namespace.equals(pod.getMetadata().getNamespace()) && member.test(pod);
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
        List<Workload> workloads = workloadsOf(remaining);
        List<Pod> evictions = new ArrayList<>();
        for (Pod pod : List.copyOf(remaining)) {
            remaining.remove(pod);
            if (patient && isLastReplica(pod, remaining, workloads)) {
                remaining.add(pod);
            } else {
                evictions.add(pod);
            }
        }
        return evictions;
    }

    private boolean isLastReplica(Pod pod, List<Pod> neighbours, List<Workload> workloads) {
        Optional<Workload> replicated = workloads.stream()
                .filter(workload -> workload.owns(pod) && workload.replicas() > 1)
                .findFirst();
        if (replicated.isEmpty() || !Readiness.isPodReady(pod)) {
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
            workloadsOf(pods)
                    .forEach(
                            workload -> downtime(workload, node).ifPresent(what -> plan.change(workload.name(), what)));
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
        String release = object.getMetadata().getAnnotations().get(HelmAnnotations.RELEASE_NAME);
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
        return Readiness.isPodReady(pod)
                && !pod.isMarkedForDeletion()
                && nodes.stream()
                        .anyMatch(node -> node.name().equals(pod.getSpec().getNodeName()) && !node.lost());
    }

    private Stream<Pod> podsOf(Workload workload) {
        return state.pods().in(workload.namespace()).stream().filter(workload::owns);
    }

    /** Returns how many pods each workload lacks, by a name for users. */
    Map<String, Integer> missingReplicas() {
        List<String> lost = nodes.stream()
                .filter(KubernetesAccess.Node::lost)
                .map(KubernetesAccess.Node::name)
                .toList();
        Map<String, Integer> missing = new TreeMap<>();
        WorkloadRules.list(state, lost)
                .forEach(workload ->
                        missing.put(workload.kind() + " " + workload.name(), workload.desired() - workload.ready()));
        state.pods().all().stream()
                .map(pod -> pod.getMetadata().getNamespace())
                .distinct()
                .flatMap(this::otherControllers)
                .forEach(workload -> missing.put(
                        workload.name(),
                        workload.replicas()
                                - (int) podsOf(workload).filter(this::serves).count()));
        missing.values().removeIf(count -> count <= 0);
        return missing;
    }

    private List<Workload> workloadsOf(List<Pod> pods) {
        return pods.stream()
                .map(pod -> pod.getMetadata().getNamespace())
                .distinct()
                .flatMap(namespace -> Stream.concat(builtIn(namespace), otherControllers(namespace)))
                .filter(workload -> pods.stream().anyMatch(workload::owns))
                .toList();
    }

    private Stream<Workload> builtIn(String namespace) {
        return Stream.concat(
                state.statefulSets().in(namespace).stream()
                        .map(set -> Workload.of(
                                set, set.getSpec().getSelector(), set.getSpec().getReplicas())),
                state.deployments().in(namespace).stream()
                        .map(set -> Workload.of(
                                set, set.getSpec().getSelector(), set.getSpec().getReplicas())));
    }

    /** Their desired number of replicas is unknown, so the pods that exist are counted. Jobs serve nobody. */
    private Stream<Workload> otherControllers(String namespace) {
        List<Workload> known = builtIn(namespace).toList();
        Map<String, List<Pod>> byController = state.pods().in(namespace).stream()
                .filter(pod -> mustLeave(pod) && !pod.isMarkedForDeletion())
                .filter(pod -> known.stream().noneMatch(workload -> workload.owns(pod)))
                .collect(Collectors.groupingBy(DrainRules::controllerName, TreeMap::new, Collectors.toList()));
        return byController.entrySet().stream()
                .filter(group -> !group.getKey().startsWith("Job "))
                .map(group -> new Workload(
                        namespace,
                        group.getKey(),
                        pod -> controllerName(pod).equals(group.getKey()),
                        group.getValue().size()));
    }

    private static String controllerName(Pod pod) {
        return controller(pod)
                .map(owner -> owner.getKind() + " " + pod.getMetadata().getNamespace() + "/" + owner.getName())
                .orElse("");
    }
}
