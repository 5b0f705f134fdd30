package org.bowline.driver.kubernetes.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.check.CheckTargets.Endpoint;
import org.bowline.driver.kubernetes.check.CheckTargets.PublishedPort;
import org.bowline.driver.kubernetes.check.CheckTargets.PublishedService;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TargetRulesTest {
    private final Service service = TestObjects.loadBalancer("web", 2020, 80)
            .edit()
            .editSpec()
            .addToSelector("app", "web")
            .editFirstPort()
            .withNodePort(30080)
            .withNewTargetPort("http")
            .endPort()
            .endSpec()
            .build();

    private static Pod pod(String app, int number, Peer node) {
        Pod pod = TestObjects.replica(app, number, node);
        pod.getSpec()
                .getContainers()
                .get(0)
                .getPorts()
                .add(new ContainerPortBuilder()
                        .withName("http")
                        .withContainerPort(8080)
                        .build());
        return pod;
    }

    private List<PublishedService> services(Pod... pods) {
        List<HasMetadata> objects = new ArrayList<>(List.of(pods));
        objects.add(service);
        return TargetRules.select(ClusterState.of(objects), List.of(WORKER), List.of())
                .services();
    }

    @Test
    void onlyTheReadyPodsOnLiveNodesAreEndpoints() {
        Pod starting = pod("web", 3, FIRST);
        starting.getStatus().getConditions().clear();
        Pod terminating = pod("web", 4, FIRST);
        terminating.getMetadata().setDeletionTimestamp("2020-01-01T00:00:00Z");

        assertThat(services(pod("web", 1, FIRST), pod("web", 2, WORKER), starting, terminating, pod("db", 5, FIRST)))
                .containsExactly(new PublishedService(
                        "default/web",
                        List.of(new PublishedPort(0, 30080, List.of(new Endpoint("web-1", "10.244.0.1", 8080))))));
        assertThat(services(starting)).isEmpty();
    }

    @Test
    void aNamedPortMayBelongToASidecar() {
        Pod pod = pod("web", 1, FIRST);
        pod.getSpec().setInitContainers(pod.getSpec().getContainers());
        pod.getSpec().setContainers(List.of());

        assertThat(services(pod).get(0).ports()).hasSize(1);
    }

    @Test
    void aServiceWhosePodsLackItsNamedPortIsListedWithoutPorts() {
        assertThat(services(TestObjects.replica("web", 1, FIRST)))
                .containsExactly(new PublishedService("default/web", List.of()));
    }

    static Stream<Consumer<Service>> exclusions() {
        return Stream.of(
                service -> service.getMetadata().getAnnotations().put(TargetRules.ANNOTATION, "false"),
                service -> service.getSpec().setType("ClusterIP"),
                service -> service.getSpec().setLoadBalancerSourceRanges(List.of("192.0.2.0/24")),
                service -> service.getSpec().getSelector().clear(),
                service -> service.getSpec().getPorts().get(0).setProtocol("UDP"));
    }

    @ParameterizedTest
    @MethodSource("exclusions")
    void aServiceThatMayRefuseTheCheckGetsNoConnection(Consumer<Service> change) {
        change.accept(service);

        assertThat(services(pod("web", 1, FIRST))).isEmpty();
    }

    @Test
    void aServiceWhosePodsAreIsolatedIsNotChecked() {
        NetworkPolicy policy = new NetworkPolicyBuilder()
                .withMetadata(TestObjects.named("closed"))
                .withNewSpec()
                .withPolicyTypes("Ingress")
                .endSpec()
                .build();

        assertThat(TargetRules.select(ClusterState.of(service, pod("web", 1, FIRST), policy), List.of(), List.of())
                        .services())
                .isEmpty();
    }
}
