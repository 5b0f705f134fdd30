package org.bowline.driver.kubernetes.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Loses the worker, while the first node keeps serving. */
class NodeLossApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final KubernetesClient api = SERVER.client();
    private final Node node = api.resource(TestObjects.node(WORKER, "True")).create();
    private final Pod affected =
            makeReady(api.resource(TestObjects.pod("affected", WORKER, "app")).create());
    private final Pod other =
            makeReady(api.resource(TestObjects.pod("other", FIRST, "app")).create());
    private final LostHosts lostHosts = new LostHosts(() -> true, () -> api);

    private void report(Peer... lost) throws IOException {
        lostHosts.update(List.of(lost));
        lostHosts.report(api);
    }

    private Pod makeReady(Pod pod) {
        Pod live = api.resource(pod).get();
        live.getStatus()
                .setConditions(List.of(
                        new PodConditionBuilder()
                                .withType("Ready")
                                .withStatus("True")
                                .build(),
                        new PodConditionBuilder()
                                .withType("Initialized")
                                .withStatus("True")
                                .build()));
        return api.resource(live).updateStatus();
    }

    private List<String> conditions(Pod pod) {
        return api.resource(pod).get().getStatus().getConditions().stream()
                .map(PodCondition::getStatus)
                .toList();
    }

    private EndpointSlice createSlice(String name, Peer... nodes) {
        EndpointSliceBuilder slice =
                new EndpointSliceBuilder().withMetadata(TestObjects.named(name)).withAddressType("IPv4");
        for (Peer peer : nodes) {
            slice.addNewEndpoint()
                    .withNodeName(peer.name())
                    .withAddresses(peer.address())
                    .withNewConditions(true, true, false)
                    .endEndpoint();
        }
        return api.resource(slice.build()).create();
    }

    @Test
    void aPodThatCannotBeDeletedDoesNotKeepAnUnlinkedHostInTheCluster() {
        KubernetesClient denying = beforeEachChange(() -> {
            throw new KubernetesClientException("denied");
        });

        new NodeRemoval(new Kubectl(Path.of("unused"), SERVER.kubeconfig())).cleanUpUnlinked(WORKER, denying);

        assertThat(api.resource(node).get()).isNull();
        assertThat(api.resource(affected).get()).isNotNull();
    }

    @Test
    void onlyThePodsOfALostHostStopReceivingTraffic() throws IOException {
        for (int i = 0; i < 10; i++) {
            createSlice("first-page-" + i);
            api.resource(TestObjects.pod("a-first-page-" + i, WORKER, "app")).create();
        }
        EndpointSlice slice = createSlice("second-page", WORKER, FIRST);

        report(THIRD, WORKER); // the third node has never registered

        assertThat(conditions(affected)).containsExactly("False", "True");
        assertThat(conditions(other)).containsOnly("True");
        assertThat(api.resource(slice).get().getEndpoints())
                .extracting("conditions.ready", "conditions.serving")
                .containsExactly(tuple(false, false), tuple(true, true));
        assertThat(KubernetesObjects.condition(api.resource(node).get(), "Ready"))
                .isEqualTo("Unknown");
    }

    @Test
    void aHostIsReportedOncePerLoss() throws IOException {
        report(WORKER);
        makeReady(affected);
        report(WORKER);
        assertThat(conditions(affected)).containsOnly("True");

        lostHosts.update(List.of());
        report(WORKER);
        assertThat(conditions(affected)).contains("False");
    }

    @Test
    void aReportThatFailsIsRepeated() throws IOException {
        SERVER.stop();
        try {
            assertThatIOException().isThrownBy(() -> report(WORKER));
        } finally {
            SERVER.start();
        }

        report(WORKER);

        assertThat(conditions(affected)).contains("False");
    }

    /** Returns a client that runs an action just before each change. */
    private KubernetesClient beforeEachChange(Runnable action) {
        return TestServices.proxy(KubernetesClient.class, (proxy, method, arguments) -> {
            if (method.getName().equals("resource")) {
                action.run();
            }
            return method.invoke(api, arguments);
        });
    }

    @Test
    void aPodThatCannotBeChangedBlocksNeitherTheEndpointsNorAnotherHost() {
        EndpointSlice slice = createSlice("web", WORKER, FIRST);
        KubernetesClient denying = TestServices.proxy(KubernetesClient.class, (proxy, method, arguments) -> {
            if (method.getName().equals("resource") && arguments[0] instanceof Pod) {
                throw new KubernetesClientException("denied");
            }
            return method.invoke(api, arguments);
        });
        lostHosts.update(List.of(WORKER, FIRST));

        assertThatIOException().isThrownBy(() -> lostHosts.report(denying));

        assertThat(api.resource(slice).get().getEndpoints())
                .extracting("conditions.ready")
                .containsOnly(false);
    }

    @Test
    void aNodeThatIsAlreadyMarkedKeepsItsTransitionTime() throws IOException {
        report(WORKER);
        Node marked = api.resource(node).get();
        marked.getStatus().getConditions().get(0).setLastTransitionTime("2020-01-01T00:00:00Z");
        api.resource(marked).updateStatus();

        report();
        report(WORKER);

        assertThat(api.resource(node).get().getStatus()).isEqualTo(marked.getStatus());
    }

    @Test
    void aReportStopsWhenTheHostReturns() throws IOException {
        Pod later =
                makeReady(api.resource(TestObjects.pod("later", WORKER, "app")).create());
        EndpointSlice slice = createSlice("web", WORKER);
        lostHosts.update(List.of(WORKER));

        lostHosts.report(beforeEachChange(() -> lostHosts.update(List.of())));

        assertThat(conditions(later)).containsOnly("True");
        assertThat(api.resource(slice).get()).isEqualTo(slice);
        assertThat(KubernetesObjects.condition(api.resource(node).get(), "Ready"))
                .isEqualTo("True");
    }

    @Test
    void aHangingReportDelaysNoUpdateAndASecondLossDuringItIsReported() {
        CompletableFuture<Void> hanging = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        KubernetesClient slow = beforeEachChange(() -> {
            hanging.complete(null);
            released.join();
        });
        LostHosts running = new LostHosts(() -> true, () -> slow);
        running.start();
        try {
            assertTimeoutPreemptively(TIMEOUT, () -> {
                running.update(List.of(WORKER));
                hanging.get();
                running.update(List.of());
                running.update(List.of(WORKER));
            });
            released.complete(null);

            await().atMost(TIMEOUT)
                    .until(() -> KubernetesObjects.condition(api.resource(node).get(), "Ready"), "Unknown"::equals);
        } finally {
            released.complete(null);
            running.close(TIMEOUT);
        }
    }

    @Test
    void aStolenKubeletCannotKeepItsNodeOrItsPods() throws IOException {
        node.addFinalizer("example.com/thief");
        api.resource(node).update();
        NodeRemoval removal = new NodeRemoval(new Kubectl(Path.of("unused"), SERVER.kubeconfig()));

        removal.unregister(WORKER, api);
        removal.deletePods(WORKER, api);

        assertThat(api.resource(node).get()).isNull();
        assertThat(api.resource(affected).get()).isNull();
        assertThat(api.resource(other).get()).isNotNull();
    }
}
