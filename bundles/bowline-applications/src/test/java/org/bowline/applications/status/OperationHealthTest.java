package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.HOST;
import static org.bowline.applications.Fixtures.NEW;
import static org.bowline.applications.Fixtures.SHOP;
import static org.bowline.applications.Fixtures.object;
import static org.bowline.applications.Fixtures.request;
import static org.bowline.applications.Fixtures.revision;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.applications.Fixtures;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Phase;
import org.bowline.applications.state.Task;
import org.bowline.applications.values.Values;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The states that a user has caused, by an operation or by stopping the application, are not alarms. */
class OperationHealthTest {
    private static final Revision CHART = revision(
            "{kind: Deployment, metadata: {name: web}}",
            "{kind: Deployment, metadata: {name: db}}",
            "{kind: Service, metadata: {name: web}}");

    private final List<Node> nodes = List.of(new Node("b", HOST, "b", "192.0.2.2", true, false, true));
    private final List<HasMetadata> objects = new ArrayList<>(
            List.of(object(Service.class, "{metadata: {name: web, namespace: shop}, spec: {type: LoadBalancer}}")));

    private void deployment(String name, int replicas, boolean marked) {
        String yaml = "{metadata: {name: %s, namespace: shop, annotations: {%s}}, spec: {replicas: %d}, status: {}}";
        objects.add(
                object(Deployment.class, yaml.formatted(name, marked ? PodRollout.STOPPED + ": '1'" : "", replicas)));
    }

    private ClusterSnapshot cluster() {
        return new ClusterSnapshot(ClusterState.of(objects), nodes, List.of(), true, Map.of());
    }

    private ApplicationStatus status(@Nullable Task task) {
        return new StatusBuilder(cluster(), NEW, task, CHART, CHART, true).status("shop", List.of());
    }

    @ParameterizedTest
    @CsvSource({"INSTALL, 0", "UNINSTALL, 1", "UPGRADE, 1", "CONFIGURE, 1", "ROLLBACK, 2", "RESTART, 1", "START, 1"})
    void anOperationWaitsForMissingWorkloadsAndAddresses(Action action, int base) {
        ApplicationStatus status = status(Task.of(SHOP, request(action, base, "")));

        assertThat(status.health()).isEqualTo(Health.PENDING);
        assertThat(status.problems()).isEmpty();
        assertThat(status.waitingFor()).hasSize(3).contains("The Deployment db has not been created yet");
        assertThat(status.serves()).isFalse();
    }

    @Test
    void theSnapshotBeforeAnUpgradeExcusesNothing() {
        assertThat(status(new Task(SHOP, request(Action.UPGRADE, 1), Phase.SNAPSHOT))
                        .health())
                .isEqualTo(Health.DOWN);
    }

    @Test
    void movingAVolumeExcusesOnlyTheApplicationThatHasIt() {
        ClusterSnapshot moving = new ClusterSnapshot(
                ClusterState.of(objects),
                nodes,
                List.of(Fixtures.volume("pv", "data"), Fixtures.volume("other", "other")),
                true,
                Map.of("shop/data", "Move shop/data"));
        Application owner = NEW.withClaims(Set.of("shop/data"));
        Application neighbour = NEW.withClaims(Set.of("shop/other"));

        assertThat(new StatusBuilder(moving, owner, null, CHART, CHART, true).status("shop", List.of()))
                .extracting(ApplicationStatus::health, ApplicationStatus::activity)
                .containsExactly(Health.PENDING, "Move shop/data");
        assertThat(new StatusBuilder(moving, neighbour, null, CHART, CHART, true)
                        .status("shop", List.of())
                        .health())
                .isEqualTo(Health.DOWN);
    }

    @Test
    void aLostHostIsAnAlarmDuringAnOperation() {
        deployment("web", 1, false);
        objects.add(object(Pod.class, """
                metadata:
                  namespace: shop
                  name: web-1
                  creationTimestamp: '2026-01-01T00:00:00Z'
                  ownerReferences: [{kind: Deployment, name: web}]
                spec: {nodeName: b}
                """));

        ApplicationStatus status = status(Task.of(SHOP, request(Action.RESTART, 1)));

        assertThat(status.health()).isEqualTo(Health.DOWN);
        assertThat(status.problems()).extracting(Reason::detail).containsExactly("b is unreachable");
    }

