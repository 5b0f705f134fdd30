package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node a is empty, b runs a web server, and c is tainted. */
class SchedulingTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String REQUIRED = "affinity: {%s: {requiredDuringSchedulingIgnoredDuringExecution: %s}}";
    private static final String NEAR = "[{topologyKey: host, labelSelector: {matchLabels: {app: %s}}}]";
    private static final String WEB = "containers: [{ports: [{hostPort: 80}], resources: {requests: {cpu: 1500m}}}]";

    private Scheduling scheduling;

    static NodeBuilder node(String name) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels("host", name)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withAllocatable(Map.of("pods", new Quantity("110"), "cpu", new Quantity("2")))
                .endStatus();
    }

    private static Pod pod(String name, String spec) {
        return YAML.unmarshal(
                "metadata: {namespace: shop, name: %s, labels: {app: %s}}\nspec: {%s}".formatted(name, name, spec),
                Pod.class);
    }

    @BeforeEach
    void createNodes() {
        Node tainted = node("c")
                .editSpec()
                .addNewTaint("NoSchedule", "role", null, "gpu")
                .endSpec()
                .build();
        scheduling = new Scheduling(ClusterState.of(node("a").build(), node("b").build(), tainted));
        scheduling.add(pod("web", "nodeName: b, " + WEB));
    }

    private List<String> nodesFor(String spec) {
        return Stream.of("a", "b", "c", "unregistered")
                .filter(node -> scheduling
                        .obstacles(node, List.of(pod("database", spec)))
                        .isEmpty())
                .toList();
    }

    @Test
    void aStoppedDaemonSetFitsWhereItWouldRunAfterItsStart() {
        DaemonSet stopped = YAML.unmarshal("""
                metadata: {namespace: shop, name: agent}
                spec:
                  template:
                    metadata: {}
                    spec:
                      nodeSelector: {host: a, bowline.io/stopped: 'true'}
                      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                status: {desiredNumberScheduled: 0}
                """, DaemonSet.class);

        List<Pod> pods = new ClaimUsers(List.of(), List.of(Workload.of(stopped))).expected(List.of("shop/data"));

        assertThat(scheduling.obstacles("a", pods)).isEmpty();
        assertThat(scheduling.obstacles("b", pods)).singleElement().asString().contains("node selector");
    }

    @Test
    void aTaintNeedsAMatchingToleration() {
        assertThat(nodesFor("tolerations: [{key: role, value: other}]")).containsExactly("a", "b");
        assertThat(nodesFor("tolerations: [{operator: Exists, effect: NoExecute}]"))
                .containsExactly("a", "b");
        assertThat(nodesFor("tolerations: [{key: role, value: gpu}]")).containsExactly("a", "b", "c");
    }

    @Test
    void selectorsAndNodeAffinityMustMatch() {
        String term = "{nodeSelectorTerms: [{matchExpressions: [{key: host, operator: NotIn, values: [b]}]}]}";

        assertThat(nodesFor("nodeSelector: {host: b}")).containsExactly("b");
        assertThat(nodesFor(REQUIRED.formatted("nodeAffinity", term))).containsExactly("a");
    }

    @Test
    void podsAttractAndRepelEachOther() {
        assertThat(nodesFor(REQUIRED.formatted("podAffinity", NEAR.formatted("web"))))
                .containsExactly("b");
        assertThat(nodesFor(REQUIRED.formatted("podAntiAffinity", NEAR.formatted("web"))))
                .containsExactly("a");

        scheduling.place(pod("cache", REQUIRED.formatted("podAntiAffinity", NEAR.formatted("database"))), "a");
        assertThat(nodesFor("")).containsExactly("b");
    }

    @Test
    void resourcesAndPortsMustBeFree() {
        String containers = "containers: [{%1$s}], initContainers: [{%1$s, %2$s}]";
        String cpu = "resources: {limits: {cpu: 500m}}";

        assertThat(nodesFor(containers.formatted(cpu, "name: init"))).containsExactly("a", "b");
        assertThat(nodesFor(containers.formatted(cpu, "restartPolicy: Always"))).containsExactly("a");
        assertThat(nodesFor("containers: [{ports: [{hostPort: 80}]}]")).containsExactly("a");
        assertThat(nodesFor("containers: [{resources: {limits: {example.com/gpu: 1}}}]"))
                .isEmpty();
    }

    @Test
    void aPodDoesNotCompeteWithItself() {
        assertThat(scheduling.obstacles("b", List.of(pod("web", WEB)))).isEmpty();
    }
}
