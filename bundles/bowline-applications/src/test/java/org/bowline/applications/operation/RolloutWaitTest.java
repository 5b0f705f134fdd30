package org.bowline.applications.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.bowline.applications.Fixtures;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.Test;

class RolloutWaitTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofSeconds(3);

    private final AtomicLong nanoTime = new AtomicLong();

    /** @param restarts the restart count of a ready pod at each second */
    private List<String> await(String container, LongUnaryOperator restarts) throws IOException {
        String declared = "{kind: Pod, metadata: {name: web, namespace: shop, uid: '1'}, spec: {containers: [%s]}}"
                .formatted(container);
        KubernetesAccess kubernetes =
                TestServices.proxy(KubernetesAccess.class, (proxy, method, arguments) -> switch (method.getName()) {
                    case "state" ->
                        withReadyPod(declared, restarts.applyAsLong(elapsed().toSeconds()));
                    case "nodes" -> List.of();
                    default -> null; // a chart without workloads needs no client
                });
        return new RolloutWait(kubernetes, Fixtures.revision(declared).rendered(), nanoTime::get)
                .await(TIMEOUT, () -> nanoTime.addAndGet(POLL.toNanos()));
    }

    private static ClusterState withReadyPod(String declared, long restarts) {
        Pod pod = Fixtures.object(Pod.class, declared);
        String status = "{conditions: [{type: Ready, status: 'True'}], containerStatuses: [{restartCount: %d}]}";
        pod.setStatus(Fixtures.object(PodStatus.class, status.formatted(restarts)));
        return ClusterState.of(pod);
    }

    private Duration elapsed() {
        return Duration.ofNanos(nanoTime.get());
    }

    @Test
    void aPodThatHasPassedItsProbeIsAcceptedAtOnce() throws IOException {
        assertThat(await("{name: main, readinessProbe: {}}", second -> 0)).isEmpty();
        assertThat(elapsed()).isEqualTo(POLL);
    }

    @Test
    void aPodWithoutAProbeMustStayUp() throws IOException {
        assertThat(await("{name: main}", second -> 1)).isEmpty();
        assertThat(elapsed()).isGreaterThanOrEqualTo(POLL.plus(RolloutWait.MIN_UPTIME));
    }

    @Test
    void aPodThatKeepsRestartingFailsAlthoughItAlwaysLooksReady() throws IOException {
        assertThat(await("{name: main}", second -> second)).hasSize(1);
        assertThat(elapsed()).isGreaterThanOrEqualTo(TIMEOUT);
    }
}
