package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.HOST;
import static org.bowline.applications.Fixtures.NEW;
import static org.bowline.applications.Fixtures.object;
import static org.bowline.applications.Fixtures.revision;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.spi.monitoring.SiteCheck.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DnsOutageTest {
    private static final String READY = "{phase: Running, conditions: [{type: Ready, status: 'True'}]}";
    private static final String STARTING = "{phase: Running}";

    private final List<Node> nodes = new ArrayList<>(List.of(node("a", false), node("b", false), node("c", true)));
    private final List<HasMetadata> objects =
            new ArrayList<>(List.of(object(DaemonSet.class, "metadata: {name: coredns, namespace: kube-system}")));

    private String nodeStatus = "{}";

    private static Node node(String name, boolean lost) {
        return new Node(name, HOST, name, "192.0.2.1", lost, !lost, true);
    }

    private Pod pod(String namespace, String app, String node, String status) {
        Pod pod = object(Pod.class, """
                metadata:
                  namespace: %1$s
                  name: %2$s-%5$d
                  creationTimestamp: '2026-01-01T00:00:00Z'
                  labels: {k8s-app: %2$s}
                  ownerReferences: [{kind: DaemonSet, name: %2$s}]
                spec: {nodeName: %3$s}
                status: %4$s
                """.formatted(namespace, app, node, status, objects.size()));
        objects.add(pod);
        return pod;
    }

    private Pod dns(String node, String status) {
        return pod("kube-system", "kube-dns", node, status);
    }

    private Optional<Finding> finding() {
        return finding(Duration.ofHours(1));
    }

    private Optional<Finding> finding(Duration nodeAge) {
        List<HasMetadata> all = new ArrayList<>(objects);
        for (Node node : nodes) {
            String yaml = "metadata: {name: %s, creationTimestamp: '%s'}".formatted(node.name(), Instant.EPOCH);
            all.add(object(io.fabric8.kubernetes.api.model.Node.class, yaml + "\nstatus: " + nodeStatus));
        }
        return new DnsOutage(ClusterState.of(all), nodes).finding(Instant.EPOCH.plus(nodeAge));
    }

    @Test
    void aJoiningNodeIsNoProblemUntilAnApplicationIsReadyThere() {
        dns("a", READY);
        pod("kube-system", "traefik", "b", READY);
        pod("shop", "agent", "b", "{phase: Pending}");
        assertThat(finding(Duration.ofMinutes(1))).isEmpty();
        assertThat(status().problems().toString()).doesNotContain("DNS");
        assertThat(finding(Duration.ofMinutes(6))).isPresent();

        pod("shop", "web", "b", READY);
        assertThat(finding(Duration.ofMinutes(1))).isPresent();
    }

    @Test
    void aNodeThatHasJustBootedGetsTheSameTimeAsANewOne() {
        dns("a", READY);
        nodeStatus = "{conditions: [{type: Ready, status: 'True', lastTransitionTime: '1970-01-01T01:00:00Z'}]}";

        assertThat(finding(Duration.ofMinutes(61))).isEmpty();
        assertThat(finding(Duration.ofMinutes(66))).isPresent();

        nodeStatus = nodeStatus.replace("True", "False");
        assertThat(finding(Duration.ofMinutes(61))).isPresent();
    }

    private ApplicationStatus status() {
        ClusterSnapshot cluster = new ClusterSnapshot(ClusterState.of(objects), nodes, List.of(), true, Map.of());
        return new StatusBuilder(cluster, NEW, null, revision(), revision(), true).status("shop", List.of());
    }

    @Test
    void aNodeWithoutDnsAffectsOnlyThePodsThatRunOnIt() {
        dns("a", READY);
        dns("b", STARTING);
        pod("shop", "web", "a", READY);
        pod("shop", "report", "b", "{phase: Succeeded}");
        pod("kube-system", "traefik", "b", READY);
        assertThat(status().health()).isEqualTo(Health.HEALTHY);
        assertThat(finding()).map(Finding::outage).contains(false);

        pod("shop", "web", "b", READY);
        assertThat(status().health()).isEqualTo(Health.DEGRADED);
        assertThat(status().problems()).singleElement().asString().contains("DNS is down on b:");
        assertThat(finding()).map(Finding::outage).contains(true);
    }

    @Test
    void noDnsOnAnyLiveNodeIsAnOutageEvenWithoutApplications() {
        dns("a", READY).getMetadata().setDeletionTimestamp("2026-01-02T00:00:00Z");
        pod("kube-system", "other", "b", "{phase: Failed}");
        dns("c", READY);
        assertThat(finding()).get().matches(Finding::outage).asString().contains("on a, b:");

        nodes.addAll(List.of(node("d", false), node("e", false)));
        assertThat(finding()).get().asString().contains("on 4 hosts:");
    }

    @Test
    void aRollingUpdateOfCoreDnsAndALostHostAreNoDnsProblem() {
        dns("a", READY);
        dns("a", STARTING);
        dns("b", READY);

        assertThat(finding()).isEmpty();
    }

    @Test
    void dnsIsListedAfterALostHostAndBeforeTheCrashThatItMayCause() {
        pod("shop", "web", "a", "{containerStatuses: [{name: main, lastState: {terminated: {exitCode: 1}}}]}");
        pod("shop", "web", "c", READY);
        pod("shop", "web", "null", "{phase: Pending}");

        assertThat(status().health()).isEqualTo(Health.DOWN);
        assertThat(status().problems().toString()).containsSubsequence("c is unreachable", "DNS", "exited");
    }

    @ParameterizedTest
    @CsvSource({"a, '', DEGRADED", "b, '', HEALTHY", "a, other/web, HEALTHY"})
    void aFailedNetworkCheckAffectsThePodsOfItsNode(String name, String service, Health health) {
        dns("a", READY);
        dns("b", READY);
        pod("shop", "web", "a", READY);
        var problem = new KubernetesAccess.NetworkProblem(
                new Reason("A firewall blocks pods", ""), service.isEmpty() ? List.of() : List.of(service));

        nodes.replaceAll(node -> node.name().equals(name)
                ? new Node(name, HOST, name, "192.0.2.1", false, true, true, false, Optional.of(problem))
                : node);

        assertThat(status().health()).isEqualTo(health);
    }
}
