package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import org.bowline.rest.auth.ApiTokenCheck;
import org.bowline.rest.auth.TestRestSettings;
import org.bowline.spi.rest.Role;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the metrics and pull roles. {@link RoutesTest} checks that each route enforces {@link Role#covers}. */
class TokenRolesTest {
    @AutoClose
    TestApi api;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        api = new TestApi(data);
    }

    @Test
    void metricsAndPullIncludeNoOtherRole() {
        assertThat(Role.values()).filteredOn(Role.METRICS::covers).containsExactly(Role.ANYONE, Role.METRICS);
        assertThat(Role.values()).filteredOn(Role.PULL::covers).containsExactly(Role.ANYONE, Role.PULL);
    }

    @Test
    void aMetricsTokenReadsOnlyTheMetrics() throws Exception {
        var created = api.send("admin", "POST", "/tokens", "{\"name\":\"scraper\",\"role\":\"metrics\"}");
        String bearer = "Bearer " + TestApi.json(created).path("token").asString();

        api.add(new ModuleRoutesTest.Notes());

        assertThat(status(bearer, "/notes/metrics")).isEqualTo(204);
        assertThat(status(bearer, "/hosts")).isEqualTo(403);
        assertThat(status("Bearer " + TestRestSettings.token("viewer"), "/notes/metrics"))
                .isEqualTo(204);
        assertThat(status("Bearer " + TestRestSettings.token("pull"), "/notes/metrics"))
                .isEqualTo(403);
    }

    private int status(String authorization, String path) throws Exception {
        return api.sendUnchecked(api.to(path).header("Authorization", authorization))
                .statusCode();
    }

    @Test
    void theRegistryAcceptsPullTokensAndRolesThatMayDownloadContent() {
        var registry = new ApiTokenCheck(api.access.access, api.access.records);

        assertThat(Arrays.stream(TestApi.ROLES)
                        .filter(role -> registry.isValid(TestRestSettings.token(role), "192.0.2.9")))
                .containsExactly("pull", "operator", "deployer", "admin");
        assertThat(registry.isValid("unknown", "192.0.2.9")).isFalse();
    }

    @Test
    void neitherAViewerNorAPullTokenDownloadsContent() throws Exception {
        String data = "/content/" + api.content.list("secret.yaml", new byte[3]).digest() + "/data";

        assertThat(api.get("viewer", data).statusCode()).isEqualTo(403);
        assertThat(api.send(api.as("viewer", data).header("Range", "bytes=0-1")).statusCode())
                .isEqualTo(403);
        assertThat(api.get("pull", data).statusCode()).isEqualTo(403);
        assertThat(api.get("operator", data).statusCode()).isEqualTo(200);
    }

    @Test
    void aUserCannotHaveATokenOnlyRole() throws Exception {
        String bob = "{\"name\":\"bob\",\"role\":\"%s\",\"password\":\"long enough it is\"}";

        assertThat(TestApi.problem(api.send("admin", "POST", "/users", bob.formatted("pull"))))
                .isEqualTo("role-unknown");
        assertThat(api.send("admin", "POST", "/users", bob.formatted("viewer")).statusCode())
                .isEqualTo(204);
        assertThat(TestApi.problem(api.send("admin", "PUT", "/users/bob/role", "{\"role\":\"metrics\"}")))
                .isEqualTo("role-unknown");
    }
}
