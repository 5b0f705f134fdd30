package org.bowline.driver.kubernetes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.Components;
import org.bowline.driver.kubernetes.status.KubernetesStatus;
import org.bowline.driver.kubernetes.status.StatusRules;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.spi.metrics.Metrics;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.spi.monitoring.SiteCheck.Finding;
import org.bowline.spi.monitoring.SupportSource;
import org.bowline.spi.shell.CommandOutput;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Passes the cluster's status to the Overview, alerts, metrics and support bundles. Thread-safe. */
@Component(property = MetricSource.MODULE + "=kubernetes")
public final class KubernetesMonitor implements SiteCheck, MetricSource, SupportSource {
    private static final Duration LOGS_TIMEOUT = Duration.ofSeconds(40); // a support source gets a minute

    private final KubernetesDriver driver;
    private final Kubernetes kubernetes;
    private final Clusters clusters;
    private final Group group;

    @Activate
    public KubernetesMonitor(
            @Reference KubernetesDriver driver,
            @Reference Kubernetes kubernetes,
            @Reference Clusters clusters,
            @Reference Group group) {
        this.group = group;
        this.driver = driver;
        this.kubernetes = kubernetes;
        this.clusters = clusters;
    }

    @Override
    public List<Finding> problems() {
        if (driver.cluster()
                .filter(cluster -> cluster.phase() == Cluster.Phase.RUNNING)
                .isEmpty()) {
            return List.of();
        }
        try {
            return StatusRules.siteProblem(driver.active().hosts()).stream().toList();
        } catch (RefusedException e) {
            // The driver may only have been updated, which does not stop Kubernetes.
            Reason reason = e.reason().is(Refusal.STARTING)
                    ? SharedCause.NO_KUBERNETES.reason(e.detail(), e.reason().fix())
                    : e.reason();
            return List.of(new Finding("kubernetes", reason, "/cluster", true));
        }
    }

    @Override
    public Set<HostId> lostHosts() {
        try {
            return driver.active().hosts().lost().stream().map(Peer::host).collect(Collectors.toSet());
        } catch (RefusedException notANode) {
            return Set.of();
        }
    }

    /** Only the control-plane nodes have metrics, so that scraping all hosts does not query them again. */
    @Override
    public void collect(Metrics metrics) throws IOException {
        if (driver.cluster()
                .filter(cluster -> cluster.leaders().contains(group.view().self()))
                .isEmpty()) {
            return;
        }
        KubernetesStatus status = kubernetes.status();
        for (ClusterHealth.State state : ClusterHealth.State.values()) {
            metrics.gauge(
                    "bowline_kubernetes_health",
                    "1 for the current health of Kubernetes, and 0 for the other states.",
                    state == status.health() ? 1 : 0,
                    "state",
                    CommandOutput.text(state));
        }
        for (KubernetesStatus.Node node : status.nodes()) {
            for (KubernetesStatus.Check check : node.checks()) {
                if (check.state() != CheckReport.State.SKIPPED) {
                    metrics.gauge(
                            "bowline_kubernetes_check_passed",
                            "1 if a node's network check has passed, and 0 if it has failed or is unknown.",
                            check.state() == CheckReport.State.PASSED ? 1 : 0,
                            "node",
                            node.name(),
                            "check",
                            CommandOutput.text(check.name()));
                }
            }
        }
    }

    /** Adds the logs first, because they matter most when the status cannot be read. */
    @Override
    public void collect(Sink files) throws IOException {
        Optional<Cluster> cluster = driver.cluster();
        if (cluster.isEmpty()) {
            return;
        }
        long deadline = System.nanoTime() + LOGS_TIMEOUT.toNanos();
        for (Cluster.Node node : cluster.get().nodes().stream()
                .sorted(Comparator.comparing(Cluster.Node::role))
                .toList()) {
            try {
                addLogs(node, files, deadline);
            } catch (IOException e) {
                files.add("kubernetes/" + node.name() + "/missing.txt", "Cannot read the logs: " + e.getMessage());
            }
        }
        files.add("kubernetes/status.json", new String(Json.bytes(kubernetes.status()), StandardCharsets.UTF_8));
    }

    private void addLogs(Cluster.Node node, Sink files, long deadline) throws IOException {
        for (String component : Components.of(node.role())) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("the other nodes took more than " + LOGS_TIMEOUT.toSeconds() + " s");
            }
            LogPage page = clusters.logs(node.host(), component, LogPage.MAX_LINES, "");
            files.add("kubernetes/" + node.name() + "/" + component + ".log", String.join("\n", page.lines()) + "\n");
        }
    }
}
