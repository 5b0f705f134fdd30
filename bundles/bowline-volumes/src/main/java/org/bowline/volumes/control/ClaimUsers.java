package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.plan.Plan;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClaimRefs;

/** The pods and workloads that may use the claims of one namespace. Claims are given as {@code namespace/name}. */
record ClaimUsers(List<Pod> pods, List<Workload> workloads) {
    /** Blocks on the API server. */
    static ClaimUsers read(KubernetesClient api, String namespace) throws IOException {
        return new ClaimUsers(
                ApiCalls.list(
                        api.pods().inNamespace(namespace),
                        pod -> !ClaimRefs.mountedBy(pod).isEmpty()),
                Workload.read(api, namespace));
    }

    static boolean hasFinished(Pod pod) {
        return pod.getStatus() != null
                && Stream.of("Succeeded", "Failed")
                        .anyMatch(phase -> phase.equals(pod.getStatus().getPhase()));
    }

    /** Returns the pods that mount one of the claims, and have neither finished nor been deleted. */
    List<Pod> active(Collection<String> claims) {
        return Pods.mounting(pods, claims).stream()
                .filter(pod -> !pod.isMarkedForDeletion() && !hasFinished(pod))
                .toList();
    }

    /** Returns the active pods that a controller creates again. */
    List<Pod> controlled(Collection<String> claims) {
        return active(claims).stream()
                .filter(pod -> !pod.getMetadata().getOwnerReferences().isEmpty())
                .toList();
    }

    /**
     * Returns the pods that will need a node. An existing pod is more exact than its template, which lacks defaults.
     */
    List<Pod> expected(Collection<String> claims) {
        List<Pod> existing = controlled(claims);
        return existing.isEmpty() ? templates(claims) : existing;
    }

    List<Pod> templates(Collection<String> claims) {
        return workloads.stream()
                .flatMap(workload -> claims.stream().flatMap(claim -> workload.podFor(claim).stream()))
                .distinct()
                .toList();
    }

    /** Adds the other claims of the same pods, whose volumes must stay consistent and on one node. */
    Set<String> mountedWith(String claim) {
        Set<String> claims = new HashSet<>(Set.of(claim));
        boolean grown = true;
        while (grown) {
            grown = false;
            List<Pod> users = new ArrayList<>(Pods.mounting(pods, claims));
            users.addAll(templates(claims));
            for (Pod pod : users) {
                grown |= claims.addAll(ClaimRefs.mountedBy(pod));
            }
        }
        return claims;
    }

    /** Describes each pod that should be ready on one of the claims, and is not. */
    List<String> notReady(Collection<String> claims) {
        List<String> problems = new ArrayList<>();
        for (Pod pod : active(claims)) {
            if (!Readiness.isPodReady(pod)) {
                problems.add("the pod " + pod.getMetadata().getName() + " " + describe(pod));
            }
        }
        for (String claim : claims) {
            for (Workload workload : workloads) {
                if (active(List.of(claim)).isEmpty() && workload.needs(claim)) {
                    problems.add("the " + workload.title() + " has not created a pod for " + claim);
                }
            }
        }
        return problems;
    }

    private static String describe(Pod pod) {
        Optional<PodCondition> unscheduled = condition(pod, "PodScheduled", "False");
        if (unscheduled.isPresent()) {
            return "cannot be scheduled: " + unscheduled.get().getMessage();
        }
        List<ContainerStatus> containers = new ArrayList<>(pod.getStatus().getInitContainerStatuses());
        containers.addAll(pod.getStatus().getContainerStatuses());
        for (ContainerStatus container : containers) {
            if (container.getState() != null && container.getState().getWaiting() != null) {
                return "is not ready: " + container.getState().getWaiting().getReason();
            }
        }
        return "is not ready";
    }

    private static Optional<PodCondition> condition(Pod pod, String type, String status) {
        return pod.getStatus().getConditions().stream()
                .filter(one -> type.equals(one.getType()) && status.equals(one.getStatus()))
                .findFirst();
    }

    /**
     * Adds to a plan what happens to the pods of the claims. Controllers replace their pods at any time, so only the
     * other pods belong to its fingerprint.
     */
    void describePods(List<String> claims, Plan.Builder plan) {
        List<String> replaced = new ArrayList<>();
        for (Pod pod : Pods.mounting(pods, claims)) {
            String name = pod.getMetadata().getName();
            if (pod.getMetadata().getOwnerReferences().isEmpty()) {
                plan.change("Pod " + name, "is deleted. It has no controller, so you must create it again");
            } else {
                replaced.add(name);
            }
        }
        if (!replaced.isEmpty()) {
            plan.warning("These pods are unavailable until their volumes are ready: " + String.join(", ", replaced));
        }
    }
}
