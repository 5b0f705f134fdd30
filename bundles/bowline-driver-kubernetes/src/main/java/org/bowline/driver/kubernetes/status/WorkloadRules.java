package org.bowline.driver.kubernetes.status;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.controller.LoadBalancers;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Workload;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.HelmAnnotations;
import org.jspecify.annotations.Nullable;

/** Derives the state of the workloads and of their Services. */
public final class WorkloadRules {
    private static final String SYSTEM = "kube-system";
    private static final Comparator<String> BY_REVISION = // the names of a release's Secrets end with its number
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());
    private static final Duration STARTUP = Duration.ofMinutes(5); // Helm's default timeout
    private static final Set<String> NORMAL_WAITS = Set.of("ContainerCreating", "PodInitializing");

    private record Found(HasMetadata object, LabelSelector selector, Workload workload) {}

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
        return new WorkloadRules(state, lost)
                .all().stream().map(Found::workload).toList();
    }

    private List<Found> all() {
        List<Found> all = new ArrayList<>();
        for (StatefulSet set : state.statefulSets().all()) {
            var spec = set.getSpec();
            all.add(found(set, spec.getSelector(), set.getStatus().getReadyReplicas(), spec.getReplicas()));
        }
        for (Deployment set : state.deployments().all()) {
            var spec = set.getSpec();
            all.add(found(set, spec.getSelector(), set.getStatus().getReadyReplicas(), spec.getReplicas()));
        }
        for (DaemonSet set : state.daemonSets().all()) {
            var status = set.getStatus();
            all.add(found(
                    set, set.getSpec().getSelector(), status.getNumberReady(), status.getDesiredNumberScheduled()));
        }
        return all;
    }

    private Found found(
            HasMetadata object, LabelSelector selector, @Nullable Integer ready, @Nullable Integer desired) {
        Workload workload = new Workload(
                object.getKind(),
                KubernetesObjects.fullName(object),
                countReady(object, selector, ready),
                Objects.requireNonNullElse(desired, 0));
        return new Found(object, selector, workload);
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
        long ready = podsOf(workload, selector).stream()
                .filter(pod -> Readiness.isPodReady(pod)
                        && !lost.contains(pod.getSpec().getNodeName()))
                .count();
        return (int) Math.min(count, ready);
    }

    private List<Pod> podsOf(HasMetadata workload, LabelSelector selector) {
        return state.pods().in(workload.getMetadata().getNamespace()).stream()
                .filter(pod -> KubernetesObjects.hasLabels(pod, selector.getMatchLabels()))
                .toList();
    }

    /**
     * Returns whether a workload lacks pods only because they are being started or removed. That is normal work, unless
     * the cluster itself depends on the workload or has lost a node.
     */
    private boolean isChanging(Found found, Instant now) {
        HasMetadata object = found.object();
        if (isLeaving(object, now)) {
            return true;
        }
        // Traefik is created during the installation that first needs it.
        boolean isFirstStart = object.getMetadata().getName().equals(Traefik.NAME) && isNew(object, now);
        if (!lost.isEmpty() || (object.getMetadata().getNamespace().equals(SYSTEM) && !isFirstStart)) {
            return false;
        }
        List<Pod> pods = podsOf(object, found.selector());
        List<Pod> unready = pods.stream()
                .filter(pod -> !Readiness.isPodReady(pod) && !isLeaving(pod, now))
                .toList();
        if (!unready.stream().allMatch(pod -> isNew(pod, now) && isStarting(pod))) {
            return false;
        }
        // A pod that cannot be created, for example because of a quota, leaves nothing recent behind.
        return isNew(object, now) || pods.stream().anyMatch(pod -> isNew(pod, now) || isLeaving(pod, now));
    }

    private static boolean isNew(HasMetadata object, Instant now) {
        return isRecent(object.getMetadata().getCreationTimestamp(), now);
    }

    private static boolean isLeaving(HasMetadata object, Instant now) {
        return isRecent(object.getMetadata().getDeletionTimestamp(), now);
    }

    private static boolean isRecent(@Nullable String timestamp, Instant now) {
        return timestamp != null
                && Duration.between(Instant.parse(timestamp), now).abs().compareTo(STARTUP) < 0;
    }

    private static boolean isStarting(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream()))
                .noneMatch(WorkloadRules::hasFailed);
    }

    private static boolean hasFailed(ContainerStatus container) {
        boolean stuck = Optional.ofNullable(container.getState())
                .map(ContainerState::getWaiting)
                .map(ContainerStateWaiting::getReason)
                .filter(reason -> !NORMAL_WAITS.contains(reason))
                .isPresent();
        return stuck || Objects.requireNonNullElse(container.getRestartCount(), 0) > 0;
    }

    /** @param lost as for {@link #list} */
    static List<Reason> problems(ClusterState state, List<String> lost, Instant now) {
        WorkloadRules rules = new WorkloadRules(state, lost);
        List<Reason> problems = new ArrayList<>();
        for (Found found : rules.all()) {
            boolean lacksPods = found.workload().ready() < found.workload().desired();
            if (lacksPods && !rules.isApplication(found.object()) && !rules.isChanging(found, now)) {
                problems.add(notReady(found.workload()));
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

    /** The applications module reports every Helm release, with the cause, so its problems are not the cluster's. */
    private boolean isApplication(HasMetadata workload) {
        Map<String, String> annotations = workload.getMetadata().getAnnotations();
        Map<String, String> ofRevision =
                Map.of("owner", "helm", "name", annotations.getOrDefault(HelmAnnotations.RELEASE_NAME, ""));
        boolean installed = state.secrets().in(annotations.getOrDefault(HelmAnnotations.RELEASE_NAMESPACE, "")).stream()
                .filter(secret -> KubernetesObjects.hasLabels(secret, ofRevision))
                .max(Comparator.comparing(secret -> secret.getMetadata().getName(), BY_REVISION))
                .filter(newest -> !KubernetesObjects.hasLabels(newest, Map.of("status", "uninstalled")))
                .isPresent();
        return installed && !workload.getMetadata().getNamespace().equals(SYSTEM);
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
