package org.bowline.driver.kubernetes.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.client.EndpointProbe;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.controller.NodeRemoval;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Drains the first node for a reboot and for its removal. */
class DrainerApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer("endpointslice-controller");

    private final KubernetesClient api = SERVER.client();
    private final KubernetesDrainer drainer = new KubernetesDrainer(
            TestServices.proxy(KubernetesAccess.class, (self, method, arguments) -> switch (method.getName()) {
                case "api" -> api;
                case "state" -> SERVER.state();
                case "clusterId" -> Optional.of(TestCluster.ID);
                default -> List.of(DrainRulesTest.node(FIRST), DrainRulesTest.node(SECOND));
            }),
            InstantSource.offset(InstantSource.system(), Duration.ofHours(1))); // all pods are old

    @BeforeEach
    void registerTwoNodes() {
        api.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-system")
                        .withName("kube-dns")
                        .endMetadata()
                        .withNewSpec()
                        .withClusterIP("None")
                        .addToSelector("k8s-app", "kube-dns")
                        .endSpec()
                        .build())
                .create();
        await().atMost(Duration.ofMinutes(1)).until(() -> new EndpointProbe().passes(api));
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

        assertThat(drainer.drain(FIRST.host(), Duration.ZERO).orElseThrow()).contains("Budget", "default/web-1");
        assertThat(isCordoned()).isTrue();
        SERVER.awaitState(state -> KubernetesDrainer.isUnderMaintenance(state, FIRST.name()));

        api.resource(budget).delete();
        drainer.drain(FIRST.host(), Duration.ZERO);

        assertThat(drainer.drain(FIRST.host(), Duration.ZERO)).isEmpty();
        assertThat(pods()).containsExactly("bare");

        drainer.uncordon(FIRST.host());

        assertThat(isCordoned()).isFalse();
        SERVER.awaitState(state -> !KubernetesDrainer.isUnderMaintenance(state, FIRST.name()));
    }

    private List<String> pods() {
        return api.pods().inNamespace("default").list().getItems().stream()
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    private static NodeRemoval removal(Path kubectl) {
        return new NodeRemoval(new Kubectl(kubectl, SERVER.kubeconfig()));
    }

    @Test
    void noPodIsEvictedWhileNoControllerWouldRemoveItFromItsService() throws IOException {
        api.resource(TestObjects.deployment("web", 2, 2)
                        .edit()
                        .editSpec()
                        .withNewTemplate()
                        .withMetadata(TestObjects.replica("web", 0, FIRST).getMetadata())
                        .withSpec(TestObjects.replica("web", 0, FIRST).getSpec())
                        .endTemplate()
                        .endSpec()
                        .build())
                .create();
        run(TestObjects.replica("web", 1, FIRST));
        run(TestObjects.replica("web", 2, FIRST));
        SERVER.awaitState(state -> state.deployments().all().size() == 1);
        NodeRemoval removal = removal(TestApiServer.program("kubectl"));

        try (Closeable ignored = SERVER.suspendControllers()) {
            assertThat(drainer.drain(FIRST.host(), Duration.ZERO)).contains(EndpointProbe.WAITS_FOR);
            assertThatIOException()
                    .isThrownBy(() -> removal.drain(FIRST, api))
                    .withMessageEndingWith(EndpointProbe.WAITS_FOR);
        }
        assertThat(pods()).containsExactly("web-1", "web-2");

        await().atMost(Duration.ofMinutes(1)).until(() -> new EndpointProbe().passes(api));
        drainer.drain(FIRST.host(), KubernetesDrainer.PATIENCE);

        assertThat(pods()).as("the wait has not used up the patience").containsExactly("web-2");
        try (Closeable ignored = SERVER.suspendControllers()) {
            assertThat(drainer.drain(FIRST.host(), Duration.ZERO))
                    .as("while the last replica is held")
                    .contains(EndpointProbe.WAITS_FOR);
        }
    }

    @Test
    void aWebhookThatIsDownBlocksNoRemoval() throws IOException {
        run(TestObjects.replica("web", 1, FIRST));
        new Kubectl(TestApiServer.program("kubectl"), SERVER.kubeconfig()).apply("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: down}
                webhooks:
                  - name: down.example.com
                    clientConfig: {url: "https://127.0.0.1:1"}
                    rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [services]}]
                    sideEffects: None
                    admissionReviewVersions: [v1]
                """);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThatThrownBy(() -> api.services()
                                .inNamespace("kube-system")
                                .withName("kube-dns")
                                .patch(PatchContext.of(PatchType.JSON_MERGE), "{}"))
                        .hasMessageContaining("down.example.com"));

        removal(TestApiServer.program("kubectl")).drain(FIRST, api);

        assertThat(pods()).isEmpty();
    }

    @Test
    void aDrainThatFailsBlocksTheRemoval() {
        NodeRemoval removal = removal(Path.of("/bin/false"));

        assertThatIOException().isThrownBy(() -> removal.drain(FIRST, api)).withMessageContaining("pods to stop");
    }

    @Test
    void eachStepOfARemovalCanBeRepeated() throws IOException {
        run(TestObjects.pod("leaving", FIRST, "example.com/app:1"));
        run(TestObjects.pod("other", SECOND, "example.com/app:1"));
        NodeRemoval removal = removal(TestApiServer.program("kubectl"));

        for (int i = 0; i < 2; i++) {
            removal.drain(FIRST, api);
            removal.unregister(FIRST, api);
        }

        assertThat(pods()).containsExactly("other");
        assertThat(api.nodes().withName(FIRST.name()).get()).isNull();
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
