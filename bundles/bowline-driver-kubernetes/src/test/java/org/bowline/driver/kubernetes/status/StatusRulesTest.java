package org.bowline.driver.kubernetes.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.driver.kubernetes.model.ComponentState;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestNodes;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.kubernetes.client.api.CacheOverflow;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusRulesTest {
    private final TestCluster cluster = new TestCluster();
    private final Node worker = TestObjects.node(WORKER, "True");
    private final List<HasMetadata> objects = new ArrayList<>(List.of(
            TestObjects.node(FIRST, "True"),
            TestObjects.node(SECOND, "True"),
            TestObjects.node(THIRD, "True"),
            worker));

    StatusRulesTest() throws IOException {}

    private KubernetesStatus status(Duration age) throws IOException {
        ClusterState state =
                ClusterState.of(objects.toArray(HasMetadata[]::new)).withAge(age);
        return StatusRules.evaluate(cluster.seenFrom(FIRST), Optional.of(state), Optional.empty(), List.of());
    }

    private KubernetesStatus status() throws IOException {
        return status(Duration.ZERO);
    }

    private List<String> problems() throws IOException {
        return status().problems().stream().map(Reason::detail).toList();
    }

    private void addClaim(String claim, Peer node) {
        objects.add(TestObjects.volume("pv-" + claim, claim, node));
        objects.add(TestObjects.claim(claim, "pv-" + claim));
    }

    private void addDeployment(String name, int ready, int desired) {
        objects.add(TestObjects.deployment(name, ready, desired));
    }

    @Test
    void aCacheOverItsLimitIsReportedWithTheRemedy() throws IOException {
        KubernetesStatus status = StatusRules.evaluate(
                cluster.seenFrom(FIRST), Optional.empty(), Optional.of(new CacheOverflow("too many pods")), List.of());

        assertThat(status.health()).isEqualTo(ClusterHealth.State.DOWN);
        assertThat(status.problems().get(0).detail()).contains("size limit", "too many pods");
        assertThat(status.problems().get(0).fix()).contains("bowline kubectl");
    }

    @Test
    void aWorkingClusterIsHealthy() throws IOException {
        addDeployment("web", 2, 2);
        addDeployment("stopped", 0, 0);
        worker.getSpec().setUnschedulable(true);

        KubernetesStatus status = status();

        assertThat(status.problems()).isEmpty();
        assertThat(status.health()).isEqualTo(ClusterHealth.State.HEALTHY);
        assertThat(status.api()).isEqualTo("https://192.0.2.100:6443");
        assertThat(status.virtualIpHolder()).isEqualTo("host-a");
        assertThat(status.nodes())
                .extracting(node -> node.condition() + " " + node.version())
                .containsOnly("Ready v1.34.3");
        assertThat(status.nodes())
                .extracting(KubernetesStatus.Node::cordoned)
                .containsExactly(false, false, false, true);
    }

    @Test
    void nothingFromAStaleCacheIsShownAsHealthy() throws IOException {
        addDeployment("web", 2, 2);

        KubernetesStatus status = status(Duration.ofMinutes(5));

        assertThat(status.health()).isEqualTo(ClusterHealth.State.DOWN);
        assertThat(status.ageSeconds()).isEqualTo(300);
        assertThat(status.problems()).hasSize(1);
        assertThat(status.workloads()).isEmpty();
        assertThat(status.nodes()).extracting(KubernetesStatus.Node::condition).containsOnly("Unknown");
    }

    @Test
    void aNodeWithoutACacheIsNotHealthy() throws IOException {
        for (Peer self : List.of(FIRST, WORKER)) {
            assertThat(StatusRules.evaluate(cluster.seenFrom(self), Optional.empty(), Optional.empty(), List.of())
                            .health())
                    .isEqualTo(ClusterHealth.State.DOWN);
        }
    }

    @Test
    void aFailedApiServerCountsBeforeTheCacheIsStale() throws IOException {
        cluster.report(FIRST, EtcdState.LEADER, "kube-apiserver");

        assertThat(status().health()).isEqualTo(ClusterHealth.State.DOWN);
        assertThat(status().problems().get(0).fix()).contains("--component kube-apiserver host-a");
    }

    @Test
    void aLostHostComesFirstAndNamesOnlyItsCurrentData() throws IOException {
        addClaim("db", WORKER);
        addClaim("moved", FIRST);
        objects.add(TestObjects.volume("pv-old", "moved", WORKER));
        objects.add(TestObjects.volume("pv-earlier", "earlier", WORKER));
        addDeployment("web", 2, 2); // the controller manager has not noticed the loss
        objects.addAll(List.of(TestObjects.replica("web", 1, FIRST), TestObjects.replica("web", 2, WORKER)));
        cluster.powerOff(WORKER);

        assertThat(status().health()).isEqualTo(ClusterHealth.State.DEGRADED);
        assertThat(problems()).hasSize(2);
        assertThat(problems().get(0)).contains("host-c", "default/db").doesNotContain("moved", "earlier");
        assertThat(problems().get(1)).contains("default/web is degraded: 1 of 2");
        assertThat(status().nodes().get(3).condition()).isEqualTo("Unknown");
    }

    @Test
    void aStoppedAgentIsNotALostHost() throws IOException {
        cluster.stopAgent(WORKER);

        assertThat(problems()).singleElement().asString().contains("agent on host-c");
    }

    @Test
    void theQuorumIsLostOnlyWithoutAMajorityOfMembers() throws IOException {
        cluster.report(FIRST, EtcdState.NO_QUORUM);
        cluster.report(SECOND, EtcdState.NO_QUORUM);
        cluster.powerOff(THIRD);
        assertThat(status().quorumLost()).as("during an election").isFalse();
        assertThat(status().health()).isEqualTo(ClusterHealth.State.DOWN);

        cluster.powerOff(SECOND);
        assertThat(problems().get(2)).contains("only 1 of its 3");

        cluster.nodes.remove(THIRD);
        assertThat(status().quorumLost()).as("with half of the members").isTrue();

        cluster.report(FIRST, EtcdState.LEADER);
        assertThat(status().quorumLost()).as("after a recovery").isFalse();

        cluster.reports(FIRST).withdraw();
        assertThat(status().quorumLost()).as("before etcd has started").isFalse();
    }

    @Test
    void theQuorumIsLostIfAllReachableMembersAreStoppedByARecovery() throws IOException {
        reportAllMembers(ComponentState.WAITING, EtcdState.NO_QUORUM);
        assertThat(status().quorumLost()).as("if the seed's restore fails").isTrue();

        cluster.powerOff(THIRD);
        assertThat(status().quorumLost()).as("if the seed is lost").isTrue();

        cluster.reports(SECOND).withdraw();
        assertThat(status().quorumLost()).as("while the seed's agent starts").isFalse();
    }

    @Test
    void theOnlyMemberNeedsARecoveryIfItsDataIsDamaged() throws IOException {
        cluster.nodes.removeAll(List.of(SECOND, THIRD));

        cluster.report(FIRST, EtcdState.DAMAGED, "etcd");

        assertThat(status().quorumLost()).isTrue();
        assertThat(problems().get(0)).contains("etcd has exited");
    }

    @Test
    void theQuorumIsLostIfTheReachableMembersHaveExited() throws IOException {
        reportAllMembers(ComponentState.FAILED, EtcdState.UNKNOWN);
        cluster.powerOff(THIRD);
        assertThat(status().quorumLost()).isTrue();

        cluster.reports(SECOND)
                .publish(new NodeReports.Report(
                        Map.of("etcd", ComponentState.WAITING), EtcdState.UNKNOWN, false, "waiting for admission"));
        assertThat(status().quorumLost()).as("beside a node that cannot join").isTrue();

        cluster.reports(SECOND).withdraw();
        assertThat(status().quorumLost()).as("while an agent starts").isFalse();

        cluster.powerOff(SECOND);
        assertThat(status().quorumLost()).as("on the last node").isTrue();

        cluster.nodes.removeAll(List.of(SECOND, THIRD));
        assertThat(status().quorumLost()).as("with a single member").isFalse();
    }

    private void reportAllMembers(ComponentState process, EtcdState member) throws IOException {
        for (Peer node : List.of(FIRST, SECOND, THIRD)) {
            cluster.reports(node).publish(new NodeReports.Report(Map.of("etcd", process), member, false, ""));
        }
    }

    @Test
    void alarmsAndNodeConditionsAreProblems() throws IOException {
        cluster.report(SECOND, EtcdState.ALARM);
        objects.remove(2);
        worker.getStatus().getConditions().get(0).setStatus("False");
        worker.getStatus()
                .getConditions()
                .add(new NodeConditionBuilder()
                        .withType("DiskPressure")
                        .withStatus("True")
                        .build());

        assertThat(problems())
                .hasSize(4)
                .asString()
                .containsSubsequence("host-b has raised an alarm", "d is not Ready", "c is not Ready", "DiskPressure");
        assertThat(status().nodes())
                .extracting(KubernetesStatus.Node::condition)
                .containsExactly("Ready", "Ready", "Unknown", "NotReady");
    }

    @Test
    void aReadyConditionWithoutACurrentLeaseIsUnknown() throws IOException {
        Map<String, ComponentState> running =
                cluster.reports(WORKER).snapshot().of(WORKER).components();
        cluster.reports(WORKER).publish(new NodeReports.Report(running, EtcdState.UNKNOWN, false, "No lease"));

        assertThat(problems()).containsExactly("host-c: No lease");
        assertThat(status().nodes().get(3).condition()).isEqualTo("Unknown");
    }

    @Test
    void aVirtualIpNeedsAHolder() throws IOException {
        cluster.reports(FIRST).publishVirtualIp("");
        assertThat(problems()).singleElement().asString().contains(TestNodes.VIRTUAL_IP);

        cluster.parameters.remove("virtual-ip");
        assertThat(problems()).isEmpty();
    }

    @Test
    void aClaimedVolumeOnARemovedHostIsAProblem() throws IOException {
        addClaim("db", WORKER);
        objects.add(TestObjects.volume("pv-unused", "unused", WORKER));
        assertThat(problems()).isEmpty();

        cluster.nodes.remove(WORKER);
        assertThat(problems()).singleElement().asString().contains("default/db", "host-c");
    }

    @Test
    void memoryPressureIsAProblemOfAReadyNode() throws IOException {
        worker.getStatus()
                .getConditions()
                .add(new NodeConditionBuilder()
                        .withType("MemoryPressure")
                        .withStatus("True")
                        .build());

        assertThat(problems()).singleElement().asString().contains("MemoryPressure");
    }

    @Test
    void aMissingDaemonIsAProblemEvenIfItsNodeReportsNone() throws IOException {
        cluster.reports(WORKER).publish(new NodeReports.Report(Map.of(), EtcdState.UNKNOWN, true, ""));

        assertThat(problems()).singleElement().asString().contains("host-c", "not started");
        assertThat(status().nodes().get(3).components())
                .extracting(KubernetesStatus.Component::state)
                .containsOnly(ComponentState.UNKNOWN);
    }

    @Test
    void theSummaryNamesEveryLostHost() throws IOException {
        cluster.stopAgent(SECOND);
        cluster.stopAgent(WORKER);

        assertThat(status().summary().reason()).contains("host-b", "host-c");
    }

    @Test
    void aWorkerDoesNotClaimThatAnUnreachableHostResponds() throws IOException {
        cluster.stopAgent(SECOND);

        KubernetesStatus status =
                StatusRules.evaluate(cluster.seenFrom(WORKER), Optional.empty(), Optional.empty(), List.of());

        assertThat(status.problems().get(0).detail()).isEqualTo("host-b is unreachable");
        assertThat(status.api()).isEmpty();
    }

    @Test
    void allKindsOfWorkloadsAndPortConflictsAreReported() throws IOException {
        objects.add(new DaemonSetBuilder()
                .withMetadata(TestObjects.named("dns"))
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withNumberReady(3)
                .withDesiredNumberScheduled(4)
                .endStatus()
                .build());
        objects.add(new StatefulSetBuilder()
                .withMetadata(TestObjects.named("db"))
                .withNewSpec()
                .withReplicas(1)
                .endSpec()
                .withNewStatus()
                .withReplicas(1)
                .endStatus()
                .build());
        Service service = TestObjects.loadBalancer("web", 2020, 80)
                .edit()
                .withNewStatus()
                .addNewCondition()
                .withType("bowline.io/AddressAssigned")
                .withStatus("False")
                .withMessage("Port 80")
                .endCondition()
                .endStatus()
                .build();
        objects.add(service);
        assertThat(problems())
                .asString()
                .containsSubsequence(
                        "StatefulSet default/db is down: 0 of 1",
                        "DaemonSet default/dns is degraded: 3 of 4",
                        "default/web",
                        "Port 80");

        service.getSpec().setType("ClusterIP");
        assertThat(problems()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"STARTING, false", "UNHEALTHY, false", "FAILED, true", "WAITING, true"})
    void aMemberWithAProcessCanStillRestoreTheQuorum(ComponentState second, boolean lost) throws IOException {
        cluster.report(FIRST, EtcdState.NO_QUORUM);
        cluster.reports(SECOND).publish(new NodeReports.Report(Map.of("etcd", second), EtcdState.UNKNOWN, false, ""));
        cluster.powerOff(THIRD);

        assertThat(status().quorumLost()).isEqualTo(lost);
    }

    @Test
    void theDataOnALostHostIsNamedWithoutTheApi() throws IOException {
        addClaim("db", WORKER);
        cluster.powerOff(WORKER);

        assertThat(status(ClusterState.MAX_AGE).problems().get(0).detail()).contains("default/db");
    }
}
