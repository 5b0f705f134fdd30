package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.spi.rest.ApiJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class AuditTest {
    private static final Actor ANN = new Actor("ann", "rest");
    private static final Actor BOB = new Actor("bob", "shell");

    @TempDir
    Path data;

    TestApi api;

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
        api.audit.record(AuditEvent.done(ANN, "link.join", "", "Linked to leader-1"));
        api.audit.record(AuditEvent.refused(BOB, "link.join", "", "token-used", "The token was already used"));
        api.audit.record(AuditEvent.done(BOB, "leader.start", "", "Started token generation"));
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private List<String> acts(String query) throws Exception {
        JsonNode items = TestApi.json(api.get("operator", "/audit" + query)).path("items");
        return items.findValues("event").stream()
                .filter(JsonNode::isObject)
                .map(event -> event.path("action").asString() + " by "
                        + event.at("/actor/name").asString())
                .toList();
    }

    @Test
    void listsTheNewestRecordsFirst() throws Exception {
        assertThat(acts("")).containsExactly("leader.start by bob", "link.join by bob", "link.join by ann");
        assertThat(acts("?most=1")).containsExactly("leader.start by bob");
        assertThat(acts("?host=all&most=2")).hasSize(2);
    }

    @Test
    void filtersRecords() throws Exception {
        assertThat(acts("?action=link")).containsExactly("link.join by bob", "link.join by ann");
        assertThat(acts("?action=link.join&actor=ann")).containsExactly("link.join by ann");
        assertThat(acts("?outcome=refused")).containsExactly("link.join by bob");
        assertThat(acts("?actor=nobody")).isEmpty();
        assertThat(acts("?before=2000-01-01T00:00:00Z")).isEmpty();
    }

    @Test
    void filtersByHost() throws Exception {
        assertThat(acts("?host=" + api.identity.id())).hasSize(3);
        assertThat(acts("?host=" + FakePairing.OTHER)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "most=0",
                "most=1001",
                "most=ten",
                "before=yesterday",
                "outcome=good",
                "host=edge-2",
                "format=xml"
            })
    void refusesAnInvalidQuery(String query) throws Exception {
        assertThat(TestApi.problem(api.get("operator", "/audit?" + query))).isEqualTo("request-invalid");
    }

    @Test
    void exportsAllMatchingRecordsAsAFile() throws Exception {
        HttpResponse<String> file = api.get("operator", "/audit?format=jsonl&action=link");

        assertThat(file.headers().firstValue("Content-Type")).hasValue("application/jsonl");
        assertThat(file.headers().firstValue("Content-Disposition").orElse("")).startsWith("attachment");
        List<String> lines = file.body().lines().toList();
        assertThat(lines).hasSize(3);
        assertThat(ApiJson.MAPPER.readTree(lines.get(2)).propertyNames()).containsExactly("missing", "next");
        assertThat(ApiJson.MAPPER.readTree(lines.get(0)).at("/event/cause").asString())
                .isEqualTo("token-used");
        assertThat(api.get("operator", "/audit?format=jsonl&most=1").body().lines())
                .hasSize(2);
    }

    @Test
    void reportsAnUnreachableHost() throws Exception {
        api.unreadable.add(FakePairing.OTHER);

        assertThat(TestApi.problem(api.get("operator", "/audit/verify?host=" + FakePairing.OTHER)))
                .isEqualTo("peer-unreachable");
    }

    @Test
    void verifiesTheLogOfThisHostOrAnotherHost() throws Exception {
        JsonNode own = TestApi.json(api.get("operator", "/audit/verify"));
        JsonNode other = TestApi.json(api.get("operator", "/audit/verify?host=" + FakePairing.OTHER));

        assertThat(own.path("host").asString()).isEqualTo(api.identity.id().value());
        assertThat(own.path("last").asInt()).isEqualTo(3);
        assertThat(other.path("host").asString()).isEqualTo(FakePairing.OTHER.value());
        assertThat(TestApi.problem(api.get("operator", "/audit/verify?host=nonsense")))
                .isEqualTo("host-unknown");
    }
}
