package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.bowline.rest.auth.TestRestSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetupTest {
    @TempDir
    Path data;

    private TestApi fresh() throws Exception {
        return new TestApi(data, TestRestSettings.fresh(5080));
    }

    private static HttpResponse<String> setUp(TestApi api, String code, String password) throws Exception {
        String body = "{\"code\":\"" + code + "\",\"name\":\"eve\",\"password\":\"" + password + "\"}";
        return api.send(
                api.to("/setup").header("Content-Type", "application/json").POST(BodyPublishers.ofString(body)));
    }

    private static HttpResponse<String> signIn(TestApi api) throws Exception {
        return api.send(api.to("/session")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"name\":\"eve\",\"password\":\"long enough it is\"}")));
    }

    private String code() throws Exception {
        return Files.readString(data.resolve("ui/setup-code")).strip();
    }

    @Test
    void showsTheBannerBeforeSignIn() throws Exception {
        try (TestApi api = fresh()) {
            api.access.banner("Authorized staff only.");

            assertThat(TestApi.json(api.send(api.to("/setup"))).path("banner").asString())
                    .isEqualTo("Authorized staff only.");
        }
    }

    @Test
    void theSetupCodeCreatesTheFirstAdmin() throws Exception {
        try (TestApi api = fresh()) {
            var before = TestApi.json(api.send(api.to("/setup")));
            assertThat(before.path("needed").asBoolean()).isTrue();
            assertThat(before.path("host").path("name").asString()).isEqualTo("edge-1");
            assertThat(before.path("host").path("id").asString())
                    .isEqualTo(api.identity.id().value());
            String typed = code().toUpperCase().replace("-", " ");

            HttpResponse<String> done = setUp(api, typed, "long enough it is");

            assertThat(done.statusCode()).isEqualTo(204);
            assertThat(data.resolve("ui/setup-code")).doesNotExist();
            assertThat(TestApi.json(api.send(api.to("/setup"))).path("needed").asBoolean(true))
                    .isFalse();
            assertThat(signIn(api).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void theAdminSurvivesARestart() throws Exception {
        try (TestApi api = fresh()) {
            setUp(api, code(), "long enough it is");
        }

        try (TestApi api = fresh()) {
            assertThat(TestApi.json(api.send(api.to("/setup"))).path("needed").asBoolean(true))
                    .isFalse();
            assertThat(signIn(api).statusCode()).isEqualTo(200);
            assertThat(TestApi.problem(setUp(api, "any", "long enough it is"))).isEqualTo("setup-done");
        }
    }

    @Test
    void theSetupCodeSurvivesARestart() throws Exception {
        fresh().close();
        String first = code();

        fresh().close();

        assertThat(code()).isEqualTo(first);
    }

    @Test
    void filesAreReadableOnlyByTheirOwner() throws Exception {
        try (TestApi api = fresh()) {
            assertThat(mode("ui/setup-code")).isEqualTo("rw-------");
            setUp(api, code(), "long enough it is");
            assertThat(mode("ui/users.json")).isEqualTo("rw-------");
        }
    }

    private String mode(String file) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(file)));
    }

    @Test
    void refusesAWrongCodeAndThrottlesFurtherAttempts() throws Exception {
        try (TestApi api = fresh()) {
            for (int i = 0; i < 5; i++) {
                assertThat(TestApi.problem(setUp(api, "guess", "long enough it is")))
                        .isEqualTo("setup-code-wrong");
            }
            assertThat(TestApi.problem(setUp(api, code(), "long enough it is"))).isEqualTo("sign-in-throttled");
        }
    }

    @Test
    void refusesAWeakPasswordAndKeepsTheCode() throws Exception {
        try (TestApi api = fresh()) {
            assertThat(TestApi.problem(setUp(api, code(), "short"))).isEqualTo("password-weak");
            assertThat(setUp(api, code(), "long enough it is").statusCode()).isEqualTo(204);
        }
    }

    @Test
    void needsNoSetupIfAnAdminIsProvisioned() throws Exception {
        try (TestApi api = new TestApi(data)) {
            assertThat(TestApi.json(api.send(api.to("/setup"))).path("needed").asBoolean(true))
                    .isFalse();
            assertThat(data.resolve("ui/setup-code")).doesNotExist();
        }
    }
}
