package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.rest.WatchedSource.Topic;
import org.bowline.testkit.MemorySettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigTest {
    private static final String NTP = "/config/" + MemorySettings.NTP;
    private static final Actor ANN = new Actor("ann", "rest");

    @TempDir
    private Path data;

    private TestApi api;

    @BeforeEach
    void open() throws Exception {
        api = new TestApi(data);
    }

    @AfterEach
    void close() throws Exception {
        api.close();
    }

    private HttpResponse<String> put(String path, String match, String values) throws Exception {
        return api.send(api.as("admin", path)
                .header("If-Match", match)
                .PUT(BodyPublishers.ofString("{\"values\":" + values + "}")));
    }

    @Test
    void changesASettingAndReturnsTheNewRevision() throws Exception {
        HttpResponse<String> read = api.get("viewer", NTP);
        String tag = read.headers().firstValue("ETag").orElseThrow();

        HttpResponse<String> changed = put(NTP, tag, "{\"servers\":[\"192.0.2.1\",\"b\"]}");

        assertThat(tag).isEqualTo("\"0\"");
        assertThat(changed.statusCode()).isEqualTo(200);
        assertThat(changed.headers().firstValue("ETag")).hasValue("\"1\"");
        assertThat(TestApi.json(changed).at("/values/servers/1").asString()).isEqualTo("b");
        assertThat(api.config.journal().get(0).actor().name()).isEqualTo("admin-token");
    }

    @Test
    void aStaleEditIsRefusedWithBothVersions() throws Exception {
        api.config.change(MemorySettings.NTP, Map.of("servers", List.of("a")), 0, ANN);

        HttpResponse<String> stale = put(NTP, "\"0\"", "{\"servers\":\"b\"}");

        assertThat(stale.statusCode()).isEqualTo(412);
        assertThat(TestApi.problem(stale)).isEqualTo("stale-revision");
        assertThat(TestApi.json(stale).at("/current/values/servers/0").asString())
                .isEqualTo("a");
        assertThat(TestApi.json(stale).at("/wanted/servers/0").asString()).isEqualTo("b");
    }

    @Test
    void aChangeRequiresAValidIfMatchHeader() throws Exception {
        String body = "{\"values\":{\"servers\":\"b\"}}";
        assertThat(TestApi.problem(api.send("admin", "PUT", NTP, body))).isEqualTo("request-invalid");
        assertThat(TestApi.problem(put(NTP, "1", "{}"))).isEqualTo("request-invalid");

        assertThat(put(NTP, "*", "{\"servers\":\"b\"}").statusCode()).isEqualTo(200);
    }

    @Test
    void acceptsASingleValueOrNullInPlaceOfAList() throws Exception {
        put(NTP, "*", "{\"servers\":[\"a\"]}");

        HttpResponse<String> emptied = put(NTP, "*", "{\"servers\":null}");

        assertThat(TestApi.json(emptied).at("/values/servers")).isEmpty();
        assertThat(TestApi.problem(put(NTP, "*", "{\"servers\":{}}"))).isEqualTo("request-invalid");
        assertThat(TestApi.problem(put(NTP, "*", "{\"none\":\"a\"}"))).isEqualTo("setting-invalid");
        assertThat(TestApi.problem(put("/config/none", "*", "{}"))).isEqualTo("setting-unknown");
        assertThat(TestApi.problem(api.get("viewer", "/config/none"))).isEqualTo("setting-unknown");
    }

    @Test
    void aDryRunShowsTheDifferenceAndChangesNothing() throws Exception {
        HttpResponse<String> plan =
                api.send("admin", "PUT", NTP + "?dryRun=true", "{\"values\":{\"servers\":[\"192.0.2.1\"]}}");

        assertThat(TestApi.json(plan).at("/changes/0/what").asString()).isEqualTo("192.0.2.1");
        assertThat(api.config.journal()).isEmpty();
    }

    @Test
    void viewersReadTheJournalAndAdminsRevertChanges() throws Exception {
        put(NTP, "*", "{\"servers\":[\"a\"]}");
        put(NTP, "*", "{\"servers\":[\"b\"]}");
        String newest = "/config/journal/2/revert";

        HttpResponse<String> plan = api.send("admin", "POST", newest + "?dryRun=true", "");
        HttpResponse<String> reverted = api.send("admin", "POST", newest, "");

        assertThat(TestApi.json(plan).at("/changes/0/what").asString()).isEqualTo("a");
        assertThat(TestApi.json(reverted).at("/values/servers/0").asString()).isEqualTo("a");
        var lines = TestApi.json(api.get("viewer", "/config/journal")).path("items");
        assertThat(lines).hasSize(3);
        assertThat(lines.at("/0/hosts/1/state").asString()).isEqualTo("failed");
        assertThat(lines.at("/1/hosts")).as("hosts of a superseded change").isEmpty();
        assertThat(TestApi.problem(api.send("admin", "POST", "/config/journal/9/revert", "")))
                .isEqualTo("setting-unknown");
    }

    @Test
    void aFollowerRefersGroupChangesToTheLeader() throws Exception {
        api.config.closed = Optional.of(new Reason(Refusal.USE_THE_LEADER, "Use edge-1"));

        assertThat(TestApi.problem(put(NTP, "*", "{\"servers\":\"a\"}"))).isEqualTo("use-the-leader");
        assertThat(TestApi.json(api.get("viewer", NTP)).at("/cannotChange/code").asString())
                .isEqualTo("use-the-leader");
        assertThat(put("/config/" + MemorySettings.HOST, "*", "{\"name\":\"x\"}")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void everyChangeCausesAnEvent() throws Exception {
        Topic before = topic();

        put(NTP, "*", "{\"servers\":\"a\"}");

        assertThat(topic().fingerprint()).isNotEqualTo(before.fingerprint());
    }

    private Topic topic() {
        return WatchedSource.read(api.service(ConfigRoutes.class)).get(0);
    }
}
