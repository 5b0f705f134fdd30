package org.bowline.applications.operation;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.status.PodRollout;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.operation.StepAttempt;
import org.bowline.driver.kubernetes.api.KubernetesAccess;

/** Waits until a {@link PodRollout} is complete, and replaces the pods that Kubernetes does not. Use it only once. */
final class RolloutWait {
    /** Long enough for a kubelet to report a container that exits at once. */
    static final Duration MIN_UPTIME = Duration.ofSeconds(5);

    private final KubernetesAccess kubernetes;
    private final Rendered chart;
    private final LongSupplier nanoTime;
    private final Map<ObjectKey, Long> generations = new HashMap<>();
    private final Set<String> replaced = new HashSet<>(); // uids
    private List<String> pending = List.of();
    private Map<String, Integer> unprobed = Map.of();
    private long unchangedSince; // nanoTime

    RolloutWait(KubernetesAccess kubernetes, Rendered chart, LongSupplier nanoTime) {
        this.kubernetes = kubernetes;
        this.chart = chart;
        this.nanoTime = nanoTime;
    }

    /**
     * Call this after Helm has finished. Blocks for up to the timeout and {@link #MIN_UPTIME}, which is added again for
     * each replaced pod.
     *
     * @return what is not ready; empty if the rollout is complete
     */
    List<String> await(Duration timeout, StepAttempt attempt) throws IOException {
        Workloads live = new Workloads(kubernetes.api());
        for (Rendered.Resource workload : chart.workloads()) {
            generations.put(workload.key(), live.generation(workload.key()));
        }
        long deadline = nanoTime.getAsLong() + timeout.plus(MIN_UPTIME).toNanos();
        attempt.await(() -> {
            pending = advance();
            return pending.isEmpty() || nanoTime.getAsLong() - deadline >= replaced.size() * MIN_UPTIME.toNanos();
        });
        return pending;
    }

    private List<String> advance() throws IOException {
        PodRollout rollout = new PodRollout(kubernetes.state(), kubernetes.nodes(), chart);
        if (generations.entrySet().stream().anyMatch(one -> rollout.generation(one.getKey()) < one.getValue())) {
            return List.of("This node's view of the cluster lacks the new revision");
        }
        Map<String, Integer> running = rollout.unprobedPods();
        if (!running.equals(unprobed)) {
            unprobed = running;
            unchangedSince = nanoTime.getAsLong();
        }
        boolean settled = running.isEmpty() || nanoTime.getAsLong() - unchangedSince >= MIN_UPTIME.toNanos();
        for (Pod pod : rollout.podsToReplace(settled)) {
            new Workloads(kubernetes.api()).deleteIfUnchanged(pod);
            replaced.add(pod.getMetadata().getUid());
        }
        List<String> unready = rollout.pending();
        return !unready.isEmpty() || settled ? unready : List.of("A container without a readiness probe has restarted");
    }
}
