package org.bowline.driver.kubernetes.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class DrainerApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private final KubernetesClient api = SERVER.client();
    private final KubernetesDrainer drainer = new KubernetesDrainer(TestServices.proxy(
            KubernetesAccess.class, (self, method, arguments) -> switch (method.getName()) {
                case "api" -> api;
                case "state" -> SERVER.state();
                case "clusterId" -> Optional.of(TestCluster.ID);
                default -> List.of(DrainRulesTest.node(FIRST), DrainRulesTest.node(SECOND));
            }));

    @BeforeEach
    void registerTwoNodes() {
        Stream.of(FIRST, SECOND)
                .forEach(node -> api.resource(TestObjects.node(node, "True")).create());
        SERVER.awaitState(state -> state.nodes().all().size() == 2);
    }

    private boolean isCordoned() {
        return Boolean.TRUE.equals(
                api.nodes().withName(FIRST.name()).get().getSpec().getUnschedulable());
    }

    private void run(Pod pod) {
        Pod created = api.resource(pod).create();
        created.setStatus(pod.getStatus());
        api.resource(created).updateStatus();
    }

    @Test
    void aDrainWaitsForABudgetAndKeepsAPodWithoutAController() throws IOException {
        run(TestObjects.replica("web", 1, FIRST));
        run(TestObjects.pod("bare", FIRST, "example.com/app:1"));
        PodDisruptionBudget budget = api.resource(new PodDisruptionBudgetBuilder()
                        .withMetadata(TestObjects.named("web"))
                        .withNewSpec()
                        .withNewMinAvailable(1)
                        .withNewSelector()
                        .addToMatchLabels("app", "web")
                        .endSelector()
                        .endSpec()
                        .build())
                .create();
        budget.getStatus().setObservedGeneration(1L);
        api.resource(budget).updateStatus();

        drainer.drain(FIRST.host(), Duration.ZERO);
        taintAsTheControllerManagerWould();

        assertThat(drainer.drain(FIRST.host(), Duration.ZERO).orElseThrow()).contains("Budget", "default/web-1");
        assertThat(isCordoned()).isTrue();
        SERVER.awaitState(state -> KubernetesDrainer.isUnderMaintenance(state, FIRST.name()));

        api.resource(budget).delete();
        drainer.drain(FIRST.host(), Duration.ZERO);

        assertThat(drainer.drain(FIRST.host(), Duration.ZERO)).isEmpty();
        assertThat(api.pods().inNamespace("default").list().getItems())
                .singleElement()
                .returns("bare", pod -> pod.getMetadata().getName());

        drainer.uncordon(FIRST.host());

        assertThat(isCordoned()).isFalse();
        SERVER.awaitState(state -> !KubernetesDrainer.isUnderMaintenance(state, FIRST.name()));
    }

    private void taintAsTheControllerManagerWould() {
        Node node = api.nodes().withName(FIRST.name()).get();
        node.getSpec().getTaints().add(new Taint("NoSchedule", "node.kubernetes.io/unschedulable", null, null));
        api.resource(node).update();
    }

    @Test
    void noPodIsEvictedWhileNoControllerWouldRemoveItFromItsService() throws IOException {
        run(TestObjects.replica("web", 1, FIRST));

        assertThat(drainer.drain(FIRST.host(), Duration.ZERO))
                .hasValueSatisfying(waitsFor -> assertThat(waitsFor).contains("kube-controller-manager"));
        assertThat(api.pods().inNamespace("default").withName("web-1").require().isMarkedForDeletion())
                .isFalse();
    }

    @Test
    void aNodeThatAUserHasCordonedStaysCordoned() throws IOException {
        Node node = api.nodes().withName(FIRST.name()).get();
        node.getSpec().setUnschedulable(true);
        api.resource(node).update();

        drainer.drain(FIRST.host(), Duration.ZERO);
        drainer.uncordon(FIRST.host());

        assertThat(isCordoned()).isTrue();
    }
}
