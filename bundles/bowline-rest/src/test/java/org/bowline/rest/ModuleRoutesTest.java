package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.rest.http.OpenApi;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests routes that another module registers. */
class ModuleRoutesTest {
    @AutoClose
    private TestApi api;

    private final Notes notes = new Notes();

    @RoutePaths({"/notes", "/hosts"})
    static final class Notes implements Routes {
        private static final RefusalType LOCKED =
                RefusalType.of("note-locked", 409, "The note is locked", "Unlock it.");

        record Note(String text, Optional<Instant> due, Role reader, Map<String, List<Note>> replies) {}

        record Draft(String text, int priority, Optional<String> due) {}

        @Override
        public List<Route> routes() {
            return List.of(
                    Route.of(
                                    "GET",
                                    "/notes/{id}",
                                    Role.VIEWER,
                                    exchange -> exchange.respond(exchange.pathParameter("id")))
                            .describedAs("Shows a note.")
                            .returns(Note.class),
                    Route.of("PUT", "/notes/{id}", Role.OPERATOR, exchange -> {
                                throw new RefusedException(
                                        LOCKED, exchange.actor().name());
                            })
                            .describedAs("Changes a note.")
                            .withBody(Draft.class),
                    Route.of("GET", "/notes/metrics", Role.METRICS, exchange -> {})
                            .describedAs("Does nothing."),
                    Route.of("GET", "/hosts/{name}", Role.ANYONE, exchange -> {})
                            .describedAs("Exists already."),
                    Route.of("GET", "/elsewhere", Role.ANYONE, exchange -> {}).describedAs("Is outside the paths."));
        }
    }

    @RoutePaths("/export")
    static final class Export implements Routes {
        @Override
        public List<Route> routes() {
            Route.Handler refuseHalfway = exchange -> exchange.stream("text/plain", out -> {
                out.write('a');
                out.flush();
                throw new RefusedException(Notes.LOCKED, "The second note is locked");
            });
            return List.of(
                    Route.of("GET", "/export", Role.VIEWER, refuseHalfway).describedAs("Exports the notes."));
        }
    }

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        api = new TestApi(data);
        api.add(notes);
    }

    private HttpResponse<String> send(String role, String method, String path) throws Exception {
        return api.sendUnchecked(api.as(role, path).method(method, HttpRequest.BodyPublishers.noBody()));
    }

    @Test
    void rolesAreEnforcedForEveryEncodingOfThePath() throws Exception {
        assertThat(api.sendUnchecked(api.to("/notes/1")).statusCode()).isEqualTo(401);
        assertThat(api.sendUnchecked(api.to("/%6eotes/1")).statusCode()).isEqualTo(401);
        assertThat(send("viewer", "PUT", "/notes/1").statusCode()).isEqualTo(403);
        assertThat(send("viewer", "GET", "/%6eotes/1").body()).isEqualTo("\"1\"");
    }

    @Test
    void aModulesRefusalIsSentAsAProblemWithAFix() throws Exception {
        HttpResponse<String> refused = send("operator", "PUT", "/notes/1");

        assertThat(TestApi.problem(refused)).isEqualTo("note-locked");
        assertThat(TestApi.json(refused).path("fix").asString()).isEqualTo("Unlock it.");
        assertThat(TestApi.json(refused).path("detail").asString()).isEqualTo("operator-token");
    }

    @Test
    void aDownloadThatIsRefusedHalfwayDoesNotAppearComplete() {
        api.add(new Export());

        assertThatThrownBy(() -> send("viewer", "GET", "/export")).isInstanceOf(IOException.class);
    }

    @Test
    void aModuleCannotOverrideARouteOrServeUndeclaredPaths() throws Exception {
        assertThat(api.send(api.to("/hosts/x")).statusCode()).isEqualTo(401);
        assertThat(api.send(api.to("/elsewhere")).statusCode()).isEqualTo(404);
    }

    @Test
    void openApiDescribesARouteUntilItIsRemoved() throws Exception {
        JsonNode document = TestApi.json(api.send(api.to("/openapi.json")));
        api.remove(notes);

        assertThat(document.at("/paths/~1notes~1{id}/put/x-bowline-role").asString())
                .isEqualTo("operator");
        assertThat(document.at("/components/schemas/NotesDraft/required")).hasToString("[\"text\"]");
        assertThat(api.send(api.to("/openapi.json")).body()).doesNotContain("notes", "Notes");
        assertThat(TestApi.problem(api.get("viewer", "/notes/1"))).isEqualTo("not-found");
    }

    @Test
    void aSchemaAcceptsItsRecordAndNothingElse() {
        OpenApiSchemas schemas = new OpenApiSchemas(OpenApi.describe(notes.routes()));
        String at = "/components/schemas/NotesNote";
        Notes.Note reply = new Notes.Note("b", Optional.empty(), Role.ADMIN, Map.of());
        ObjectNode note = ApiJson.MAPPER.valueToTree(
                new Notes.Note("a", Optional.of(Instant.EPOCH), Role.VIEWER, Map.of("ann", List.of(reply))));

        schemas.check(at, note, "the note");
        for (ObjectNode wrong : List.<ObjectNode>of(
                note.deepCopy().without("text"),
                note.deepCopy().put("text", 1),
                note.deepCopy().put("due", "yesterday"),
                note.deepCopy().put("reader", "VIEWER"),
                note.deepCopy().put("more", 1))) {
            assertThatThrownBy(() -> schemas.check(at, wrong, "the note"), "%s", wrong)
                    .isInstanceOf(AssertionError.class);
        }
    }

    @Test
    void anInstalledModuleThatIsNotRunningIsUnavailableRatherThanUnknown() throws Exception {
        api.remove(api.service(ClusterRoutes.class));

        assertThat(TestApi.problem(api.get("viewer", "/cluster/nodes/x/logs"))).isEqualTo("starting");
        for (String path : List.of("/nonsense", "/health/", "/session/x", "/group", "/clusters")) {
            assertThat(TestApi.problem(api.get("viewer", path))).as(path).isEqualTo("not-found");
        }
        api.servlet.installer = () -> Map.of("updating", "false", "trouble", "The disk is full");
        assertThat(api.get("viewer", "/cluster").body()).contains("cannot-start", "The disk is full");
    }

    @Test
    void aModuleThatIsUninstalledDuringAnUpdateIsUnavailable() throws Exception {
        api.servlet.installer = () -> Map.of("updating", "true", "trouble", "");
        api.remove(notes);

        assertThat(TestApi.problem(api.get("viewer", "/notes/1"))).isEqualTo("being-updated");
    }
}