    @Test
    void aRevisionThatHasNotBeenReadYetIsNoAlarmAndRevealsNoMessage() {
        HasMetadata next = Fixtures.releaseSecret("shop", "shop", "pending-upgrade");
        next.getMetadata().setName("sh.helm.release.v1.shop.v2");
        next.getMetadata().setUid("next");
        objects.addAll(List.of(Fixtures.releaseSecret("shop", "shop", "deployed"), next));
        Task task = Task.of(SHOP, request(Action.ROLLBACK, 1));

        ApplicationStatus status = new StatusList("cluster", Map.of(SHOP, task), List.of(NEW))
                .derive(cluster(), new LoadedRevisions(Map.of("shop@shop", CHART), Map.of()))
                .get(0);

        assertThat(status.health()).isEqualTo(Health.PENDING);
        assertThat(status.waitingFor()).isEmpty();
    }

    @Test
    void aStoppedApplicationHasNoProblemsAndDoesNotServe() {
        deployment("web", 0, true);
        deployment("db", 0, true);

        assertThat(status(null).health()).isEqualTo(Health.STOPPED);
        assertThat(status(null).problems()).isEmpty();
        assertThat(status(null).serves()).isFalse();
    }

    @Test
    void anApplicationWhoseFailedChangeHasDeletedItsWorkloadsIsStillStopped() {
        Revision renamed = new Revision(
                2,
                "shop",
                "2.0.0",
                "",
                "",
                Values.NONE,
                revision("{kind: Deployment, metadata: {name: new}}").rendered());
        Application application = NEW.finish(Fixtures.stoppedAgain(1));

        ApplicationStatus status =
                new StatusBuilder(cluster(), application, null, CHART, renamed, true).status("shop", List.of());

        assertThat(status.health()).isEqualTo(Health.STOPPED);
    }

    @Test
    void anApplicationThatWasPartlyScaledUpIsDown() {
        deployment("web", 1, true);
        deployment("db", 0, true);

        assertThat(status(null).health()).isEqualTo(Health.DOWN);
        assertThat(status(null).problems()).extracting(Reason::detail).contains("The Deployment db is stopped");
    }

    @Test
    void scalingUpAStoppedApplicationLeavesItsCronJobsSuspended() {
        Revision chart =
                revision("{kind: Deployment, metadata: {name: web}}", "{kind: CronJob, metadata: {name: mail}}");
        deployment("web", 1, true);
        objects.add(object(Pod.class, """
                metadata:
                  namespace: shop
                  name: web-1
                  creationTimestamp: '2026-01-01T00:00:00Z'
                  ownerReferences: [{kind: Deployment, name: web}]
                spec: {}
                status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
                """));

        ApplicationStatus status =
                new StatusBuilder(cluster(), NEW, null, chart, chart, true).status("shop", List.of());

        assertThat(status.health()).isEqualTo(Health.DEGRADED);
        assertThat(status.problems()).singleElement().asString().contains("CronJobs", "Start the application");
        assertThat(status.workloads()).as("the page offers Start").allMatch(ApplicationStatus.Workload::stopped);
    }

    @ParameterizedTest
    @CsvSource({
        "'port: 4222, name: nats', 192.0.2.9:4222",
        "'port: 5432', 192.0.2.9:5432",
        "'port: 8080, appProtocol: grpc', 192.0.2.9:8080",
        "'port: 8222, name: monitor, appProtocol: http', http://192.0.2.9:8222/",
        "'port: 7000, targetPort: http-web', http://192.0.2.9:7000/",
        "'port: 7000, targetPort: 8080', http://192.0.2.9:7000/",
        "'port: 80, name: service', http://192.0.2.9:80/"
    })
    void onlyAWebPortGetsAWebAddress(String port, String expected) {
        Service service = object(Service.class, """
                metadata: {name: web}
                spec: {ports: [{protocol: TCP, %s}]}
                status: {loadBalancer: {ingress: [{ip: 192.0.2.9}]}}
                """.formatted(port));

        assertThat(new PublishedService(service).links(nodes))
                .extracting(ApplicationStatus.Link::url)
                .containsExactly(expected);
    }
}
