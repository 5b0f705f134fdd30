package org.bowline.driver.kubernetes.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.Kubernetes;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.ComponentState;
import org.bowline.driver.kubernetes.status.KubernetesStatus;
import org.bowline.driver.kubernetes.status.KubernetesStatus.Node;
import org.bowline.spi.shell.ClusterDetails;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Adds the problems, components and workloads of Kubernetes to {@code cluster:status}. */
@Component
public final class KubernetesDetails implements ClusterDetails {
    private final Kubernetes kubernetes;

    @Activate
    public KubernetesDetails(@Reference Kubernetes kubernetes) {
        this.kubernetes = kubernetes;
    }

    @Override
    public Optional<Report> report() throws IOException {
        try {
            return Optional.of(report(kubernetes.status()));
        } catch (RefusedException e) {
            boolean isNoNode = e.reason().is(Refusal.NO_CLUSTER) || e.reason().is(Refusal.USE_THE_LEADER);
            if (isNoNode) {
                return Optional.empty();
            }
            throw e;
        }
    }

    static Report report(KubernetesStatus status) {
        List<String> lines = new ArrayList<>(summary(status));
        lines.addAll(workloads(status));
        List<Column> columns = List.of(
                new Column("kubelet", false, cells(status, KubernetesDetails::condition)),
                new Column("version", false, cells(status, Node::version)),
                new Column("etcd", false, cells(status, node -> node.role() == NodeRole.WORKER ? "" : node.etcd())),
                new Column("network", false, cells(status, KubernetesDetails::network)),
                new Column("components", false, cells(status, KubernetesDetails::components)),
                new Column("node", true, cells(status, Node::name)),
                new Column("pods", true, cells(status, Node::podSubnet)));
        return new Report(lines, columns, status, status.health() == ClusterHealth.State.HEALTHY);
    }

    private static Map<HostId, Object> cells(KubernetesStatus status, Function<Node, Object> cell) {
        Map<HostId, Object> cells = new HashMap<>();
        status.nodes().forEach(node -> cells.put(node.host(), cell.apply(node)));
        return cells;
    }

    private static List<String> summary(KubernetesStatus status) {
        List<String> lines = new ArrayList<>();
        String age = status.ageSeconds() == null ? "" : " (%d s ago)".formatted(status.ageSeconds());
        lines.add("Kubernetes: " + CommandOutput.text(status.health()) + age);
        for (Reason problem : status.problems()) {
            lines.add("- "
                    + CommandOutput.sentence(problem.detail(), problem.fix()).strip());
        }
        if (!status.api().isEmpty()) {
            lines.add("API: " + status.api());
        }
        if (!status.virtualIp().isEmpty()) {
            String holder = status.virtualIpHolder().isEmpty() ? "no reachable host" : status.virtualIpHolder();
            lines.add("Virtual IP: " + status.virtualIp() + ", held by " + holder);
        }
        return lines;
    }

    private static List<String> workloads(KubernetesStatus status) {
        if (status.health() == ClusterHealth.State.DOWN) {
            return List.of("Workloads: unknown");
        }
        List<String> unready = status.workloads().stream()
                .filter(one -> one.ready() < one.desired())
                .map(one -> "- %s %s: %d/%d".formatted(one.kind(), one.name(), one.ready(), one.desired()))
                .toList();
        int all = status.workloads().size();
        List<String> lines = new ArrayList<>();
        lines.add("Workloads: %d of %d are ready".formatted(all - unready.size(), all));
        lines.addAll(unready);
        return lines;
    }

    private static ColouredText condition(Node node) {
        String text = node.condition() + (node.cordoned() ? ",SchedulingDisabled" : "");
        return ColouredText.state(text, node.condition().equals("Ready"), false);
    }

    private static String network(Node node) {
        String failed = node.checks().stream()
                .filter(check -> check.state() == CheckReport.State.FAILED)
                .map(check -> CommandOutput.text(check.name()))
                .collect(Collectors.joining(", "));
        if (!failed.isEmpty()) {
            return "failed: " + failed;
        }
        return node.checks().stream().anyMatch(check -> check.state() == CheckReport.State.UNKNOWN)
                ? "unknown"
                : "works";
    }

    /** Names only the components that are not running, to keep the row short. */
    private static String components(Node node) {
        if (node.components().stream().allMatch(one -> one.state() == ComponentState.UNKNOWN)) {
            return "unknown";
        }
        String others = node.components().stream()
                .filter(one -> one.state() != ComponentState.RUNNING)
                .map(one -> one.name() + " " + CommandOutput.text(one.state()))
                .collect(Collectors.joining(", "));
        return others.isEmpty() ? "all running" : others;
    }
}
