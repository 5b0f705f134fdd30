package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class TransportTest {
    private static final Actor ADMIN = new Actor("admin-token", "rest");

    @TempDir
    Path data;

    TestApi api;

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @Test
    void showsTheTransportsInUseAndThePreferredOne() throws Exception {
        api.transports.inUse.put(FakePairing.OTHER, Set.of("tls", "ssh"));

        JsonNode view = TestApi.json(api.get("viewer", "/link/transport"));

        assertThat(view.path("preferred").asString()).isEqualTo("tls");
        assertThat(view.path("offered")).extracting(JsonNode::asString).containsExactly("ssh", "tls");
        JsonNode host = view.path("hosts").get(0);
        assertThat(host.path("host").asString()).isEqualTo(FakePairing.OTHER.value());
        assertThat(host.path("transports")).extracting(JsonNode::asString).containsExactly("ssh", "tls");
    }

    @Test
    void changesThePreferredTransportAndRecordsTheActor() throws Exception {
        HttpResponse<String> changed = prefer("{\"preferred\":\"ssh\"}");

        assertThat(changed.statusCode()).isEqualTo(200);
        assertThat(TestApi.json(changed).path("preferred").asString()).isEqualTo("ssh");
        assertThat(api.transports.offered).containsExactly("ssh", "tls");
        assertThat(api.audit.events())
                .containsExactly(AuditEvent.done(ADMIN, "transport.prefer", "", "ssh, previously tls"));
    }

    @Test
    void anUnchangedPreferenceIsNotRecorded() throws Exception {
        assertThat(prefer("{\"preferred\":\"tls\"}").statusCode()).isEqualTo(200);

        assertThat(api.audit.events()).isEmpty();
    }

    @Test
    void aTransportThatIsNotOfferedIsRefusedAndRecorded() throws Exception {
        api.transports.offered.remove("ssh");

        HttpResponse<String> refused = prefer("{\"preferred\":\"ssh\"}");

        assertThat(TestApi.problem(refused)).isEqualTo("setting-in-file");
        assertThat(TestApi.json(refused).path("fix").asString()).contains("etc/bowline.yaml");
        assertThat(api.audit.events()).extracting(AuditEvent::cause).containsExactly("setting-in-file");
        assertThat(api.audit.events().get(0).detail()).contains("tls");
    }

    @Test
    void aBodyWithoutATransportIsRefusedAndChangesNothing() throws Exception {
        for (String body : List.of("", "{}", "{\"preferred\":null}", "{\"preferred\":[]}", "[]")) {
            assertThat(TestApi.problem(prefer(body))).as(body).isEqualTo("request-invalid");
        }
        assertThat(api.transports.offered).containsExactly("tls", "ssh");
        assertThat(api.audit.events()).isEmpty();
    }

    @Test
    void aViewerCannotChangeThePreference() throws Exception {
        HttpResponse<String> refused = api.send("viewer", "PUT", "/link/transport", "{\"preferred\":\"ssh\"}");

        assertThat(TestApi.problem(refused)).isEqualTo("forbidden");
        assertThat(api.transports.offered).containsExactly("tls", "ssh");
    }

    private HttpResponse<String> prefer(String body) throws Exception {
        return api.send("admin", "PUT", "/link/transport", body);
    }
}
