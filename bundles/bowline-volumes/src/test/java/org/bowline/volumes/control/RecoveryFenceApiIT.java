package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.bowline.volumes.control.NodelessDatabase.CLAIM;
import static org.bowline.volumes.control.NodelessDatabase.NAMESPACE;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.core.ThrowingRunnable;
import org.bowline.api.Actor;
import org.bowline.api.plan.Approval;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Restores etcd after the database's host has missed the replacement of its volume. */
class RecoveryFenceApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer(
            "persistentvolume-binder-controller",
            "persistentvolumeclaim-protection-controller",
            "persistentvolume-protection-controller");

    private static final String CONTROLLER = "endpointslice-controller.k8s.io";
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: %1$s}
            spec: {clusterIP: None, selector: {%2$s}}
            ---
            apiVersion: v1
            kind: Endpoints
            metadata: {name: %1$s}
            subsets: [{addresses: [{ip: 10.1.0.5, targetRef: {kind: Pod, uid: %4$s}}]}]
            ---
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: %1$s, labels: {endpointslice.kubernetes.io/managed-by: %3$s}}
            addressType: IPv4
            endpoints: [{addresses: [10.1.0.5], targetRef: {kind: Pod, uid: %4$s}}]
            """;

    private NodelessSite site;
    private NodelessTarget target;
    private NodelessHost host;

    @BeforeEach
    void install(@TempDir Path directory) throws IOException {
        site = new NodelessSite(SERVER, directory);
        target = new NodelessTarget(site);
        eventually(target::repair);
        eventually(() -> target.write(1));
        host = site.database.writers().get(0);
    }

    @AfterEach
    void close() throws IOException {
        site.close();
    }

    @Test
    void aPodThatReturnsFromAPartitionBeforeTheReattachmentGetsNoWrites() throws IOException {
        Map<String, String> snapshot = SERVER.saveObjects();
        host.isolated = true;
        resetWithoutHost();

        assertRestoreLosesNothing(snapshot);
    }

    @Test
    void aKubeletWithoutItsAgentCannotMountTheReplacedVolume() throws IOException {
        Map<String, String> snapshot = SERVER.saveObjects();
        resetWithoutHost();

        assertRestoreLosesNothing(snapshot);
    }

    @Test
    void onlyThePodsOfTheClaimAndTheirGeneratedEndpointsAreDeleted() throws IOException {
        Pod database =
                SERVER.client().pods().inNamespace(NAMESPACE).withName("db-0").require();
        Pod web = Fixtures.pod(NAMESPACE, "web", "other");
        web.getSpec().setNodeName(host.name);
        expose("web", "app: web", CONTROLLER, SERVER.client().resource(web).create());
        expose("db", "app: db", CONTROLLER, database);
        expose("manual", "", "anna", database);
        Map<String, String> snapshot = SERVER.saveObjects();
        assertThat(SavedObjects.fence(host, snapshot)).isEqualTo(snapshot);
        resetWithoutHost();

        Map<String, String> fenced = SavedObjects.fence(site.leader(), snapshot);

        String claim = "/registry/persistentvolumeclaims/" + CLAIM;
        Map<String, String> interrupted = new TreeMap<>(snapshot);
        interrupted.put(claim, fenced.get(claim));
        for (String key : List.of("pods/default/db-0", "endpointslices/default/db", "services/endpoints/default/db")) {
            assertThat(SavedObjects.fence(site.leader(), interrupted)).isEqualTo(fenced);
            assertThat(interrupted.remove("/registry/" + key)).isNotNull();
        }
        assertThat(fenced.keySet()).isEqualTo(interrupted.keySet());
        assertThat(fenced).isEqualTo(interrupted);
    }

    private static void expose(String name, String selector, String manager, Pod pod) {
        String[] objects = SERVICE.formatted(
                        name, selector, manager, pod.getMetadata().getUid())
                .split("---\n", -1);
        create("/api/v1/namespaces/default/services", objects[0]);
        create("/api/v1/namespaces/default/endpoints", objects[1]);
        create("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices", objects[2]);
    }

    private static void create(String path, String yaml) {
        Object object = SERVER.client().getKubernetesSerialization().unmarshal(yaml, Map.class);
        SERVER.client().raw(path, "POST", object);
    }

    private void resetWithoutHost() throws IOException {
        site.killAgent(host);
        NodelessHost leader = site.leader();
        Replacement reset = Replacement.of(Job.Type.RESET, CLAIM, "", "");
        leader.get(Replacements.class).start(reset, Approval.ANY, new Actor("anna", "rest"));
        eventually(() -> assertThat(leader.get(Jobs.class).unfinished()).isEmpty());
        assertThat(site.database.writers()).hasSize(1).doesNotContain(host);
        target.write(2);
    }

    /** Stops all agents, so that nothing reattaches the volume before the client writes. */
    private void assertRestoreLosesNothing(Map<String, String> snapshot) throws IOException {
        Map<String, String> fenced = SavedObjects.fence(site.leader(), snapshot);
        for (NodelessHost running : site.hosts(NodelessHost::hasAgent)) {
            site.killAgent(running);
        }
        site.restoreEtcd(fenced);
        host.isolated = false;
        site.database.round(); // would create a pod
        site.database.round(); // would mount its volume

        assertThatIOException().isThrownBy(() -> target.write(3));
        assertThat(ClaimBinder.readClaim(SERVER.client(), CLAIM).orElseThrow())
                .matches(PersistentVolumeClaim::isMarkedForDeletion)
                .matches(ClaimSwitch::isBlocked);

        site.start(site.hosts(other -> other != host));
        eventually(() -> target.write(4));
        assertThat(target.read()).containsExactlyInAnyOrder(2L, 4L);
    }

    private static void eventually(ThrowingRunnable check) {
        await().pollInSameThread()
                .atMost(Duration.ofSeconds(90))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(check);
    }
}
