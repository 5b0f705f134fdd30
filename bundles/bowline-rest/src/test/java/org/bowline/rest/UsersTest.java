package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.bowline.api.audit.AuditEvent;
import org.bowline.spi.rest.ApiJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class UsersTest {
    private static final String OLD = "long enough it is";
    private static final String NEW = "longer still it is";

    @TempDir
    Path data;

    TestApi api;

    /** A signed-in browser tab. */
    private final class Tab {
        final String cookie;
        final JsonNode session;

        Tab(HttpResponse<String> response) throws IOException {
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            cookie = response.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
            session = TestApi.json(response);
        }

        HttpRequest.Builder to(String path) {
            return api.to(path)
                    .header("Cookie", cookie)
                    .header("X-Bowline-Csrf", session.path("csrf").asString());
        }

        boolean isSignedIn() throws Exception {
            return api.send(to("/session")).statusCode() == 200;
        }

        HttpResponse<String> changePassword(String old, String next) throws Exception {
            return api.send(to("/session/password").PUT(json(Map.of("oldPassword", old, "password", next))));
        }
    }

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
        assertThat(add("bob", "operator", OLD)).isEmpty();
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private static HttpRequest.BodyPublisher json(Map<String, String> fields) {
        return BodyPublishers.ofByteArray(ApiJson.bytes(fields));
    }

    /** Sends a request as an admin. Returns the refusal code, or an empty string on success. */
    private String admin(String method, String path, Map<String, String> fields) throws Exception {
        var response = api.send(api.as("admin", path).method(method, json(fields)));
        return response.statusCode() == 204 ? "" : TestApi.problem(response);
    }

    private String add(String name, String role, String password) throws Exception {
        return admin("POST", "/users", Map.of("name", name, "role", role, "password", password));
    }

    private HttpResponse<String> signIn(String name, String password) throws Exception {
        return api.send(api.to("/session").POST(json(Map.of("name", name, "password", password))));
    }

    @Test
    void aUserHasTheRightsOfTheirRole() throws Exception {
        Tab bob = new Tab(signIn("bob", OLD));

        assertThat(bob.session.path("role").asString()).isEqualTo("operator");
        assertThat(TestApi.problem(api.send(bob.to("/users")))).isEqualTo("forbidden");
        var listed = api.get("admin", "/users");
        assertThat(TestApi.json(listed).findValuesAsString("scope")).containsExactly("file", "host");
        assertThat(listed.body()).doesNotContain("hash");
    }

    @Test
    void refusesInvalidUserChanges() throws Exception {
        assertThat(add("bob", "viewer", OLD)).isEqualTo("user-exists");
        assertThat(add("ann", "viewer", OLD)).isEqualTo("user-exists");
        assertThat(add("eve", "anyone", OLD)).isEqualTo("role-unknown");
        assertThat(add("eve", "viewer", "short")).isEqualTo("password-weak");
        for (String name : List.of("", "..", "a/b", "a\\b", "100%", " eve", "eve ", "e\u200bve", "e".repeat(65))) {
            assertThat(add(name, "viewer", OLD)).as(name).isEqualTo("user-name-invalid");
        }
        assertThat(admin("DELETE", "/users/eve", Map.of())).isEqualTo("user-unknown");
        assertThat(admin("DELETE", "/users/ann", Map.of())).isEqualTo("setting-in-file");

        assertThat(add("Zoë B.", "viewer", OLD)).isEmpty();
        assertThat(admin("DELETE", "/users/Zo%C3%AB%20B.", Map.of())).isEmpty();
    }

    @Test
    void changingAUserEndsTheirSessionsAndEventStreams() throws Exception {
        Tab ann = new Tab(signIn("ann", "correct horse"));

        endsSessionOfBob(OLD, "PUT", "/users/bob/role", Map.of("role", "viewer"));
        endsSessionOfBob(OLD, "PUT", "/users/bob/password", Map.of("password", NEW));
        assertThat(TestApi.problem(signIn("bob", OLD))).isEqualTo("sign-in-failed");
        endsSessionOfBob(NEW, "DELETE", "/users/bob", Map.of());

        assertThat(TestApi.problem(signIn("bob", NEW))).isEqualTo("sign-in-failed");
        assertThat(ann.isSignedIn()).isTrue();
        assertThat(api.audit.events())
                .extracting(AuditEvent::action)
                .containsSubsequence("user.add", "user.role", "user.reset", "user.remove");
        assertThat(api.audit.events().toString()).doesNotContain(OLD, NEW);
    }

    private void endsSessionOfBob(String password, String method, String path, Map<String, String> fields)
            throws Exception {
        Tab bob = new Tab(signIn("bob", password));
        var stream = HttpClient.newHttpClient().send(bob.to("/events").build(), BodyHandlers.ofLines());
        assertThat(stream.statusCode()).isEqualTo(200);
        CompletableFuture<Long> lines =
                CompletableFuture.supplyAsync(() -> stream.body().count());

        assertThat(admin(method, path, fields)).isEmpty();

        await().until(lines::isDone);
        assertThat(bob.isSignedIn()).isFalse();
    }

    @Test
    void changingYourPasswordRequiresTheOldOneAndEndsOtherSessions() throws Exception {
        Tab here = new Tab(signIn("bob", OLD));
        Tab elsewhere = new Tab(signIn("bob", OLD));

        assertThat(TestApi.problem(here.changePassword("a guess", NEW))).isEqualTo("sign-in-failed");
        assertThat(TestApi.problem(here.changePassword(OLD, "short"))).isEqualTo("password-weak");
        Tab renewed = new Tab(here.changePassword(OLD, NEW));

        assertThat(renewed.isSignedIn()).isTrue();
        assertThat(elsewhere.isSignedIn()).isFalse();
        assertThat(signIn("bob", NEW).statusCode()).isEqualTo(200);
        assertThat(api.audit.events())
                .filteredOn(event -> event.action().equals("user.password"))
                .extracting(AuditEvent::cause)
                .containsExactly("password-weak", "");
    }

    @Test
    void anAdminListsSessionsAndEndsOne() throws Exception {
        Tab first = new Tab(signIn("bob", OLD));
        Tab second = new Tab(signIn("bob", OLD));
        String id = first.session.path("id").asString();
        assertThat(TestApi.json(api.get("admin", "/sessions")).findValuesAsString("id"))
                .containsExactly(id, second.session.path("id").asString());

        assertThat(admin("DELETE", "/sessions/" + id, Map.of())).isEmpty();

        assertThat(first.isSignedIn()).isFalse();
        assertThat(second.isSignedIn()).isTrue();
        assertThat(admin("DELETE", "/sessions/" + id, Map.of())).isEqualTo("session-unknown");
    }

    @Test
    void usersAndTheProvisionedAdminsNewPasswordSurviveARestart() throws Exception {
        assertThat(admin("PUT", "/users/ann/password", Map.of("password", NEW))).isEmpty();

        api.close();
        api = new TestApi(data);

        assertThat(signIn("bob", OLD).statusCode()).isEqualTo(200);
        assertThat(signIn("ann", NEW).statusCode()).isEqualTo(200);
        assertThat(TestApi.problem(signIn("ann", "correct horse"))).isEqualTo("sign-in-failed");
    }
}
