package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bowline.applications.helm.ObjectKey;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.ObjectIndex;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a revision's pods. Helm's own wait is not enough: it accepts as many unready pods as an update may
 * take down, which is all of them for a DaemonSet on one node, and it ignores the update strategy {@code OnDelete}.
 *
 * <p>All methods are pure functions. The cluster's state must have the workloads as Helm has written them.
 */
public record Rollout(ClusterState cluster, List<Node> nodes, Rendered chart) {
    private static final Set<String> OTHER_POD_OWNERS = Set.of("Pod", "ReplicaSet", "ReplicationController");

    /**
     * The counts in the status of a workload.
     *
     * @param observed whether they describe the current template
     * @param outdated the pods that have yet to be replaced or created
     * @param replacedOnDelete selects the outdated pods that Kubernetes does not replace automatically
     */
    private record Progress(
            boolean observed, int desired, int outdated, int available, Predicate<Pod> replacedOnDelete) {}

    /** Describes what is not ready yet, in one sentence each. The rollout is complete if there are none. */
    public List<String> pending() {
        if (cluster.isStale()) {
            return List.of("This node's view of the cluster is out of date");
        }
        List<String> pending = new ArrayList<>();
        for (Resource resource : chart.resources()) {
            if (resource.isWorkload()) {
                describe(resource).ifPresent(pending::add);
            } else if (runsPods(resource)) {
                pods(resource).stream()
                        .flatMap(pod -> pod.cause().stream())
                        .forEach(cause -> pending.add(cause.reason()));
            }
        }
        return pending;
    }

    private Optional<String> describe(Resource workload) {
        String subject = "The " + workload.kind() + " " + workload.name();
        Progress progress = progress(workload.key()).orElse(null);
        if (progress == null) {
            return Optional.of(subject + " does not exist");
        }
        if (!progress.observed()) {
            return Optional.of(subject + " has not been processed by Kubernetes");
        }
        if (progress.outdated() > 0) {
            return Optional.of(subject + " has not updated all of its pods");
        }
        // The status lags behind a pod that has just crashed, and only the status allows for minReadySeconds.
        List<PodState> pods = pods(workload);
        long ready = Math.min(
                progress.available(), pods.stream().filter(PodState::isReady).count());
        return ready < progress.desired() && !lacksOnlyLostPods(workload, pods)
                ? Optional.of("%s has %d of %d ready pods".formatted(subject, ready, progress.desired()))
                : Optional.empty();
    }

    /** A DaemonSet that tolerates every taint still counts a lost host, and cannot run that pod elsewhere. */
    private static boolean lacksOnlyLostPods(Resource workload, List<PodState> pods) {
        return workload.kind().equals("DaemonSet")
                && pods.stream().anyMatch(PodState::lost)
                && pods.stream().anyMatch(PodState::isReady)
                && pods.stream().allMatch(pod -> pod.lost() || pod.isReady());
    }

    /**
     * Returns the pods to delete now, because their workloads have the update strategy {@code OnDelete}. A ready pod is
     * returned only while all others of its workload are ready.
     */
    public List<Pod> podsToReplace() {
        List<Pod> next = new ArrayList<>();
        for (Resource workload : cluster.isStale() ? List.<Resource>of() : chart.workloads()) {
            progress(workload.key())
                    .filter(progress -> progress.observed() && progress.outdated() > 0)
                    .flatMap(progress -> nextPod(progress, pods(workload)))
                    .ifPresent(next::add);
        }
        return next;
    }

    private static Optional<Pod> nextPod(Progress progress, List<PodState> pods) {
        if (pods.stream().anyMatch(pod -> pod.pod().isMarkedForDeletion() && !pod.lost())) {
            return Optional.empty();
        }
        long ready = pods.stream().filter(PodState::isReady).count();
        boolean allReady = Math.min(ready, progress.available()) >= progress.desired();
        return pods.stream()
                .filter(pod -> !pod.lost() && progress.replacedOnDelete().test(pod.pod()))
                .filter(pod -> allReady || !pod.isReady())
                .max(Comparator.comparing(PodState::name)) // the first pod of a StatefulSet is often its primary
                .map(PodState::pod);
    }

