package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bowline.api.audit.AuditEvent;
import org.bowline.rest.auth.TestRestSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the audit records that this module writes itself. */
class AuditRecordsTest {
    private static final String CREDENTIALS = "{\"name\":\"ann\",\"password\":\"correct horse\"}";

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

    private HttpResponse<String> post(String path, String body) throws Exception {
        return api.send(api.to(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body)));
    }

    private List<String> recorded() {
        return api.audit.events().stream()
                .map(event -> String.join(
                        " ",
                        event.actor().name(),
                        event.action(),
                        event.subject(),
                        event.outcome().name().toLowerCase(),
                        event.cause()))
                .toList();
    }

    @Test
    void recordsSignInAndSignOut() throws Exception {
        HttpResponse<String> in = post("/session", CREDENTIALS);
        String cookie = in.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];

        api.send(api.to("/session")
                .header("Cookie", cookie)
                .header("X-Bowline-Csrf", TestApi.json(in).path("csrf").asString())
                .DELETE());
        api.send(api.to("/session").DELETE());

        assertThat(recorded()).containsExactly("ann session.open ann done ", "ann session.close ann done ");
        assertThat(api.audit.events().get(0).detail()).isEqualTo("From 127.0.0.1");
    }

    @Test
    void recordsFailedSignInsWithoutThePassword() throws Exception {
        post("/session", CREDENTIALS.replace("horse", "cow"));
        post("/session", "{\"name\":\"battery staple\",\"password\":\"\"}");
        api.send(api.to("/hosts").header("Authorization", "Bearer bowline_guessed"));
        api.send(api.to("/hosts").header("Authorization", "Bearer "));
        api.send(api.to("/hosts"));

        assertThat(recorded())
                .containsExactly(
                        "anybody session.refused ann refused sign-in-failed",
                        "anybody session.refused unknown user refused sign-in-failed",
                        "anybody session.refused  refused sign-in-required");
        assertThat(api.audit.events().toString())
                .contains("from 127.0.0.1")
                .doesNotContain("battery")
                .doesNotContain("correct cow")
                .doesNotContain("guessed");
    }

    @Test
    void recordsThrottledSignIns() throws Exception {
        for (int i = 0; i < 6; i++) {
            post("/session", CREDENTIALS.replace("horse", "cow"));
        }

        assertThat(recorded()).hasSize(6);
        assertThat(recorded().get(5)).isEqualTo("anybody session.refused ann refused sign-in-throttled");
    }

    @Test
    void recordsTokenCreationAndRevocationWithoutTheSecret() throws Exception {
        var created = api.send("admin", "POST", "/tokens", "{\"name\":\"ci\",\"role\":\"viewer\"}");
        String id = TestApi.json(created).path("id").asString();
        api.send("admin", "DELETE", "/tokens/" + id, "");

        assertThat(recorded())
                .containsExactly(
                        "admin-token token.make " + id + " done ", "admin-token token.remove " + id + " done ");
        assertThat(api.audit.events().toString())
                .doesNotContain(TestApi.json(created).path("token").asString());
    }

    @Test
    void recordsRequestsThatExceedTheRole() throws Exception {
        api.send("viewer", "DELETE", "/link", "");

        assertThat(recorded()).containsExactly("viewer-token request.refused DELETE /api/v1/link refused forbidden");
    }

    @Test
    void recordsCrossSiteRequestsAndUnknownHostNames() throws Exception {
        api.send(api.to("/hosts").header("Origin", "https://evil.example"));
        api.send(api.to("/hosts?secret=1").header("Host", "evil.example"));

        assertThat(recorded())
                .containsExactly(
                        "anybody request.refused GET /api/v1/hosts refused cross-site",
                        "anybody request.refused GET /api/v1/hosts refused host-name-unknown");
    }

    @Test
    void recordsSetupAndFailedSetupAttempts(@TempDir Path fresh) throws Exception {
        try (TestApi first = new TestApi(fresh, TestRestSettings.fresh(5080))) {
            setUp(first, "guess");
            String code = Files.readString(fresh.resolve("ui/setup-code")).strip();
            setUp(first, code);
            setUp(first, code);

            assertThat(first.audit.events())
                    .extracting(AuditEvent::cause)
                    .containsExactly("setup-code-wrong", "", "setup-done");
            assertThat(first.audit.events()).extracting(AuditEvent::action).containsOnly("setup.admin");
            assertThat(first.audit.events())
                    .extracting(AuditEvent::subject)
                    .containsExactly("unknown user", "eve", "eve");
            assertThat(first.audit.events().toString()).doesNotContain(code).doesNotContain("long enough");
        }
    }

    private static void setUp(TestApi api, String code) throws Exception {
        String body = "{\"code\":\"%s\",\"name\":\"eve\",\"password\":\"long enough it is\"}";
        api.send(api.to("/setup")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body.formatted(code))));
    }

    @Test
    void anonymousClientsCannotFillTheDisk() throws Exception {
        for (int i = 0; i < 70; i++) {
            api.send(api.to("/hosts").header("Origin", "https://evil.example"));
        }
        assertThat(recorded()).hasSize(60);

        api.access.pass(Duration.ofMinutes(1));
        api.send(api.to("/hosts").header("Origin", "https://evil.example"));

        assertThat(recorded()).hasSize(61);
        assertThat(api.audit.events().get(60).detail()).contains("10 earlier refusals");
    }

    @Test
    void otherRefusalsDoNotHidePasswordGuessing() throws Exception {
        for (int i = 0; i < 70; i++) {
            api.send(api.to("/hosts").header("Origin", "https://evil.example"));
            api.send(api.to("/hosts").header("Authorization", "Bearer guess" + i));
        }

        post("/session", CREDENTIALS.replace("horse", "cow"));

        assertThat(recorded()).hasSize(121);
        assertThat(recorded().get(120)).endsWith("refused sign-in-failed");
        assertThat(api.audit.events().get(120).detail()).doesNotContain("earlier refusals");
    }

    @Test
    void eventsAreQueuedWhileTheAuditModuleIsUnavailable() throws Exception {
        api.access.audits();
        assertThat(post("/session", CREDENTIALS).statusCode()).isEqualTo(200);
        assertThat(api.audit.events()).isEmpty();

        api.access.audits(api.audit);
        api.get("viewer", "/hosts");

        assertThat(recorded()).containsExactly("ann session.open ann done ");
        assertThat(api.audit.events().get(0).detail()).contains(", at 1970-01-01T00:00:01Z");
    }
}
