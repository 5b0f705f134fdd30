package org.bowline.graphs.source;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.graphs.store.Metric;
import org.bowline.kubernetes.client.api.ClusterState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the applications by adding up what the kubelets report about their pods. Not thread-safe. */
public final class ApplicationSampler {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationSampler.class);
    private static final Duration KUBELET_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration ALL_KUBELETS_TIMEOUT = Duration.ofSeconds(20);

    /** @param pods the running pods that were measured */
    public record Sample(Map<Metric, Double> values, List<PodUsage> pods) {}

    /** Returns a node's {@code /stats/summary}. Called concurrently. */
    interface Summaries {
        byte[] read(String node) throws IOException;
    }

    private record RunningPod(PodName name, String uid, Node node) {}

    private final KubernetesAccess kubernetes;
    private final Summaries summaries;
    private Map<String, PodStats> previous = Map.of(); // by the pod's UID

    public ApplicationSampler(KubernetesAccess kubernetes) {
        this(kubernetes, node -> Kubelets.summary(kubernetes.api(), node, KUBELET_TIMEOUT));
    }

    ApplicationSampler(KubernetesAccess kubernetes, Summaries summaries) {
        this.kubernetes = kubernetes;
        this.summaries = summaries;
    }

    /**
     * Returns a sample for each application, by its id. Blocks on the kubelets for up to 20 s. CPU and memory are
     * omitted unless every running pod was measured, because a partial sum would look like a drop in usage.
     */
    public Map<String, Sample> sample(List<ObservedApplication> applications) throws InterruptedException {
        Map<String, List<RunningPod>> running = runningPods(applications);
        Map<String, PodStats> current =
                measure(running.values().stream().flatMap(List::stream).toList());
        Map<String, Sample> samples = new LinkedHashMap<>();
        for (ObservedApplication application : applications) {
            Map<Metric, Double> values = new EnumMap<>(Metric.class);
            application.state().ifPresent(state -> values.put(state, 100.0));
            List<RunningPod> pods = running.get(application.id());
            List<PodUsage> usage = pods == null ? List.of() : usage(pods, current);
            if (pods != null && usage.size() == pods.size()) {
                values.put(
                        Metric.CPU_CORES,
                        usage.stream().mapToDouble(PodUsage::cpuCores).sum());
                values.put(
                        Metric.MEMORY,
                        usage.stream().mapToDouble(PodUsage::memoryBytes).sum());
            }
            samples.put(application.id(), new Sample(values, usage));
        }
        previous = current;
        return samples;
    }

    /** Omits the applications whose pods are unknown. A pod on a lost host does not run. */
    private Map<String, List<RunningPod>> runningPods(List<ObservedApplication> applications) {
        Map<String, List<RunningPod>> running = new HashMap<>();
        try {
            ClusterState state = kubernetes.state();
            Map<String, Node> nodes = new HashMap<>();
            kubernetes.nodes().stream().filter(node -> !node.lost()).forEach(node -> nodes.put(node.name(), node));
            for (ObservedApplication application : applications) {
                if (!state.isStale() && application.state().isPresent()) {
                    List<RunningPod> pods = application.pods().stream()
                            .flatMap(name -> ifRunning(name, state, nodes).stream())
                            .toList();
                    running.put(application.id(), pods);
                }
            }
        } catch (IOException e) {
            LOG.trace("This host does not know the pods, so the applications' graphs get a gap: {}", e.toString());
        }
        return running;
    }

    private static Optional<RunningPod> ifRunning(PodName name, ClusterState state, Map<String, Node> nodes) {
        Optional<Pod> running = state.pods()
                .get(name.namespace(), name.name())
                .filter(pod -> pod.getStatus() != null
                        && "Running".equals(pod.getStatus().getPhase()));
        return running.flatMap(
                pod -> Optional.ofNullable(nodes.get(pod.getSpec().getNodeName()))
                        .map(node -> new RunningPod(name, pod.getMetadata().getUid(), node)));
    }

    /** Accepts a pod's statistics only from its own node, so that a hostile kubelet cannot falsify other pods. */
    private Map<String, PodStats> measure(List<RunningPod> pods) throws InterruptedException {
        Map<String, Set<String>> uidsByNode = pods.stream()
                .collect(Collectors.groupingBy(
                        pod -> pod.node().name(), Collectors.mapping(RunningPod::uid, Collectors.toSet())));
        Map<String, Map<String, PodStats>> byNode =
                FanOut.ask(List.copyOf(uidsByNode.keySet()), ALL_KUBELETS_TIMEOUT, node -> {
                    Map<String, PodStats> reported = PodStats.parse(summaries.read(node));
                    reported.keySet().retainAll(uidsByNode.getOrDefault(node, Set.of()));
                    return reported;
                });
        Map<String, PodStats> all = new HashMap<>();
        byNode.values().forEach(all::putAll);
        return all;
    }

    private List<PodUsage> usage(List<RunningPod> pods, Map<String, PodStats> current) {
        List<PodUsage> usage = new ArrayList<>();
        for (RunningPod pod : pods) {
            PodStats stats = current.get(pod.uid());
            double cores = stats == null ? Double.NaN : stats.coresSince(previous.get(pod.uid()));
            if (stats != null && !Double.isNaN(cores)) {
                usage.add(new PodUsage(
                        pod.name().namespace(), pod.name().name(), pod.node().hostName(), cores, stats.memoryBytes()));
            }
        }
        return usage;
    }
}
