package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.client.NodeHttpClient;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdMaintenanceApiIT implements EtcdMaintenance.Members {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private final MemoryAudit audit = new MemoryAudit(FIRST.host());
    private final List<String> requests = new ArrayList<>();
    private final Etcd etcd;
    private final EtcdMaintenance maintenance;
    private boolean allWork = true;
    private boolean diskIsFull;

    EtcdMaintenanceApiIT(@TempDir(factory = TempDirFactory.Standard.class) Path config) throws IOException {
        Files.copy(SERVER.kubeconfig().resolveSibling("cert.pem"), config.resolve("node.crt"));
        Files.copy(SERVER.kubeconfig().resolveSibling("key.pem"), config.resolve("node.key"));
        etcd = new Etcd(new NodeHttpClient(SERVER.etcdUrl(), config, "node.crt", "node.crt"));
        maintenance = new EtcdMaintenance(etcd, config, new Repairs(audit, System::nanoTime));
    }

    @AfterEach
    void close() throws IOException {
        for (Etcd.Alarm alarm : etcd.alarms()) {
            etcd.disarm(alarm);
        }
        etcd.client().close();
    }

    @Override
    public boolean allWork() {
        return allWork;
    }

    @Override
    public List<Peer> others() {
        return List.of(SECOND, THIRD);
    }

    @Override
    public void defragment(Peer node, boolean full) throws IOException {
        if (diskIsFull) {
            throw new IOException("No space on " + node.name());
        }
        requests.add(node.name() + " " + full);
    }

    private void raiseAlarm() throws Exception {
        String body = "{\"action\":\"ACTIVATE\",\"alarm\":\"NOSPACE\",\"memberID\":\"%s\"}"
                .formatted(etcd.status().memberId().orElseThrow());
        HttpRequest request = HttpRequest.newBuilder(URI.create(SERVER.etcdUrl() + "/v3/maintenance/alarm"))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build()
                .send(request, HttpResponse.BodyHandlers.discarding());
        assertThat(etcd.status().state()).isEqualTo(EtcdState.ALARM);
    }

    @Test
    void aFullDatabaseIsCompactedEvenWhileAMemberIsDownButNotAgainAtOnce() throws Exception {
        for (int i = 0; i < 10; i++) {
            etcd.put("/history", new byte[1 << 20]);
        }
        raiseAlarm();
        allWork = false;

        maintenance.run(this);

        assertThat(requests).containsExactly("b true", "d true");
        assertThat(etcd.status().state()).isEqualTo(EtcdState.LEADER);
        assertThat(etcd.usage().bytes()).isLessThan(5 << 20);
        assertThat(etcd.get("/history").orElseThrow()).hasSize(1 << 20);
        assertThat(audit.events()).hasSize(2);

        raiseAlarm();
        maintenance.run(this);

        assertThat(etcd.status().state()).isEqualTo(EtcdState.ALARM);
    }

    @Test
    void aFailedRepairIsRecordedAndLetsALargerQuotaTakeEffect() throws Exception {
        etcd.put("/history", new byte[1]);
        raiseAlarm();
        diskIsFull = true;

        assertThatIOException().isThrownBy(() -> maintenance.run(this));

        assertThat(audit.events()).singleElement().asString().contains("No space on b");
        assertThat(etcd.alarms()).isEmpty();
    }

    @Test
    void routineMaintenanceNeedsAllMembersAndSkipsASmallDatabase() throws IOException {
        allWork = false;
        maintenance.run(this);
        assertThat(requests).isEmpty();

        allWork = true;
        maintenance.run(this);

        assertThat(requests).containsExactly("b false", "d false");
        assertThat(audit.events()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"200, 100, true", "199, 100, false", "99, 0, false", "1000, 501, false"})
    void aDatabaseIsFragmentedIfMuchAndAtLeastHalfOfItIsFree(long size, long used, boolean fragmented) {
        assertThat(EtcdMaintenance.isFragmented(new Etcd.Usage(true, 1, size << 20, used << 20)))
                .isEqualTo(fragmented);
    }
}
