package org.bowline.driver.kubernetes.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.plan.Plan;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drains the first of two nodes. */
class DrainRulesTest {
    private final Node other = TestObjects.node(SECOND, "True");
    private final List<HasMetadata> objects = new ArrayList<>(List.of(TestObjects.node(FIRST, "True"), other));
    private final List<Pod> local = new ArrayList<>();

    static KubernetesAccess.Node node(Peer peer) {
        return new KubernetesAccess.Node(
                peer.name(), peer.host(), "host-" + peer.name(), peer.address(), false, true, true);
    }

    private void deploy(String name, Peer... nodes) {
        objects.add(TestObjects.deployment(name, nodes.length, nodes.length));
        for (int i = 0; i < nodes.length; i++) {
            Pod pod = TestObjects.replica(name, i, nodes[i]);
            objects.add(pod);
            if (nodes[i].equals(FIRST)) {
                local.add(pod);
            }
        }
    }

    private DrainRules rules() {
        return new DrainRules(ClusterState.of(objects), List.of(node(FIRST), node(SECOND)));
    }

    private List<String> evictions(boolean patient) {
        return rules().nextEvictions(local, patient).stream()
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    private List<String> downtime() {
        Plan.Builder plan = Plan.titled("");
        rules().describeDowntime(List.of(node(FIRST)), plan);
        return plan.build().changes().stream()
                .map(change -> change.subject() + " " + change.what())
                .toList();
    }

    @Test
    void theLastReadyReplicaStaysUntilAnotherIsReady() {
        deploy("web", FIRST, FIRST);
        assertThat(evictions(true)).containsExactly("web-0");

        local.get(0).getMetadata().setDeletionTimestamp("2020-01-01T00:00:00Z");
        assertThat(evictions(true)).isEmpty();
        assertThat(evictions(false)).containsExactly("web-1");

        objects.add(TestObjects.replica("web", 2, SECOND));
        assertThat(evictions(true)).containsExactly("web-1");
    }

    @Test
    void thePlanNamesOnlyWhatWillBeDown() {
        deploy("db", FIRST);
        local.get(0)
                .getSpec()
                .getVolumes()
                .add(new VolumeBuilder()
                        .withNewPersistentVolumeClaim("data", false)
                        .build());
        deploy("single", FIRST);
        deploy("spread", FIRST, SECOND);
        deploy("together", FIRST, FIRST);
        deploy("elsewhere", SECOND);
        Pod bare = TestObjects.replica("bare", 0, FIRST);
        bare.getMetadata().getOwnerReferences().clear();
        objects.add(bare);

        assertThat(downtime())
                .containsExactly(
                        "Deployment default/db is down until host-a is back, because its data is on that host",
                        "Deployment default/single is down while its only pod moves from host-a to another node",
                        "Pod default/bare-0 is down until host-a is back, because it has no controller");
        assertThat(DrainRules.mustLeave(bare)).isFalse();
        assertThat(evictions(true)).containsExactly("db-0", "single-0", "spread-0", "together-0");
    }

    @Test
    void thePodsOfAnOperatorCountAsAWorkload() {
        Pod primary = TestObjects.replica("db", 0, FIRST);
        Pod standby = TestObjects.replica("db", 1, SECOND);
        Pod job = TestObjects.replica("report", 0, FIRST);
        primary.getMetadata().getOwnerReferences().get(0).setKind("Cluster");
        standby.getMetadata().getOwnerReferences().get(0).setKind("Cluster");
        job.getMetadata().getOwnerReferences().get(0).setKind("Job");
        primary.getSpec()
                .getVolumes()
                .add(new VolumeBuilder()
                        .withNewPersistentVolumeClaim("data", false)
                        .build());
        standby.getStatus().getConditions().clear();
        objects.addAll(List.of(primary, standby, job));
        local.addAll(List.of(primary, job));

        assertThat(downtime()).singleElement().asString().startsWith("Cluster default/db is down until host-a");
        assertThat(evictions(true)).containsExactly("report-0");
        assertThat(rules().missingReplicas()).containsOnly(Map.entry("Cluster default/db", 1));
    }

    @Test
    void withoutAnotherNodeEvenAReplicatedWorkloadIsDown() {
        deploy("web", FIRST, FIRST);
        other.getSpec().setUnschedulable(true);

        assertThat(downtime()).singleElement().asString().contains("no other node can run it");
    }

    @ParameterizedTest
    @CsvSource({"0, 1, true", "1, 1, false", "0, 0, false"})
    void aBudgetBlocksOnlyIfItCanNeverAllowAnEviction(int allowed, int healthy, boolean blocked) {
        deploy("db", FIRST);
        PodDisruptionBudget budget = new PodDisruptionBudgetBuilder()
                .withMetadata(TestObjects.named("db"))
                .withNewSpec()
                .withNewSelector()
                .addToMatchLabels("app", "db")
                .endSelector()
                .endSpec()
                .withNewStatus()
                .withDisruptionsAllowed(allowed)
                .withCurrentHealthy(healthy)
                .withExpectedPods(1)
                .endStatus()
                .build();

        assertThat(rules().isBlockedBy(budget, FIRST.name())).isEqualTo(blocked);
        assertThat(rules().isBlockedBy(budget, SECOND.name())).isFalse();
    }

    @Test
    void neitherAPodThatIgnoresTheCordonNorAStuckOneHoldsTheDrain() {
        Instant created = Instant.parse("2020-01-01T00:00:00Z");
        Instant now = created.plusSeconds(100);
        Pod pod = TestObjects.replica("web", 0, FIRST);
        pod.getMetadata().setCreationTimestamp(created.toString());
        assertThat(DrainRules.holdsDrain(pod, now, Duration.ofSeconds(101))).isFalse();
        assertThat(DrainRules.holdsDrain(pod, created.minusSeconds(3600), Duration.ZERO))
                .isTrue();

        pod.getMetadata().setDeletionTimestamp(now.minusSeconds(30).toString());
        assertThat(DrainRules.holdsDrain(pod, now, Duration.ofSeconds(99))).isTrue();

        pod.getMetadata().setDeletionTimestamp(now.minusSeconds(61).toString());
        assertThat(DrainRules.holdsDrain(pod, now, Duration.ofSeconds(99))).isFalse();
    }
}
