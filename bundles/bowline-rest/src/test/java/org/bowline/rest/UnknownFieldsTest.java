package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bowline.rest.http.ApiServlet;
import org.bowline.spi.rest.Route;
import org.bowline.testkit.FakeClusters;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnknownFieldsTest {
    /** Routes whose bodies are not JSON, or that require a user session. */
    private static final Set<String> OTHER_BODIES = Set.of("/uploads", "/uploads/{id}", "/shell", "/session/password");

    @AutoClose
    TestApi api;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        api = new TestApi(data);
    }

    @Test
    void everyChangeRefusesAnUnknownFieldOrParameterByName() throws Exception {
        List<Route> changes = api.table.routes().stream()
                .filter(route -> !ApiServlet.SAFE.contains(route.method()))
                .toList();
        for (Route route : changes) {
            String path = route.path().replaceAll("\\{[a-z]+}", FakeClusters.BETA.value());
            assertRefused(api.send("admin", route.method(), path + "?dryrun=true", ""), "dryrun");
            if (!OTHER_BODIES.contains(route.path())) {
                assertRefused(api.send("admin", route.method(), path, "{\"dryRun\":true}"), "dryRun");
            }
        }
        assertThat(changes).isNotEmpty();
        assertThat(api.clusters.requests).isEmpty();
    }

    @Test
    void aMisspeltFieldAddsNoUser() throws Exception {
        String bob = "{\"name\":\"bob\",\"role\":\"admin\",\"password\":\"long enough it is\",\"scpoe\":\"group\"}";

        var refused = api.send("admin", "POST", "/users", bob);

        assertRefused(refused, "scpoe");
        assertThat(refused.body()).contains("scope").doesNotContain("long enough");
        assertThat(api.access.accounts.users()).hasSize(1);
    }

    @Test
    void aFieldOfAnotherRequestOrOfANestedObjectIsUnknown() throws Exception {
        String node = "{\"nodes\":[{\"host\":\"%s\",\"role\":\"worker\",\"zone\":null}]}".formatted(FakeClusters.BETA);

        assertRefused(
                api.send("admin", "PUT", "/users/ann/role", "{\"role\":\"admin\",\"password\":\"x\"}"), "password");
        assertRefused(api.send("admin", "POST", "/cluster/nodes", "{\"nodes\":[],\"driver\":\"x\"}"), "driver");
        assertRefused(api.send("admin", "POST", "/cluster/nodes", node), "zone");
    }

    @Test
    void aMissingOrNullFieldIsRefusedByName() throws Exception {
        assertRefused(api.send("admin", "PUT", "/users/ann/role", "{}"), "role");
        assertRefused(api.send("admin", "PUT", "/users/ann/role", "null"), "body");
        assertRefused(api.send("admin", "POST", "/cluster/nodes", "{\"nodes\":[null]}"), "nodes[]");
        assertRefused(api.send("admin", "POST", "/cluster/nodes", "{\"nodes\":[{\"role\":\"worker\"}]}"), "host");
    }

    @Test
    void aBodyWithoutALengthIsCheckedToo() throws Exception {
        byte[] body = "{\"dryRun\":true}".getBytes(StandardCharsets.UTF_8);
        var chunked = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body));

        assertRefused(api.send(api.as("admin", "/cluster").method("DELETE", chunked)), "dryRun");
    }

    private static void assertRefused(HttpResponse<String> response, String name) throws Exception {
        assertThat(response.statusCode()).as("%s", response.request()).isEqualTo(400);
        assertThat(TestApi.problem(response)).isEqualTo("request-invalid");
        assertThat(TestApi.json(response).path("detail").asString())
                .as("%s", response.request())
                .contains('"' + name + '"');
    }
}
