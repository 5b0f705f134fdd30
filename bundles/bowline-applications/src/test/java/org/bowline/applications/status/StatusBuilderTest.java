package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bowline.api.MemoryBudget;
import org.bowline.api.identity.HostId;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application;
import org.bowline.applications.values.Values;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Volume;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class StatusBuilderTest {
    @AutoClose
    private static final MemoryBudget BUDGET = MemoryBudget.open("The input");

    private static final String READY = "{phase: Running, conditions: [{type: Ready, status: 'True'}]}";
    private static final String STARTING = "{phase: Running}";
    private static final String CRASHING =
            "{phase: Running, containerStatuses: [{name: main, lastState: {terminated: {exitCode: 1}}}]}";
    private static final Revision REVISION = new Revision(
            1,
            "shop",
            "1.0.0",
            "",
            "",
            Values.NONE,
            rendered("{kind: Deployment, metadata: {name: web}}\n---\n{kind: StatefulSet, metadata: {name: db}}"));

    private static Rendered rendered(String yaml) {
        try {
            return Rendered.parse(new StringReader(yaml), "shop", BUDGET);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final HostId lostHost = new TestIdentity().id();
    private final List<Node> nodes = List.of(
            new Node("a", new TestIdentity().id(), "a", "192.0.2.1", false, true, true),
            new Node("b", lostHost, "b", "192.0.2.2", true, false, true));
    private final List<PodState> pods = new ArrayList<>();

    private void pod(String kind, String owner, String node, String status) throws IOException {
        pods.add(PodState.of(Values.parse("""
                        metadata:
                          namespace: shop
                          name: %2$s-0
                          creationTimestamp: 2026-01-01T00:00:00Z
                          labels: {controller-revision-hash: old}
                          ownerReferences: [{kind: %1$s, name: %2$s}]
                        spec: {nodeName: '%3$s', volumes: [{persistentVolumeClaim: {claimName: data-%2$s-0}}]}
                        status: %4$s
                        """.formatted(kind, owner, node, status), BUDGET), nodes));
    }

    private StatusBuilder builder() throws IOException {
        JsonNode workload = Values.parse(
                "{spec: {replicas: 1, updateStrategy: {type: RollingUpdate}}, status: {currentRevision: old, updateRevision: new}}",
                BUDGET);
        ClusterSnapshot cluster = new ClusterSnapshot(
                nodes,
                List.of(new Volume("pvc-1", "shop/data-db-0", lostHost, "b", 1)),
                Map.of("Deployment shop/web", workload, "StatefulSet shop/db", workload),
                pods);
        return new StatusBuilder(
                cluster, Application.of("cluster", new ReleaseName("shop", "shop")), REVISION, REVISION, true);
    }

    @Test
    void aPodOnALostHostIsNotReadyAndThatHostIsTheFirstCause() throws IOException {
        pod("Deployment", "web", "a", CRASHING);
        pod("StatefulSet", "db", "b", READY);

        ApplicationStatus status = builder().status("shop");

        assertThat(status.health()).isEqualTo(Health.DOWN);
        assertThat(status.ready()).isZero();
        assertThat(status.problems().get(0).detail()).startsWith("b ").contains("db-0");
    }

    @Test
    void anEvictedPodThatHasBeenReplacedIsNoProblem() throws IOException {
        pod("StatefulSet", "db", "a", READY);
        pod("Deployment", "web", "a", READY);
        pod("Deployment", "web", "a", "{phase: Failed, containerStatuses: [{state: {terminated: {exitCode: 137}}}]}");

        assertThat(builder().status("shop").health()).isEqualTo(Health.HEALTHY);
    }

    @Test
    void theApplicationIsDownIfAnOperatorsPodsAre() throws IOException {
        pod("StatefulSet", "db", "a", READY);
        pod("Deployment", "web", "a", READY);
        pod("Cluster", "queue", "a", CRASHING);

        assertThat(builder().status("shop").health()).isEqualTo(Health.DOWN);
    }

    @Test
    void anOutdatedPodIsStuckOnlyIfItIsBroken() throws IOException {
        pod("StatefulSet", "db", "a", STARTING);
        assertThat(builder().stuckPods()).isEmpty();

        pods.clear();
        pod("StatefulSet", "db", "a", CRASHING);
        assertThat(builder().stuckPods()).containsExactly("/api/v1/namespaces/shop/pods/db-0");
    }
}
