package org.bowline.driver.kubernetes.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.controller.LoadBalancers;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Workload;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;

/** Derives the state of the workloads and of their Services. */
public final class WorkloadRules {
    private final ClusterState state;
    private final List<String> lost; // node names

    private WorkloadRules(ClusterState state, List<String> lost) {
        this.state = state;
        this.lost = lost;
    }

    /**
     * Lists StatefulSets first, because a database that is down usually causes the other problems.
     *
     * @param lost the names of the nodes whose pods do not count, although a workload's status may still include them
     */
    public static List<Workload> list(ClusterState state, List<String> lost) {
        WorkloadRules rules = new WorkloadRules(state, lost);
        List<Workload> workloads = new ArrayList<>();
        for (StatefulSet set : state.statefulSets().all()) {
            int ready = rules.countReady(
                    set, set.getSpec().getSelector(), set.getStatus().getReadyReplicas());
            workloads.add(workload(set, ready, set.getSpec().getReplicas()));
        }
        for (Deployment set : state.deployments().all()) {
            int ready = rules.countReady(
                    set, set.getSpec().getSelector(), set.getStatus().getReadyReplicas());
            workloads.add(workload(set, ready, set.getSpec().getReplicas()));
        }
        for (DaemonSet set : state.daemonSets().all()) {
            int ready = rules.countReady(
                    set, set.getSpec().getSelector(), set.getStatus().getNumberReady());
            workloads.add(workload(set, ready, set.getStatus().getDesiredNumberScheduled()));
        }
        return workloads;
    }

    /**
     * Only the controller manager updates the reported count, and it may have been on a lost host. So while a host is
     * lost, the pods are counted too. Kubernetes omits a count that is zero.
     */
    private int countReady(HasMetadata workload, LabelSelector selector, @Nullable Integer reported) {
        int count = Objects.requireNonNullElse(reported, 0);
        if (lost.isEmpty()) {
            return count;
        }
        long ready = state.pods().in(workload.getMetadata().getNamespace()).stream()
                .filter(pod -> KubernetesObjects.hasLabels(pod, selector.getMatchLabels()))
                .filter(pod -> Readiness.isPodReady(pod)
                        && !lost.contains(pod.getSpec().getNodeName()))
                .count();
        return (int) Math.min(count, ready);
    }

    private static Workload workload(HasMetadata object, int ready, @Nullable Integer desired) {
        return new Workload(
                object.getKind(), KubernetesObjects.fullName(object), ready, Objects.requireNonNullElse(desired, 0));
    }

    static List<Reason> problems(List<Workload> workloads, ClusterState state) {
        List<Reason> problems = new ArrayList<>();
        for (Workload workload : workloads) {
            if (workload.ready() < workload.desired()) {
                problems.add(notReady(workload));
            }
        }
        for (Service service : state.services().all()) {
            LoadBalancers.conflictOf(service)
                    .ifPresent(conflict -> problems.add(new Reason(
                            "The Service " + KubernetesObjects.fullName(service) + " has no address. " + conflict,
                            "Choose another port, or add an address to the cluster's address pool.")));
        }
        return problems;
    }

    private static Reason notReady(Workload workload) {
        String namespace = workload.name().substring(0, workload.name().indexOf('/'));
        String state = workload.ready() == 0 ? "down" : "degraded";
        return new Reason(
                "The %s %s is %s: %d of %d pods are ready"
                        .formatted(workload.kind(), workload.name(), state, workload.ready(), workload.desired()),
                "For details, run: bowline kubectl describe pods --namespace " + namespace);
    }
}