    /** Returns the restart count of each pod, by uid, that is ready without having passed a readiness probe. */
    public Map<String, Integer> unprobedPods() {
        Map<String, Integer> restarts = new HashMap<>();
        for (Resource resource : chart.resources()) {
            if (resource.unprobed() && runsPods(resource)) {
                pods(resource).stream()
                        .filter(PodState::isReady)
                        .map(PodState::pod)
                        .forEach(pod -> restarts.put(
                                pod.getMetadata().getUid(), PodDiagnosis.of(pod).restarts()));
            }
        }
        return restarts;
    }

    private static boolean runsPods(Resource resource) {
        return resource.isWorkload() || (!resource.hook() && OTHER_POD_OWNERS.contains(resource.kind()));
    }

    /** Omits evicted pods, which remain after their replacement. */
    private List<PodState> pods(Resource owner) {
        return cluster.pods().in(owner.namespace()).stream()
                .map(pod -> PodState.of(pod, nodes))
                .filter(pod -> pod.owner().equals(owner.key()))
                .filter(pod -> owner.kind().equals("Pod")
                        || !"Failed".equals(pod.pod().getStatus().getPhase()))
                .toList();
    }

    /** Returns the generation of a workload, or 0 if it does not exist. */
    public long generation(ObjectKey workload) {
        return cached(workload)
                .map(found -> found.getMetadata().getGeneration())
                .orElse(0L);
    }

    private Optional<? extends HasMetadata> cached(ObjectKey workload) {
        ObjectIndex<? extends HasMetadata> index = switch (workload.kind()) {
            case "Deployment" -> cluster.deployments();
            case "StatefulSet" -> cluster.statefulSets();
            case "DaemonSet" -> cluster.daemonSets();
            default -> throw new IllegalArgumentException(workload + " is not a workload");
        };
        return index.get(workload.namespace(), workload.name());
    }

    private Optional<Progress> progress(ObjectKey workload) {
        return cached(workload).map(found -> {
            if (found instanceof Deployment deployment) {
                return progress(deployment);
            }
            return found instanceof StatefulSet set ? progress(set) : progress((DaemonSet) found);
        });
    }

    private static Progress progress(Deployment deployment) {
        DeploymentStatus status = deployment.getStatus();
        int desired = count(deployment.getSpec().getReplicas());
        return new Progress(
                isObserved(deployment, status.getObservedGeneration()),
                desired,
                Math.max(desired, count(status.getReplicas())) - count(status.getUpdatedReplicas()),
                count(status.getAvailableReplicas()),
                pod -> false);
    }

    /** The pods below a partition keep their template, because the chart asks for that. */
    private static Progress progress(StatefulSet set) {
        StatefulSetStatus status = set.getStatus();
        StatefulSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
        int desired = count(set.getSpec().getReplicas());
        return new Progress(
                isObserved(set, status.getObservedGeneration()),
                desired,
                desired - partition(set) - count(status.getUpdatedReplicas()),
                count(status.getAvailableReplicas()),
                outdatedPods(strategy.getType(), "controller-revision-hash", status.getUpdateRevision()));
    }

    /** The status of a DaemonSet does not name its revision, but its controller labels the pods with this number. */
    private static Progress progress(DaemonSet set) {
        DaemonSetStatus status = set.getStatus();
        String template = set.getMetadata().getAnnotations().get("deprecated.daemonset.template.generation");
        int desired = count(status.getDesiredNumberScheduled());
        return new Progress(
                isObserved(set, status.getObservedGeneration()),
                desired,
                desired - count(status.getUpdatedNumberScheduled()),
                count(status.getNumberAvailable()),
                outdatedPods(set.getSpec().getUpdateStrategy().getType(), "pod-template-generation", template));
    }

    private static Predicate<Pod> outdatedPods(String strategy, String label, @Nullable String current) {
        return pod -> strategy.equals("OnDelete")
                && current != null
                && !current.equals(pod.getMetadata().getLabels().get(label));
    }

    /** Returns the number of pods that an update leaves unchanged. */
    static int partition(StatefulSet set) {
        StatefulSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
        return strategy.getRollingUpdate() == null
                ? 0
                : count(strategy.getRollingUpdate().getPartition());
    }

    static boolean isObserved(HasMetadata workload, @Nullable Long observedGeneration) {
        return Objects.equals(workload.getMetadata().getGeneration(), observedGeneration);
    }

    /** Kubernetes omits a count of zero. */
    private static int count(@Nullable Integer value) {
        return value == null ? 0 : value;
    }
}
