package org.bowline.driver.kubernetes.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.FlagReport;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.spi.monitoring.SiteCheck;
import org.junit.jupiter.api.Test;

/** The status and the site's problem must agree on what the nodes report. */
class NetworkStatusTest {
    private final TestCluster cluster = new TestCluster();

    NetworkStatusTest() throws IOException {}

    private ClusterHealth health() throws IOException {
        ClusterState state = ClusterState.of(cluster.nodes.stream()
                .map(node -> TestObjects.node(node, "True"))
                .toList());
        return StatusRules.evaluate(cluster.seenFrom(FIRST), Optional.of(state), Optional.empty(), List.of())
                .summary();
    }

    private void assertBothReport(ClusterHealth.State state, boolean outage, String cause) throws IOException {
        SiteCheck.Finding finding =
                StatusRules.siteProblem(cluster.seenFrom(FIRST)).orElseThrow();
        assertThat(health()).isEqualTo(new ClusterHealth(state, finding.reason().detail()));
        assertThat(finding.reason().detail()).contains(cause);
        assertThat(finding.outage()).isEqualTo(outage);
    }

    private void fail(Peer node, CheckReport.Check check, String problem) {
        cluster.reports(node)
                .publish(new CheckReport(
                        Map.of(check, CheckReport.State.FAILED), problem, "fix", List.of(), node.equals(WORKER)));
    }

    @Test
    void aHealthyClusterHasNoProblem() throws IOException {
        assertThat(health()).isEqualTo(new ClusterHealth(ClusterHealth.State.HEALTHY, ""));
        assertThat(StatusRules.siteProblem(cluster.seenFrom(FIRST))).isEmpty();
    }

    @Test
    void theNodeWhoseOwnPodsFailIsTheRootCause() throws IOException {
        fail(FIRST, CheckReport.Check.POD_NETWORK, "a cannot reach c");
        fail(WORKER, CheckReport.Check.DNS, "c has a firewall");

        assertBothReport(ClusterHealth.State.DEGRADED, true, "c has a firewall");
    }

    @Test
    void aNetworkThatHasNotBeenCheckedIsNotHealthy() throws IOException {
        cluster.reports(WORKER).publish(CheckReport.NONE);

        assertBothReport(ClusterHealth.State.DEGRADED, false, "host-c has not been checked");
    }

    @Test
    void revertedFlagsAreReportedUntilTheyChange() throws IOException {
        cluster.parameters.put("etcd-flags", "--nonsense");
        int flags = cluster.spec(FIRST).config().flags().fingerprint();
        cluster.reports(SECOND).publish(new FlagReport(flags, FlagReport.Stage.REVERTED, "unknown flag"));
        assertBothReport(ClusterHealth.State.DEGRADED, false, "unknown flag");

        cluster.parameters.remove("etcd-flags");

        assertThat(health().reason()).isEmpty();
    }

    @Test
    void anApiThatDoesNotRespondIsAnOutage() throws IOException {
        Stream.of(FIRST, SECOND, THIRD).forEach(node -> cluster.report(node, EtcdState.FOLLOWER, "kube-apiserver"));

        assertBothReport(ClusterHealth.State.DOWN, true, "kube-apiserver has exited");
    }

    @Test
    void aLostWorkerIsNotTheCauseOfAnApiOutage() throws IOException {
        cluster.powerOff(WORKER);
        Stream.of(FIRST, SECOND, THIRD).forEach(node -> cluster.report(node, EtcdState.FOLLOWER, "kube-apiserver"));

        assertBothReport(ClusterHealth.State.DOWN, true, "kube-apiserver has exited");
    }

    @Test
    void aLostControlPlaneNodeIsNotTheCauseOfAnApiOutageWhileEtcdHasAQuorum() throws IOException {
        cluster.powerOff(THIRD);
        Stream.of(FIRST, SECOND).forEach(node -> cluster.report(node, EtcdState.FOLLOWER, "kube-apiserver"));

        assertBothReport(ClusterHealth.State.DOWN, true, "kube-apiserver has exited");
    }
}
