package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.base.application.ObjectKey;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * The progress of a revision's pods. Helm's own wait is not enough: it accepts as many unready pods as an update may
 * take down, which is all of them for a DaemonSet on one node, and it ignores the update strategy {@code OnDelete}.
 *
 * <p>All methods are pure functions. The cluster's state must have the workloads as Helm has written them.
 */
public final class PodRollout {
    /** The annotation of a workload that a user has stopped. Its value is the number of replicas to start. */
    public static final String STOPPED = "bowline.io/stopped";

    private static final Set<String> OTHER_POD_OWNERS = Set.of("Pod", "ReplicaSet", "ReplicationController");

    private final ClusterState cluster;
    private final Rendered chart;
    private final Map<ObjectKey, List<PodState>> podsByOwner;

    public PodRollout(ClusterState cluster, List<Node> nodes, Rendered chart) {
        this.cluster = cluster;
        this.chart = chart;
        podsByOwner = chart.resources().stream()
                .filter(PodRollout::runsPods)
                .map(Resource::namespace)
                .distinct()
                .flatMap(namespace -> cluster.pods().in(namespace).stream())
                .map(pod -> PodState.of(pod, nodes))
                .collect(Collectors.groupingBy(PodState::owner));
    }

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
        PublishedIngress.of(chart, cluster).forEach(ingress -> ingress.pending().ifPresent(pending::add));
        return pending;
    }

    /** Returns whether a user has stopped any of the workloads. */
    public boolean hasStoppedWorkloads() {
        return chart.workloads().stream()
                .flatMap(workload -> WorkloadProgress.of(cluster, workload.key()).stream())
                .anyMatch(WorkloadProgress::stopped);
    }

    /**
     * Returns whether a workload is {@linkplain Resource#heldBack held back}, although the chart does not ask for that.
     */
    public boolean isHeldBackManually(ObjectKey key) {
        return chart.workloads().stream()
                .filter(workload -> workload.key().equals(key) && !workload.heldBack())
                .anyMatch(workload -> isPaused(workload) || hasPartition(workload));
    }

    private boolean hasPartition(Resource workload) {
        return workload.kind().equals("StatefulSet")
                && cluster.statefulSets()
                        .get(workload.namespace(), workload.name())
                        .filter(set -> WorkloadProgress.partition(set) > 0)
                        .isPresent();
    }

    /** Describes what has not stopped yet, in one sentence each. Pods on a lost host stop when it returns. */
    public List<String> stillRunning() {
        if (cluster.isStale()) {
            return List.of("This node's view of the cluster is out of date");
        }
        List<String> running = new ArrayList<>();
        for (Resource workload : chart.workloads()) {
            boolean stopped = WorkloadProgress.of(cluster, workload.key())
                    .map(progress -> progress.observed() && progress.stopped())
                    .orElse(true);
            if (!stopped || pods(workload).stream().anyMatch(pod -> !pod.lost())) {
                running.add("The " + workload.kind() + " " + workload.name() + " still has pods");
            }
        }
        return running;
    }

    /** Returns the sorted names of a namespace's ready pods that none of the chart's workloads owns. */
    public List<String> otherPods(String namespace) {
        Set<ObjectKey> own = chart.workloads().stream().map(Resource::key).collect(Collectors.toSet());
        return podsByOwner.entrySet().stream()
                .filter(owner -> owner.getKey().namespace().equals(namespace) && !own.contains(owner.getKey()))
                .flatMap(owner -> owner.getValue().stream())
                .filter(PodState::isReady)
                .map(PodState::name)
                .sorted()
                .toList();
    }

    private Optional<String> describe(Resource workload) {
        String subject = "The " + workload.kind() + " " + workload.name();
        WorkloadProgress progress = WorkloadProgress.of(cluster, workload.key()).orElse(null);
        if (progress == null) {
            return Optional.of(subject + " does not exist");
        }
        if (!progress.observed()) {
            return Optional.of(subject + " has not been processed by Kubernetes");
        }
        if (progress.outdated() > 0) {
            return Optional.of(subject
                    + (isPaused(workload)
                            ? " is paused, so it cannot update its pods"
                            : " has not updated all of its pods"));
        }
        // The status lags behind a pod that has just crashed, and only the status allows for minReadySeconds.
        List<PodState> pods = pods(workload);
        long ready = Math.min(
                progress.available(), pods.stream().filter(PodState::isReady).count());
        return ready < progress.desired() && !lacksOnlyLostPods(workload, pods)
                ? Optional.of("%s has %d of %d ready pods".formatted(subject, ready, progress.desired()))
                : Optional.empty();
    }

    private boolean isPaused(Resource workload) {
        return workload.kind().equals("Deployment")
                && cluster.deployments()
                        .get(workload.namespace(), workload.name())
                        .filter(deployment ->
                                Boolean.TRUE.equals(deployment.getSpec().getPaused()))
                        .isPresent();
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
     *
     * @param settled whether the {@link #unprobedPods} have been up for long enough to count as ready
     */
    public List<Pod> podsToReplace(boolean settled) {
        List<Pod> next = new ArrayList<>();
        for (Resource workload : cluster.isStale() ? List.<Resource>of() : chart.workloads()) {
            WorkloadProgress.of(cluster, workload.key())
                    .filter(progress -> progress.observed() && progress.outdated() > 0)
                    .flatMap(progress -> nextPod(progress, pods(workload), settled))
                    .ifPresent(next::add);
        }
        return next;
    }

    private static Optional<Pod> nextPod(WorkloadProgress progress, List<PodState> pods, boolean settled) {
        if (pods.stream().anyMatch(pod -> pod.pod().isMarkedForDeletion() && !pod.lost())) {
            return Optional.empty();
        }
        long ready = pods.stream().filter(PodState::isReady).count();
        boolean allReady = settled && Math.min(ready, progress.available()) >= progress.desired();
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
        return podsByOwner.getOrDefault(owner.key(), List.of()).stream()
                .filter(pod -> owner.kind().equals("Pod")
                        || !"Failed".equals(pod.pod().getStatus().getPhase()))
                .toList();
    }

    /** Returns the generation of a workload, or 0 if it does not exist. */
    public long generation(ObjectKey workload) {
        return WorkloadProgress.of(cluster, workload)
                .map(WorkloadProgress::generation)
                .orElse(0L);
    }
}
