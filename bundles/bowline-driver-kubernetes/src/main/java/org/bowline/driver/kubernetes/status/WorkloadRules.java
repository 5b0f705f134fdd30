package org.bowline.driver.kubernetes.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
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
final class WorkloadRules {
    private WorkloadRules() {}

    /** Lists StatefulSets first, because a database that is down usually causes the other problems. */
    static List<Workload> list(ClusterState state) {
        List<Workload> workloads = new ArrayList<>();
        for (StatefulSet set : state.statefulSets().all()) {
            workloads.add(workload(
                    set, set.getStatus().getReadyReplicas(), set.getSpec().getReplicas()));
        }
        for (Deployment deployment : state.deployments().all()) {
            workloads.add(workload(
                    deployment,
                    deployment.getStatus().getReadyReplicas(),
                    deployment.getSpec().getReplicas()));
        }
        for (DaemonSet set : state.daemonSets().all()) {
            workloads.add(workload(
                    set, set.getStatus().getNumberReady(), set.getStatus().getDesiredNumberScheduled()));
        }
        return workloads;
    }

    /** Kubernetes omits a count that is zero. */
    private static Workload workload(HasMetadata object, @Nullable Integer ready, @Nullable Integer desired) {
        return new Workload(
                object.getKind(),
                KubernetesObjects.fullName(object),
                Objects.requireNonNullElse(ready, 0),
                Objects.requireNonNullElse(desired, 0));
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
                            "Choose another port.")));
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
