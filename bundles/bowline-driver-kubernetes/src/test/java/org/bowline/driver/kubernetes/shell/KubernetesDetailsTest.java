package org.bowline.driver.kubernetes.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.Reason;
import org.bowline.api.cluster.ClusterHealth.State;
import org.bowline.api.cluster.NodeRole;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.ComponentState;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.status.KubernetesStatus;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Check;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Component;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Node;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Workload;
import org.bowline.spi.shell.ClusterDetails.Report;
import org.bowline.spi.shell.ColouredText;
import org.bowline.testkit.FakeClusters;
import org.junit.jupiter.api.Test;

class KubernetesDetailsTest {
    private static Node node(NodeRole role, String condition, ComponentState kubelet, CheckReport.State dns) {
        return new Node(
                FakeClusters.ALPHA,
                "alpha",
                "alpha",
                role,
                condition,
                false,
                "v1.34.1",
                "10.42.0.0/24",
                EtcdState.LEADER,
                List.of(new Component("kubelet", kubelet)),
                List.of(new Check(CheckReport.Check.DNS, dns)));
    }

    private static Report report(State health, List<Reason> problems, Node node, Workload... workloads) {
        return KubernetesDetails.report(new KubernetesStatus(
                health, problems, "", "192.0.2.9", "", List.of(node), List.of(workloads), false, 2L));
    }

    private static Map<String, Object> row(Report report) {
        Map<String, Object> cells = new HashMap<>();
        report.columns()
                .forEach(column -> cells.put(column.name(), column.cells().get(FakeClusters.ALPHA)));
        return cells;
    }

    @Test
    void aHealthyNodeHasAShortRow() {
        Node node = node(NodeRole.CONTROL_PLANE, "Ready", ComponentState.RUNNING, CheckReport.State.PASSED);

        Report report = report(State.HEALTHY, List.of(), node, new Workload("Deployment", "shop/web", 2, 2));

        assertThat(report.healthy()).isTrue();
        assertThat(report.lines()).startsWith("Kubernetes: healthy (2 s ago)").endsWith("Workloads: 1 of 1 are ready");
        assertThat(row(report))
                .containsEntry("kubelet", ColouredText.state("Ready", true, false))
                .containsEntry("etcd", EtcdState.LEADER)
                .containsEntry("network", "works")
                .containsEntry("components", "all running");
    }

    @Test
    void whateverFailsIsNamed() {
        Node node = node(NodeRole.WORKER, "NotReady", ComponentState.FAILED, CheckReport.State.FAILED);
        List<Reason> problems = List.of(new Reason("The kubelet has failed", "Read its log."));

        Report report = report(State.DEGRADED, problems, node, new Workload("Deployment", "shop/web", 1, 2));

        assertThat(report.healthy()).isFalse();
        assertThat(report.lines())
                .contains(
                        "- The kubelet has failed. Read its log.",
                        "Virtual IP: 192.0.2.9, held by no reachable host",
                        "Workloads: 0 of 1 are ready",
                        "- Deployment shop/web: 1/2");
        assertThat(row(report))
                .containsEntry("kubelet", ColouredText.state("NotReady", false, false))
                .containsEntry("etcd", "")
                .containsEntry("network", "failed: dns")
                .containsEntry("components", "kubelet failed");
    }

    @Test
    void nothingThatIsUnknownLooksHealthy() {
        Node node = node(NodeRole.WORKER, "Unknown", ComponentState.UNKNOWN, CheckReport.State.UNKNOWN);

        Report report = report(State.DOWN, List.of(), node);

        assertThat(report.healthy()).isFalse();
        assertThat(report.lines()).endsWith("Workloads: unknown");
        assertThat(row(report))
                .containsEntry("kubelet", ColouredText.state("Unknown", false, false))
                .containsEntry("network", "unknown")
                .containsEntry("components", "unknown");
    }
}
