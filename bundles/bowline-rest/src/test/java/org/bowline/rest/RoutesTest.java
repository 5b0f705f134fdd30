package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.operation.Operation;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.MemorySettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoutesTest {
    private static final Actor ANN = new Actor("ann", "rest");

    @TempDir
    Path data;

    @Test
    void everyRouteRefusesClientsBelowItsRole() throws Exception {
        try (TestApi api = new TestApi(data)) {
            for (Route route : api.table.routes()) {
                for (Role role : Role.values()) {
                    int status = statusOf(api, route, role);

                    assertThat(status == 401 || status == 403)
                            .as("%s %s as %s returns %s", route.method(), route.path(), role, status)
                            .isEqualTo(!role.covers(route.role()));
                }
            }
        }
    }

    private static int statusOf(TestApi api, Route route, Role role) throws Exception {
        String path = route.path().replaceAll("\\{[a-z]+}", "none");
        var request = role == Role.ANYONE ? api.to(path) : api.as(role.label(), path);
        // Use HEAD for the event stream, which would otherwise never end.
        boolean stream = path.equals("/events") && role.covers(route.role());
        String method = stream ? "HEAD" : route.method();
        return api.send(request.timeout(Duration.ofSeconds(20)).method(method, BodyPublishers.noBody()))
                .statusCode();
    }

    /** TestApi validates each response against the OpenAPI document. */
    @Test
    void everyGetResponseMatchesTheOpenApiDocument() throws Exception {
        try (TestApi api = new TestApi(data)) {
            api.pairing.leading = true;
            api.send("admin", "POST", "/link", "{\"token\":\"pasted\"}");
            api.updates.start(FakeUpdates.RELEASE, 0, ANN);
            api.operations.setStatus("op1", Operation.Status.IN_PROGRESS, "");
            api.group.set(SetAsideTest.aside("first"));
            String digest = api.content.list("bundle", new byte[3]).digest().value();
            String upload = api.content.create("half", OptionalLong.of(9), ANN).id();
            Map<String, String> ids = Map.of(
                    "hosts",
                    FakePairing.SELF.value(),
                    "cluster",
                    FakeClusters.ALPHA.value(),
                    "operations",
                    "op1",
                    "content",
                    digest,
                    "images",
                    FakeImages.ARCHIVE.digest().value(),
                    "uploads",
                    upload,
                    "updates",
                    "rollout",
                    "config",
                    MemorySettings.NTP);

            for (Route route : api.table.routes()) {
                if (route.method().equals("GET") && !route.path().equals("/events")) {
                    String id = ids.getOrDefault(route.path().split("/")[1], "");
                    String path = route.path().replaceAll("\\{[a-z]+}", id);
                    assertThat(api.get("admin", path).statusCode()).as(path).isEqualTo(200);
                }
            }
        }
    }

    @Test
    void testApiIncludesEveryRoutesService() throws Exception {
        try (TestApi api = new TestApi(data);
                Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
            assertThat(api.services)
                    .extracting(service -> service.getClass().getSimpleName() + ".java")
                    .containsExactlyInAnyOrderElementsOf(sources.filter(path -> Files.isRegularFile(path)
                                    && contentOf(path.toFile()).contains("@RoutePaths("))
                            .map(path -> path.getFileName().toString())
                            .toList());
            assertThat(api.table.routes())
                    .as("no route was ignored; the table adds /openapi.json")
                    .hasSize(1
                            + api.services.stream()
                                    .mapToInt(service -> service.routes().size())
                                    .sum());
        }
    }
}
