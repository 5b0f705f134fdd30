package org.bowline.testkit.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.KubernetesConnection;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code bowline-kubernetes-client}, which cannot depend on the testkit because the testkit depends on it. */
class KubernetesConnectionApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final KubernetesClient api = SERVER.client();

    @RepeatedTest(2)
    void eachTestStartsWithAnEmptyCluster() {
        assertThat(SERVER.state().pods().all()).isEmpty();
        api.resource(pod("default", "web")).create();
    }

    @Test
    void aPageWithTooManyBytesExceedsTheLimit() throws IOException {
        createPodsWithArguments(List.of("<".repeat(1_400_000))); // six bytes each in the server's JSON

        try (KubernetesConnection connection = KubernetesConnection.open(SERVER.kubeconfig(), () -> {})) {
            await().atMost(TIMEOUT).until(connection::overflow, Optional::isPresent);
            assertThat(connection.state()).isEmpty();
        }
    }

    @Test
    void anEventWithTooManyCachedEntriesExceedsTheLimitUntilItsObjectIsDeleted() throws IOException {
        Pod pod = pod("default", "web");
        pod.getMetadata().setLabels(new TreeMap<>());
        for (int i = 0; i < 51_000; i++) {
            pod.getMetadata().getLabels().put("a%05d".formatted(i), "");
        }
        try (KubernetesConnection connection = KubernetesConnection.open(SERVER.kubeconfig(), () -> {})) {
            await().atMost(TIMEOUT).until(connection::state, Optional::isPresent);

            api.resource(pod).create();
            await().atMost(TIMEOUT).until(connection::overflow, Optional::isPresent);
            assertThat(connection.state()).isEmpty();

            api.resource(pod).delete();
            await().atMost(TIMEOUT)
                    .until(() -> connection.state().isPresent()
                            && connection.overflow().isEmpty());
        }
    }

    @Test
    void loadsAFullPageOfPodsThatConsistOfTinyEntries() throws IOException {
        createPodsWithArguments(Collections.nCopies(380_000, "a"));

        try (KubernetesConnection connection = KubernetesConnection.open(SERVER.kubeconfig(), () -> {})) {
            ClusterState state = await().atMost(TIMEOUT)
                    .until(connection::state, Optional::isPresent)
                    .orElseThrow();
            assertThat(state.pods().all()).hasSize(10);
            Pod live = connection
                    .client()
                    .pods()
                    .inNamespace("default")
                    .withName("web-0")
                    .require();
            assertThat(live.getSpec().getContainers().get(0).getArgs()).hasSize(380_000);
        }
    }

    @Test
    void loadsAllPagesAndFollowsChanges() throws IOException {
        String namespace = SERVER.newNamespace();
        for (int i = 0; i < 60; i++) {
            api.resource(pod(namespace, "web-" + i)).create();
        }
        ClusterState before = SERVER.state();
        AtomicReference<ClusterState> notified = new AtomicReference<>(before);
        SERVER.watch(() -> notified.set(SERVER.state()));

        api.pods().inNamespace(namespace).withName("web-7").delete();

        await().atMost(TIMEOUT)
                .until(() -> notified.get().pods().get(namespace, "web-7").isEmpty());
        assertThat(ApiCalls.list(
                        api.pods().inNamespace(namespace),
                        pod -> pod.getMetadata().getName().endsWith("9")))
                .hasSize(6);
        assertThat(before.pods().in(namespace)).hasSize(60);
        assertThat(notified.get().pods().in(namespace)).hasSize(59);
        assertThat(notified.get().nodes()).isSameAs(before.nodes());
    }

    @Test
    void cachesNeitherSecretsNorTheEnvironment() {
        api.resource(secret("listed", "helm")).create();
        api.resource(secret("other", "ann")).create();
        api.resource(pod("default", "web")).create();
        SERVER.state();
        api.resource(secret("watched", "helm")).create();

        ClusterState state =
                SERVER.awaitState(now -> now.secrets().get("default", "watched").isPresent());

        assertThat(state.secrets().all())
                .hasSize(2)
                .allMatch(secret -> secret.getData().isEmpty());
        Pod pod = state.pods().get("default", "web").orElseThrow();
        assertThat(pod.getMetadata().getManagedFields()).isEmpty();
        assertThat(pod.getSpec().getContainers().get(0).getEnv()).isEmpty();
        assertThat(api.secrets().inNamespace("default").withName("listed").get().getData())
                .containsKey("release");
    }

    @Test
    void cachesNoBulkyPartOfAPod() {
        Pod pod = pod("default", "web");
        pod.getMetadata().setAnnotations(Map.of("short", "kept", "long", "x".repeat(250_000)));
        pod.getSpec().getContainers().get(0).setWorkingDir("x".repeat(250_000));
        api.resource(pod).create();

        Pod cached = SERVER.awaitState(now -> !now.pods().all().isEmpty())
                .pods()
                .all()
                .get(0);

        assertThat(cached.getMetadata().getAnnotations().keySet()).containsExactly("short");
        assertThat(cached.getSpec().getContainers().get(0).getImage()).isEqualTo("web");
        assertThat(cached.toString().length()).isLessThan(10_000);
    }

    @Test
    void hasNoStateWhileTheObjectsExceedTheBudgetAndLoadsAgainAfterwards() throws IOException {
        try (KubernetesConnection connection = KubernetesConnection.open(SERVER.kubeconfig(), () -> {})) {
            await().atMost(TIMEOUT).until(connection::state, Optional::isPresent);
            for (int i = 0; i < 36; i++) {
                Pod pod = pod("default", "web-" + i);
                pod.getSpec().getContainers().get(0).setImage("x".repeat(1_400_000));
                api.resource(pod).create();
            }
            await().atMost(TIMEOUT).until(() -> connection.state().isEmpty());
            assertThat(connection.overflow().orElseThrow().cause()).contains("pods in the namespace default");

            api.pods().inNamespace("default").withName("web-0").delete();

            ClusterState reloaded = await().atMost(TIMEOUT)
                    .until(connection::state, Optional::isPresent)
                    .orElseThrow();
            assertThat(reloaded.pods().all().size()).isEqualTo(35);
        }
    }

    @Test
    void becomesStaleWhileEtcdHangsAlthoughTheWatchesStayOpen() throws IOException {
        AtomicBoolean stale = new AtomicBoolean();
        SERVER.watch(() -> stale.set(SERVER.state().isStale()));

        try (Closeable suspended = SERVER.suspendEtcd()) {
            await().atMost(TIMEOUT).untilTrue(stale);
        }

        await().atMost(TIMEOUT).untilFalse(stale);
    }

    @Test
    void waitsForAServerThatIsDownAndResumesAfterItsRestart() throws IOException {
        SERVER.state();
        SERVER.stop();
        try (KubernetesConnection late = KubernetesConnection.open(SERVER.kubeconfig(), () -> {})) {
            try {
                assertThatThrownBy(() -> ApiCalls.get(api.nodes()::list))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("does not respond");
                assertThat(late.state()).isEmpty();
            } finally {
                SERVER.start();
            }
            api.resource(pod("default", "web")).create();

            SERVER.awaitState(now -> !now.isStale() && now.pods().all().size() == 1);
            await().atMost(TIMEOUT)
                    .until(() -> late.state()
                            .filter(now -> now.pods().all().size() == 1)
                            .isPresent());
        }
    }

    @Test
    void reportsTheServersMessageAndStatus() {
        assertThatThrownBy(() -> ApiCalls.run(api.resource(pod("missing", "web"))::create))
                .hasMessage("namespaces \"missing\" not found")
                .isInstanceOfSatisfying(
                        IOException.class, e -> assertThat(ApiCalls.status(e)).isEqualTo(404));
    }

    @Test
    void aCallThatRacesWithClosingThrowsNoUncheckedException() throws IOException {
        KubernetesConnection connection = KubernetesConnection.open(SERVER.kubeconfig(), () -> {});
        connection.close();

        assertThat(ApiCalls.get(connection.client().nodes()::list).getItems()).isEmpty();
    }

    @Test
    void aClosedConnectionLeavesNoThread() throws IOException {
        List<Long> started = openAndClose();

        assertThat(started).hasSize(2);
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            System.gc(); // the connection leaves its HTTP client to the garbage collector
            assertThat(Thread.getAllStackTraces().keySet()).noneMatch(thread -> started.contains(thread.threadId()));
        });
    }

    /**
     * Returns the ids of the connection's threads, except those of its pools, which exit when idle. A thread itself
     * would keep its task, and so the connection, from being collected.
     */
    private static List<Long> openAndClose() throws IOException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (KubernetesConnection connection = KubernetesConnection.open(SERVER.kubeconfig(), () -> {})) {
            await().dontCatchUncaughtExceptions().atMost(TIMEOUT).until(connection::state, Optional::isPresent);
            return Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> !before.contains(thread))
                    .filter(thread -> thread.getName().matches("bowline-kubernetes-cache|.*SelectorManager"))
                    .map(Thread::threadId)
                    .toList();
        }
    }

    private void createPodsWithArguments(List<String> arguments) {
        for (int i = 0; i < 10; i++) {
            Pod pod = pod("default", "web-" + i);
            pod.getSpec().getContainers().get(0).setArgs(arguments);
            api.resource(pod).create();
        }
    }

    private static Pod pod(String namespace, String name) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("main")
                .withImage("web")
                .addNewEnv()
                .withName("PASSWORD")
                .withValue("secret")
                .endEnv()
                .endContainer()
                .endSpec()
                .build();
    }

    private static Secret secret(String name, String owner) {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .addToLabels("owner", owner)
                .endMetadata()
                .addToStringData("release", "data")
                .build();
    }
}
