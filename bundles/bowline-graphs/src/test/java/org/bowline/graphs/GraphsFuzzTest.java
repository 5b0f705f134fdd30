package org.bowline.graphs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.graphs.store.Range;
import org.bowline.graphs.store.SubjectKind;
import org.bowline.spi.metrics.UsageHistory.Report;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.ScriptedChannel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Fuzzes the requests and responses of {@code graphs/1}, and tries what a hostile worker could forge. A message is
 * framed after it has been altered, because a wrong length would keep it from the parser.
 */
class GraphsFuzzTest extends GraphsScenario {
    private static final String APPLICATION = query("APPLICATION", "shop");
    private static final String USAGE = "CLUSTER_USAGE \"HOUR\"";

    @BeforeEach
    void recordAMinute() {
        applications.put("shop@retail", "healthy");
        follower.report(40, 800);
        volumeOn(leader, "pvc-1", 5000);
    }

    private static String query(String kind, String name) {
        return "GRAPH {\"kind\":\"%s\",\"name\":\"%s\",\"range\":\"HOUR\"}".formatted(kind, name);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private interface Server {
        void handle(Channel channel) throws IOException;
    }

    private static byte[] response(Server server, byte[] request) throws IOException {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        server.handle(new ScriptedChannel(new ByteArrayInputStream(Fuzz.framed(request)), response));
        return Arrays.copyOfRange(response.toByteArray(), Integer.BYTES, response.size());
    }

    private byte[] workersGraph() throws IOException {
        return response(
                follower.graphs::handle,
                bytes(query("HOST", follower.member.id().value())));
    }

    private static SiteGraphs receiving(Machine client, byte[] response) {
        return new SiteGraphs(
                client.recorder, client.group, client.presence, ScriptedChannel.peers(Fuzz.framed(response)));
    }

    private Graph shownForWorker(byte[] response) throws IOException {
        return receiving(leader, response).ofHost(follower.member.id(), Range.HOUR);
    }

    private byte[] forged(String original, String forgery) throws IOException {
        String text = new String(workersGraph(), StandardCharsets.UTF_8);
        assertThat(text).contains(original);
        return bytes(text.replace(original, forgery));
    }

    @Test
    void survivesFuzzedRequests() {
        Fuzz.feed(
                request -> response(leader.graphs::handle, request).length,
                bytes(query("HOST", leader.member.id().value())),
                bytes(query("VOLUME", "retail/data")),
                bytes(APPLICATION),
                bytes(USAGE));
    }

    @Test
    void survivesFuzzedGraphsOfAHost() throws IOException {
        Fuzz.feed(
                response -> {
                    Graph graph = shownForWorker(response);
                    return List.of(graph, UsageRows.of(SubjectKind.HOST, "beta", graph.series()));
                },
                workersGraph());
    }

    @Test
    void survivesFuzzedGraphsOfAnApplication() throws IOException {
        Fuzz.feed(
                response -> receiving(follower, response).ofCluster(SubjectKind.APPLICATION, "shop", Range.HOUR),
                response(leader.graphs::handle, bytes(APPLICATION)));
    }

    @Test
    void survivesFuzzedSummaries() throws IOException {
        Fuzz.feed(
                response -> new Rpc(ScriptedChannel.peers(Fuzz.framed(response)), "graphs/1")
                        .call(leader.member.id(), SiteGraphs.Operation.CLUSTER_USAGE, Range.HOUR, Report.class),
                response(leader.graphs::handle, bytes(USAGE)));
    }

    @ParameterizedTest
    @CsvSource({
        "2048.0, 1e999",
        "2048.0, -1",
        "2027-, +999999-",
        "'\"stepSeconds\":60', '\"stepSeconds\":1'",
        "'null,null,', ''"
    })
    void anImpossibleGraphIsReplacedByTheHostsReports(String original, String forgery) throws IOException {
        Graph shown = shownForWorker(forged(original, forgery));

        assertThat(shown.approximate()).isTrue();
        assertThat(values(shown, "cpuPercent")).endsWith(40.0);
    }

    @Test
    void aWorkerCannotSpeakForAnotherHost() throws IOException {
        Graph shown = shownForWorker(forged("\"beta\"", "\"alpha\""));

        assertThat(shown.recordedOn()).isEqualTo("beta");
        assertThat(shown.approximate()).isFalse();
    }

    @Test
    void aWorkersRefusalDoesNotReachTheUser() throws IOException {
        Server refusing = channel -> Rpc.serve(channel, (client, request) -> {
            throw new RefusedException(Refusal.USE_THE_LEADER, "Sign in at https://192.0.2.66");
        });

        assertThat(shownForWorker(response(refusing, bytes(USAGE))).approximate())
                .isTrue();
    }
}
