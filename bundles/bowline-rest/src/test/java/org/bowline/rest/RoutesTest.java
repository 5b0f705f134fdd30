package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.operation.Operation;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.MemorySettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

class RoutesTest {
    private static final Actor ANN = new Actor("ann", "rest");

    @TempDir
    Path data;

    @Test
    void everyRouteKeepsOutWhoeverIsBelowItsRole() throws Exception {
        try (TestApi api = new TestApi(data)) {
            for (Route route : routes(api)) {
                for (Role role : Role.values()) {
                    int status = ask(api, route, role);

                    assertThat(status == 401 || status == 403)
                            .as("%s %s as %s answers %s", route.method(), route.path(), role, status)
                            .isEqualTo(!role.covers(route.role()));
                }
            }
        }
    }

    private static int ask(TestApi api, Route route, Role role) throws Exception {
        String path = route.path().replaceAll("\\{[a-z]+}", "none");
        var request = role == Role.ANYONE ? api.to(path) : api.as(role.word(), path);
        // An end to events: the status comes before the stream does.
        boolean stream = path.equals("/events") && role.covers(route.role());
        String method = stream ? "HEAD" : route.method();
        return api.send(request.timeout(Duration.ofSeconds(20)).method(method, BodyPublishers.noBody()))
                .statusCode();
    }

    /** The api holds what is sent against openapi.yaml. */
    @Test
    void everyQuestionIsAnsweredAsOpenapiTells() throws Exception {
        try (TestApi api = new TestApi(data)) {
            api.pairing.leading = true;
            api.send("admin", "POST", "/link", "{\"token\":\"pasted\"}");
            api.updates.start(FakeUpdates.RELEASE, 0, ANN);
            api.operations.stands("op1", Operation.Status.IN_PROGRESS, "");
            api.group.set(SetAsideTest.aside("first"));
            String digest = api.content.list("bundle", new byte[3]).digest().value();
            String upload = api.content.create("half", OptionalLong.of(9), ANN).id();
            Map<String, String> ids = Map.of(
                    "hosts",
                    FakePairing.SELF.value(),
                    "logs",
                    "self",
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

            for (Route route : routes(api)) {
                if (route.method().equals("GET") && !route.path().equals("/events")) {
                    String id = ids.getOrDefault(route.path().split("/")[1], "");
                    String path = route.path().replaceAll("\\{[a-z]+}", id);
                    assertThat(api.get("admin", path).statusCode()).as(path).isEqualTo(200);
                }
            }
        }
    }

    @Test
    void theseTestsKnowEveryServlet() throws Exception {
        try (TestApi api = new TestApi(data);
                Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
            List<String> written = sources.map(
                            path -> path.getFileName().toString().replace(".java", ""))
                    .filter(name -> name.endsWith("Servlet")
                            && !List.of("ApiServlet", "RestServlet").contains(name))
                    .sorted()
                    .toList();

            assertThat(api.servlets())
                    .extracting(servlet -> servlet.getClass().getSimpleName())
                    .containsExactlyInAnyOrderElementsOf(written);
        }
    }

    @Test
    void everyServletIsFoundByThePathsOfItsRoutes() throws Exception {
        try (TestApi api = new TestApi(data)) {
            for (ApiServlet servlet : api.servlets()) {
                List<String> patterns = List.of(
                        servlet.getClass().getAnnotation(RestServlet.class).servlet_pattern());
                for (Route route : servlet.routes()) {
                    boolean found = patterns.stream().anyMatch(pattern -> covers(pattern, route.path()));
                    assertThat(found).as("%s in %s", route.path(), patterns).isTrue();
                    assertThat(new UnavailableServlet()
                                    .unknown(route.path(), null)
                                    .refusal())
                            .isEqualTo(Refusal.STARTING);
                }
            }
        }
    }

    private static boolean covers(String pattern, String path) {
        return pattern.endsWith("/*")
                ? path.startsWith(pattern.substring(0, pattern.length() - 1))
                : path.equals(pattern);
    }

    @Test
    void openapiTellsEveryRouteWithItsRole() throws Exception {
        TreeSet<String> written = new TreeSet<>();
        Map<String, Map<String, Object>> paths = document();
        paths.forEach((path, verbs) -> verbs.forEach((verb, operation) -> {
            if (operation instanceof Map<?, ?> told) {
                written.add(verb.toUpperCase() + " " + path + " " + told.get("x-bowline-role"));
            }
        }));

        try (TestApi api = new TestApi(data)) {
            assertThat(written)
                    .containsExactlyInAnyOrderElementsOf(routes(api).stream()
                            .map(route -> route.method()
                                    + " "
                                    + route.path()
                                    + " "
                                    + route.role().word())
                            .toList());
        }
    }

    @Test
    void exactlyTheRoutesThatHaveABodyInOpenapiReadOne() throws Exception {
        Map<String, Map<String, Object>> paths = document();
        try (TestApi api = new TestApi(data)) {
            for (Route route : routes(api)) {
                var operation =
                        (Map<?, ?>) paths.get(route.path()).get(route.method().toLowerCase());
                assertThat(route.readsBody())
                        .as("%s %s", route.method(), route.path())
                        .isEqualTo(operation.containsKey("requestBody"));
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Map<String, Object>> document() throws IOException {
        try (InputStream in = RoutesTest.class.getResourceAsStream("/openapi.yaml")) {
            Map<String, Object> document = new Yaml().load(in);
            return (Map<String, Map<String, Object>>) document.get("paths");
        }
    }

    private static List<Route> routes(TestApi api) {
        return api.servlets().stream()
                .flatMap(servlet -> servlet.routes().stream())
                .toList();
    }
}
