package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.HOST;
import static org.bowline.applications.Fixtures.NEW;
import static org.bowline.applications.Fixtures.SHOP;
import static org.bowline.applications.Fixtures.object;
import static org.bowline.applications.Fixtures.releaseSecret;
import static org.bowline.applications.Fixtures.request;
import static org.bowline.applications.Fixtures.revision;
import static org.bowline.applications.Fixtures.rolledBack;
import static org.bowline.applications.Fixtures.volume;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceStatus;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.api.settings.Settings;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.model.ApplicationStatus.Link;
import org.bowline.applications.model.ApplicationStatus.Workload;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Task;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatusBuilderTest {
    private static final String READY = "{phase: Running, conditions: [{type: Ready, status: 'True'}]}";
    private static final String STARTING = "{phase: Running}";
    private static final String CRASHING =
            "{phase: Running, containerStatuses: [{name: main, lastState: {terminated: {exitCode: 1}}}]}";
    private static final String DATABASE = "{kind: StatefulSet, metadata: {name: db}}";
    private static final Revision CHART = revision(
            "{kind: Deployment, metadata: {name: web}}",
            DATABASE,
            "{kind: Service, metadata: {name: web}}",
            "{kind: Secret, metadata: {name: db}, stringData: {password: hunter22}}");

    private final List<Node> nodes = new ArrayList<>(List.of(
            new Node("b", HOST, "b", "192.0.2.2", true, false, true),
            new Node("a", new TestIdentity().id(), "a", "192.0.2.1", false, true, true)));
    private final Deployment web =
            object(Deployment.class, "{metadata: {name: web, namespace: shop}, spec: {replicas: 1}, status: {}}");
    private final StatefulSet database = object(StatefulSet.class, """
            metadata: {name: db, namespace: shop, generation: 1}
            spec: {replicas: 1, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}}
            status: {observedGeneration: 1, currentRevision: good, updateRevision: next}
            """);
    private final List<HasMetadata> objects = new ArrayList<>(List.of(web, database));

    private Pod pod(String kind, String owner, String node, String status) {
        Pod pod = object(Pod.class, """
                metadata:
                  namespace: shop
                  name: %2$s-%5$d
                  creationTimestamp: '2026-01-01T00:00:00Z'
                  labels: {pod-template-hash: abc}
                  ownerReferences: [{kind: %1$s, name: %2$s}]
                spec: {nodeName: '%3$s', volumes: [{emptyDir: {}}, {persistentVolumeClaim: {claimName: data-%2$s}}]}
                status: %4$s
                """.formatted(kind, owner, node, status, objects.size()));
        objects.add(pod);
        return pod;
    }

    private Pod webPod(String node, String status) {
        return pod("ReplicaSet", "web-abc", node, status);
    }

    private Pod databasePod(String node, String status) {
        return pod("StatefulSet", "db", node, status);
    }

    private void startAll() {
        webPod("a", READY);
        databasePod("a", READY);
    }

    private ClusterSnapshot cluster() {
        return new ClusterSnapshot(ClusterState.of(objects), nodes, List.of(volume("pv", "data-db")), true, Map.of());
    }

    private ApplicationStatus status() {
        return status(CHART, CHART);
    }

    private ApplicationStatus status(Revision current, Revision newest) {
        return new StatusBuilder(cluster(), NEW, null, current, newest, true).status("shop", List.of());
    }

    private List<String> problems() {
        return status().problems().stream().map(Reason::detail).toList();
    }

    @Test
    void aLostHostIsTheFirstCauseAndIsReportedOnce() {
        webPod("a", CRASHING);
        webPod("b", READY);
        databasePod("b", READY);

        assertThat(status().health()).isEqualTo(Health.DOWN);
        assertThat(status().ready()).isZero();
        assertThat(problems()).hasSize(2).first().asString().startsWith("b is unreachable, and the data of db-");
        assertThat(status().pods())
                .extracting(ApplicationStatus.Pod::status)
                .containsExactly("Unknown", "Running", "Unknown");
    }

    @Test
    void aRebootOfTheHostWithTheDataIsTheFirstCause() {
        nodes.set(0, new Node("b", HOST, "b", "192.0.2.2", false, true, true, true, Optional.empty()));
        Revision chart = revision(DATABASE, "{kind: PersistentVolumeClaim, metadata: {name: data-db}}");
        assertThat(status(chart, chart).problems()).first().matches(SharedCause.NODE_NOT_READY::explains);

        databasePod("a", READY);
        assertThat(status(chart, chart).problems()).isEmpty();
    }

    @Test
    void aCrashIsListedBeforeAPodThatIsOnlySlow() {
        databasePod("a", STARTING);
        webPod("a", CRASHING);

        assertThat(problems()).hasSize(2).first().asString().contains("exited");
    }

    @Test
    void anUnscheduledPodNamesTheRemovedHostThatHasItsData() {
        databasePod("", "{phase: Pending}");
        nodes.remove(0);

        assertThat(problems().get(0)).startsWith("b is not in the cluster");
    }

    @Test
    void evictedCompletedAndUnrelatedPodsAreNoProblem() {
        startAll();
        webPod("a", "{phase: Failed, containerStatuses: [{state: {terminated: {exitCode: 137}}}]}");
        pod("Job", "report", "a", CRASHING);
        pod("Backup", "nightly", "b", "{phase: Succeeded}");
        pod("None", "debug", "a", CRASHING).getMetadata().setOwnerReferences(List.of());

        assertThat(status().health()).isEqualTo(Health.HEALTHY);
    }

    @Test
    void aTerminatingPodIsNotReady() {
        startAll();
        web.getSpec().setReplicas(2);
        webPod("a", READY).getMetadata().setDeletionTimestamp("2026-01-02T00:00:00Z");

        assertThat(status().health()).isEqualTo(Health.DEGRADED);
        assertThat(problems()).containsExactly("The Deployment web has 1 of 2 pods");
    }

    @Test
    void surplusPodsAreNotCountedButTheirDefectsAreReportedWithoutSecrets() {
        startAll();
        webPod("a", READY);
        webPod("a", "{containerStatuses: [{state: {waiting: {reason: RunError, message: bad hunter22}}}]}");

        assertThat(status().ready()).isEqualTo(2);
        assertThat(problems()).singleElement().asString().endsWith("bad " + Settings.MASK);
    }

    @Test
    void aMissingWorkloadIsAnOutageUnlessAnUpgradeDeletesIt() {
        databasePod("a", READY);
        objects.remove(web);

        assertThat(status().health()).isEqualTo(Health.DOWN);
        assertThat(status(CHART, revision(DATABASE)).health()).isEqualTo(Health.HEALTHY);
    }

    @Test
    void aWorkloadThatAnUpgradeAddsIsNoOutage() {
        databasePod("a", READY);
        webPod("a", STARTING);

        assertThat(status(revision(DATABASE), CHART).health()).isEqualTo(Health.DEGRADED);
    }

    @Test
    void aDaemonSetNeedsAPodOnEachOfItsNodes() {
        Revision chart = revision("{kind: DaemonSet, metadata: {name: agent}}");
        objects.add(object(DaemonSet.class, """
                {metadata: {name: agent, namespace: shop}, spec: {updateStrategy: {type: RollingUpdate}},
                 status: {desiredNumberScheduled: 2}}"""));
        pod("DaemonSet", "agent", "a", READY);

        assertThat(status(chart, chart).workloads())
                .containsExactly(new Workload("DaemonSet", "shop", "agent", 1, 2, false));
    }

    @Test
    void aLoadBalancerWithoutAnAddressIsReachedThroughALiveNode() {
        startAll();
        Service service = object(Service.class, """
                metadata: {name: web, namespace: shop}
                spec:
                  type: LoadBalancer
                  ports:
                    - {port: 80, nodePort: 30080, protocol: TCP}
                    - {port: 53, nodePort: 30053, protocol: UDP}
                    - {port: 443, protocol: TCP}
                    - {port: 9000, name: https-admin, protocol: TCP}
                status: {conditions: [{message: The port is taken}]}
                """);
        objects.add(service);
        assertThat(problems()).containsExactly("The Service web has no address. The port is taken");
        assertThat(status().links()).extracting(Link::url).containsExactly("http://192.0.2.1:30080/");

        service.setStatus(object(ServiceStatus.class, "loadBalancer: {ingress: [{ip: 192.0.2.9}]}"));
        assertThat(problems()).isEmpty();
        assertThat(status().links())
                .extracting(Link::url)
                .containsExactly("http://192.0.2.9:80/", "https://192.0.2.9:443/", "https://192.0.2.9:9000/");
    }

    @Test
    void anOperatorsPodsCountOnlyInANamespaceOfOneApplication() {
        startAll();
        pod("Cluster", "queue", "a", CRASHING);
        objects.add(releaseSecret("shop", "shop", "deployed"));
        assertThat(list()).containsExactly("shop DOWN");

        objects.add(releaseSecret("shop", "unread", "deployed"));
        objects.add(releaseSecret("test", "shop", "deployed"));
        objects.add(releaseSecret("test", "removed", "uninstalled"));
        assertThat(list()).containsExactly("shop HEALTHY", "shop@test UNKNOWN", "unread UNKNOWN");
    }

    @Test
    void anUninstalledApplicationIsListedWhileItHasDataOrAFailure() {
        assertThat(list(NEW)).isEmpty();
        assertThat(list(NEW.withClaims(Set.of("shop/data-db")))).containsExactly("shop NOT_INSTALLED");
        assertThat(list(NEW.finish(rolledBack(0)))).containsExactly("shop NOT_INSTALLED");
    }

    @ParameterizedTest
    @CsvSource({"next, Too large", "other, The Helm release has not been read yet"})
    void noMessageOfAPodIsShownUntilTheSecretsOfTheNewestRevisionAreRead(String unreadable, String problem) {
        startAll();
        webPod("a", "{containerStatuses: [{state: {waiting: {reason: RunError, message: bad new-password}}}]}");
        HasMetadata next = releaseSecret("shop", "shop", "pending-upgrade");
        next.getMetadata().setName("sh.helm.release.v1.shop.v2");
        next.getMetadata().setUid("next");
        objects.addAll(List.of(releaseSecret("shop", "shop", "deployed"), next));
        LoadedRevisions loaded = new LoadedRevisions(Map.of("shop@shop", CHART), Map.of(unreadable, "Too large"));

        ApplicationStatus status = new StatusList("cluster", Map.of(), List.of())
                .derive(cluster(), loaded)
                .get(0);

        assertThat(status.problems()).extracting(Reason::detail).containsExactly(problem);
        assertThat(status.health()).isEqualTo(Health.UNKNOWN);
    }

    private List<String> list(Application... records) {
        LoadedRevisions loaded = new LoadedRevisions(Map.of("shop@shop", CHART), Map.of());
        return new StatusList("cluster", Map.of(), List.of(records))
                .derive(cluster(), loaded).stream()
                        .map(one -> one.id() + " " + one.health())
                        .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "good, a, starting, 0",
        "good, a, crashing, 1",
        "bad, a, starting, 1",
        "bad, a, ready, 0",
        "next, a, crashing, 0",
        "bad, b, crashing, 0"
    })
    void aPodIsStuckIfItIsOutdatedAndCannotBeExpectedToStart(String hash, String node, String state, int stuck) {
        String status = Map.of("starting", STARTING, "crashing", CRASHING).getOrDefault(state, READY);
        databasePod(node, status).getMetadata().setLabels(Map.of("controller-revision-hash", hash));
        webPod("a", CRASHING);

        assertThat(stuck(Duration.ZERO)).hasSize(stuck);
        assertThat(stuck(ClusterState.MAX_AGE)).isEmpty();

        objects.remove(database);
        assertThat(stuck(Duration.ZERO)).as("without its StatefulSet").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"type: OnDelete", "{type: RollingUpdate, rollingUpdate: {partition: 1}}"})
    void noPodIsStuckIfTheChartControlsItsReplacement(String strategy) {
        databasePod("a", CRASHING);
        database.getSpec().setUpdateStrategy(object(StatefulSetUpdateStrategy.class, strategy));

        assertThat(stuck(Duration.ZERO)).isEmpty();
    }

    @Test
    void aPodOfATemplateThatTheStatusDoesNotNameYetIsNotStuck() {
        databasePod("a", STARTING).getMetadata().setLabels(Map.of("controller-revision-hash", "newest"));
        database.getMetadata().setGeneration(3L);
        database.getStatus().setObservedGeneration(2L);

        assertThat(stuck(Duration.ZERO)).isEmpty();
    }

    private List<Pod> stuck(Duration age) {
        return StuckPods.find(ClusterState.of(objects).withAge(age), nodes, CHART.rendered());
    }

    @Test
    void aSurplusPodThatIsStartingIsNoProblem() {
        startAll();
        webPod("a", STARTING);

        assertThat(status().health()).isEqualTo(Health.HEALTHY);
    }

    @Test
    void thePodsOfOthersInTheDefaultNamespaceDoNotCount() {
        pod("Cluster", "queue", "a", CRASHING).getMetadata().setNamespace("default");
        objects.add(releaseSecret("default", "shop", "deployed"));
        LoadedRevisions loaded = new LoadedRevisions(Map.of("shop@default", revision()), Map.of());

        assertThat(new StatusList("cluster", Map.of(), List.of()).derive(cluster(), loaded))
                .extracting(ApplicationStatus::health)
                .containsExactly(Health.HEALTHY);
    }

    @Test
    void withoutTheClusterAnApplicationIsListedOnceItsInstallationHasStarted() {
        Task task = Task.of(SHOP, request(Action.INSTALL, 0));

        assertThat(new StatusList("cluster", Map.of(), List.of(NEW)).withoutCluster(Set.of(), "Not loaded"))
                .isEmpty();
        assertThat(new StatusList("cluster", Map.of(SHOP, task), List.of(NEW)).withoutCluster(Set.of(), "Not loaded"))
                .extracting(ApplicationStatus::health)
                .containsExactly(Health.UNKNOWN);
    }

    @Test
    void theSecretsOfBothRevisionsAreRemovedDuringAnUpgrade() {
        startAll();
        webPod("a", "{containerStatuses: [{state: {waiting: {reason: RunError, message: hunter22 or swordfish}}}]}");
        Revision next = revision("{kind: Secret, metadata: {name: db}, stringData: {password: swordfish}}");

        assertThat(status(CHART, next).problems().get(0).detail()).endsWith(Settings.MASK + " or " + Settings.MASK);
    }

    @Test
    void aScheduledPodIsNotExcusedByALostHostAndAtMostFiveProblemsAreListed() {
        for (int i = 0; i < 3; i++) {
            webPod("a", CRASHING);
            databasePod("a", CRASHING);
        }

        assertThat(problems()).hasSize(5).allMatch(problem -> problem.contains("exited"));
    }

    @Test
    void aBarePodOfTheChartCountsInAnyNamespaceButItsNeighboursDoNot() {
        Pod bare = pod("None", "tool", "a", CRASHING);
        bare.getMetadata().setOwnerReferences(List.of());
        bare.getMetadata().setName("tool");
        bare.getMetadata().setNamespace("other");
        pod("Cluster", "queue", "a", READY).getMetadata().setNamespace("other");
        Revision chart = revision("{kind: Pod, metadata: {name: tool, namespace: other}}");

        assertThat(status(chart, chart).workloads()).containsExactly(new Workload("Pod", "other", "tool", 0, 1, false));
    }

    @Test
    void anUnscheduledPodIsBlamedOnlyOnALostHostThatHasItsOwnData() {
        webPod("", STARTING);
        assertThat(problems()).noneMatch(problem -> problem.contains("unreachable"));

        databasePod("", STARTING);
        nodes.set(0, new Node("b", HOST, "b", "192.0.2.2", false, false, true));
        assertThat(problems()).noneMatch(problem -> problem.contains("unreachable"));
    }
}
