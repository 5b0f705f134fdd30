package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.client.NodeHttpClient;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class NodeProbesApiIT {
    private static final Instant RENEWED = Instant.parse("2020-01-01T00:00:00.123456Z");

    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private final KubernetesClient api = SERVER.client();
    private final NodeHttpClient http;
    private final Etcd etcd;

    NodeProbesApiIT(@TempDir Path config) throws IOException {
        Files.copy(SERVER.kubeconfig().resolveSibling("cert.pem"), config.resolve("node.crt"));
        Files.copy(SERVER.kubeconfig().resolveSibling("key.pem"), config.resolve("node.key"));
        http = new NodeHttpClient("https://" + api.getMasterUrl().getAuthority(), config, "node.crt", "node.crt");
        etcd = new Etcd(new NodeHttpClient(
                "http://" + api.getMasterUrl().getHost() + ":12379", config, "node.crt", "node.crt"));
    }

    @AfterEach
    void close() {
        http.close();
        etcd.client().close();
    }

    private void register(Peer node, String ready) {
        api.resource(TestObjects.node(node, ready)).create();
        api.resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-node-lease")
                        .withName(node.name())
                        .endMetadata()
                        .withNewSpec()
                        .withRenewTime(RENEWED.atZone(ZoneOffset.UTC))
                        .endSpec()
                        .build())
                .create();
    }

    private NodeReadiness readiness(Peer node, String version, int secondsSinceRenewal) {
        return NodeReadiness.read(http, node.name(), version, RENEWED.plusSeconds(secondsSinceRenewal));
    }

    @Test
    void aNodeIsReadyOnlyWithACurrentLeaseAndTheDesiredVersion() {
        register(FIRST, "True");
        register(SECOND, "False");

        assertThat(readiness(FIRST, "1.34.3", 39)).isEqualTo(new NodeReadiness(true, Optional.empty()));
        assertThat(readiness(FIRST, "1.34.3", 40)).isEqualTo(NodeReadiness.UNKNOWN);
        assertThat(readiness(FIRST, "1.34.3", -40)).isEqualTo(NodeReadiness.UNKNOWN);
        assertThat(readiness(FIRST, "1.35.0", 0).problem()).isPresent();
        assertThat(readiness(SECOND, "1.34.3", 0).problem().orElseThrow()).contains("not Ready");
        assertThat(readiness(WORKER, "1.34.3", 0)).isEqualTo(NodeReadiness.UNREGISTERED);
    }

    @Test
    void aProbePassesOnlyWithTheStatus200() {
        assertThat(http.probe("/readyz")).isEmpty();
        assertThat(http.probe("/missing").orElseThrow()).contains("404");
        assertThat(http.probe("http://127.0.0.1:1/healthz")).contains("it does not respond");
    }

    @Test
    void aNodeIsAddedToEtcdOnceAndDoesNotVoteBeforeItHasCaughtUp() throws IOException {
        String url = "http://127.0.0.1:1";
        assertThat(etcd.status().state()).isEqualTo(EtcdState.LEADER);
        assertThat(etcd.status().memberId()).contains(etcd.members().get(0).id());

        Etcd.Admission admission = etcd.add("b", url);
        assertThat(admission.initialCluster().split(",")).hasSize(2).contains("b=" + url);
        Etcd.Member added = etcd.member(url).orElseThrow();
        assertThat(admission.memberId()).isEqualTo(added.id());
        assertThat(etcd.add("b", url)).isEqualTo(admission);
        assertThat(added.learner()).isTrue();
        assertThatIOException().isThrownBy(() -> etcd.promote(url)).withMessageContaining("learner");
        assertThat(etcd.member(url)).contains(added);

        etcd.remove(url);
        etcd.remove(url);
        assertThat(etcd.members()).hasSize(1);
    }
}
