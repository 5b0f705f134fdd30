package org.bowline.graphs.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.graphs.store.Metric;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ApplicationSamplerTest {
    private static final List<Pod> PODS =
            List.of(pod("web", "a", "Running"), pod("db", "b", "Running"), pod("job", "a", "Succeeded"));

    private final Map<String, String> summaries = new HashMap<>();
    private final Set<String> lost = new HashSet<>();
    private Duration cacheAge = Duration.ZERO;
    private Optional<Metric> state = Optional.of(Metric.HEALTHY);

    private final KubernetesAccess kubernetes = TestServices.proxy(
            KubernetesAccess.class,
            (self, method, arguments) -> method.getName().equals("state")
                    ? ClusterState.of(PODS).withAge(cacheAge)
                    : Stream.of("a", "b").map(this::node).toList());

    private final ApplicationSampler sampler = new ApplicationSampler(kubernetes, node -> {
        if (!summaries.containsKey(node)) {
            throw new IOException("no response");
        }
        return ("{\"pods\": [" + summaries.get(node) + "]}").getBytes(UTF_8);
    });

    private KubernetesAccess.Node node(String name) {
        return new KubernetesAccess.Node(name, FakeClusters.BETA, "host-" + name, "", lost.contains(name), true, true);
    }

    private static Pod pod(String name, String node, String phase) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .withUid("uid-" + name)
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .endSpec()
                .withNewStatus()
                .withPhase(phase)
                .endStatus()
                .build();
    }

    /** The pod's recent usage is always a quarter of a core. */
    private static String stats(String pod, long second, long cpuSeconds, long memory) {
        return """
                {"podRef": {"name": "%s", "namespace": "shop", "uid": "uid-%s"},
                 "cpu": {"time": "%s", "usageNanoCores": 250000000, "usageCoreNanoSeconds": %d},
                 "memory": {"usageBytes": 999999, "workingSetBytes": %d}}
                """.formatted(pod, pod, Instant.ofEpochSecond(second), cpuSeconds * 1_000_000_000, memory);
    }

    private ApplicationSampler.Sample sample() throws InterruptedException {
        List<PodName> pods = Stream.of("web", "db", "job")
                .map(name -> new PodName("shop", name))
                .toList();
        return sampler.sample(List.of(new ObservedApplication("shop@shop", state, pods)))
                .get("shop@shop");
    }

    @BeforeEach
    void report() {
        summaries.put("a", stats("web", 1000, 10, 100));
        summaries.put("b", stats("db", 1000, 10, 200));
    }

    @Test
    void theRunningPodsAreAddedUp() throws InterruptedException {
        ApplicationSampler.Sample sample = sample();

        assertThat(sample.values())
                .isEqualTo(Map.of(Metric.HEALTHY, 100.0, Metric.CPU_CORES, 0.5, Metric.MEMORY, 300.0));
        assertThat(sample.pods())
                .containsExactly(
                        new PodUsage("shop", "web", "host-a", 0.25, 100),
                        new PodUsage("shop", "db", "host-b", 0.25, 200));
    }

    @Test
    void cpuIsAveragedSinceThePreviousSampleUnlessTheNodesClockWasStepped() throws InterruptedException {
        sample();
        summaries.put("a", stats("web", 1060, 130, 100));
        summaries.put("b", stats("db", 99_000_000, 130, 200));

        assertThat(sample().pods()).extracting(PodUsage::cpuCores).containsExactly(2.0, 0.25);
    }

    @Test
    void aSilentOrBrokenKubeletGivesAGapInsteadOfAPartialSum() throws InterruptedException {
        summaries.remove("b");
        assertThat(sample().values()).containsOnlyKeys(Metric.HEALTHY);

        summaries.put("b", "{{{");
        assertThat(sample().values()).containsOnlyKeys(Metric.HEALTHY);
        assertThat(sample().pods()).extracting(PodUsage::name).containsExactly("web");
    }

    @Test
    void thePodsOfALostHostUseNothing() throws InterruptedException {
        lost.add("b");

        assertThat(sample().values()).containsEntry(Metric.MEMORY, 100.0);
    }

    @Test
    void aKubeletCannotReportAnotherNodesPod() throws InterruptedException {
        summaries.put("a", stats("web", 1000, 10, 100) + "," + stats("db", 1000, 10, 7));
        summaries.put("b", "");

        assertThat(sample().pods()).extracting(PodUsage::name).containsExactly("web");
    }

    @Test
    void aStaleCacheOrAnUnknownStateGivesAGap() throws InterruptedException {
        cacheAge = ClusterState.MAX_AGE;
        assertThat(sample().values()).doesNotContainKeys(Metric.CPU_CORES, Metric.MEMORY);

        cacheAge = Duration.ZERO;
        state = Optional.empty();
        assertThat(sample().values()).isEmpty();
    }
}
