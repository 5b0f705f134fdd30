package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * Finds the broken pods of StatefulSets whose template has changed. Kubernetes waits forever for such a pod to become
 * ready before it replaces it (kubernetes/kubernetes#67250), which would block every rollback.
 */
public final class StuckPods {
    private StuckPods() {}

    /** Returns the pods of the chart's StatefulSets that must be deleted, or none if the cache is stale. Pure. */
    public static List<Pod> find(ClusterState cluster, List<Node> nodes, Rendered chart) {
        if (cluster.isStale()) {
            return List.of();
        }
        List<Pod> stuck = new ArrayList<>();
        for (Resource resource : chart.ofKind("StatefulSet")) {
            Optional<StatefulSet> set = cluster.statefulSets().get(resource.namespace(), resource.name());
            if (set.isEmpty() || !hasCurrentStatus(set.get()) || !replacesAllPods(set.get())) {
                continue;
            }
            for (Pod pod : cluster.pods().in(resource.namespace())) {
                PodState state = PodState.of(pod, nodes);
                if (state.owner().equals(resource.key())
                        && isStuck(state, set.get().getStatus())) {
                    stuck.add(pod);
                }
            }
        }
        return stuck;
    }

    /** The controller creates the pods of a new template before it names their revision in the status. */
    private static boolean hasCurrentStatus(StatefulSet set) {
        return WorkloadProgress.of(set).observed();
    }

    private static boolean replacesAllPods(StatefulSet set) {
        return set.getSpec().getUpdateStrategy().getType().equals("RollingUpdate")
                && WorkloadProgress.partition(set) == 0;
    }

    private static boolean isStuck(PodState pod, StatefulSetStatus set) {
        String revision = pod.pod().getMetadata().getLabels().getOrDefault("controller-revision-hash", "");
        boolean outdated = set.getUpdateRevision() != null && !revision.equals(set.getUpdateRevision());
        Optional<Cause> cause = pod.cause();
        if (!outdated || cause.isEmpty() || pod.lost()) {
            return false;
        }
        // A pod of the last good revision may simply be slow to start, as a recovering database is.
        return cause.get().isDefect() || !revision.equals(set.getCurrentRevision());
    }
}
