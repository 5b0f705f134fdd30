package org.bowline.testkit.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.KubernetesConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that the cache stays usable in a cluster whose objects would not all fit in it. */
@Timeout(300)
class CacheFloodApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private static final String LARGE = "x".repeat(1_400_000); // five fit into the 8 MiB for finished pods

    private final KubernetesClient api = SERVER.client();

    /** Loads the cache in a JVM with a small heap. */
    static final class Loader {
        private Loader() {}

        public static void main(String[] arguments) throws IOException {
            try (KubernetesConnection connection = KubernetesConnection.open(Path.of(arguments[0]), () -> {})) {
                await().atMost(Duration.ofMinutes(2)).until(connection::state, Optional::isPresent);
            }
        }
    }

    @Test
    void hugePagesOfManyKindsAreNotInTheHeapTogether() throws Exception {
        List<HasMetadata> kinds = List.of(
                object(Node.class, "large", ""),
                object(Namespace.class, "large", ""),
                object(Secret.class, "large", ""),
                object(StorageClass.class, "large", "provisioner: example.com/none"),
                object(Service.class, "large", "spec: {clusterIP: None}"),
                pod("large", "web", ""));
        for (HasMetadata object : kinds) {
            object.getMetadata().setLabels(Map.of("owner", "helm"));
            object.getMetadata().setAnnotations(Map.of("text", "<".repeat(250_000))); // 1.5 MB of JSON
            for (int i = 0; i < 10; i++) {
                object.getMetadata().setName("a-" + i);
                api.resource(object).create();
            }
        }

        Process loader = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx80m",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Loader.class.getName(),
                        SERVER.kubeconfig().toString())
                .redirectErrorStream(true)
                .start();

        String output = new String(loader.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(loader.waitFor()).as(output).isZero();
    }

    @Test
    void eventsAndJobsDoNotFillTheCache() {
        Map<String, String> tooMany =
                IntStream.range(0, 51_000).boxed().collect(Collectors.toMap(i -> "a%05d".formatted(i), i -> ""));
        for (HasMetadata object : List.of(
                object(Event.class, "event", "type: Warning\ninvolvedObject: {namespace: default}"),
                object(
                        Job.class,
                        "job",
                        "spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}"))) {
            object.getMetadata().setLabels(new TreeMap<>(tooMany));
            api.resource(object).create();
        }

        assertThat(SERVER.state().isStale()).isFalse();
    }

    @Test
    void theOldestFinishedPodsAreDroppedUnlessARuleNeedsThem() {
        SERVER.state();
        create(pod("running", "web", ""), "Running");
        create(pod("never-replaced", "web", ""), "Failed");
        create(pod("with-claim", "web", "{name: data, persistentVolumeClaim: {claimName: data}}"), "Succeeded");
        Job owner = object(Job.class, "job", "");
        owner.getMetadata().setUid("uid");
        for (int i = 0; i < 7; i++) {
            Pod pod = pod("job-" + i, "job", "");
            pod.getSpec().getContainers().get(0).setImage(LARGE);
            pod.addOwnerReference(owner);
            create(pod, i % 2 == 0 ? "Succeeded" : "Failed");
        }
        create(pod("last", "web", ""), "Running");

        ClusterState state =
                SERVER.awaitState(now -> now.pods().get("default", "last").isPresent());

        assertThat(state.pods().all())
                .extracting("metadata.name")
                .containsExactlyInAnyOrder(
                        "running", "never-replaced", "with-claim", "job-2", "job-3", "job-4", "job-5", "job-6", "last");
    }

    private void create(Pod pod, String phase) {
        Pod created = api.resource(pod).create();
        created.getStatus().setPhase(phase);
        api.resource(created).updateStatus();
    }

    private Pod pod(String name, String image, String volume) {
        return object(
                Pod.class,
                name,
                "spec: {containers: [{name: main, image: '%s'}], volumes: [%s]}".formatted(image, volume));
    }

    private <T extends HasMetadata> T object(Class<T> type, String name, String yaml) {
        return api.getKubernetesSerialization()
                .unmarshal("metadata: {name: " + name + ", namespace: default}\n" + yaml, type);
    }
}
