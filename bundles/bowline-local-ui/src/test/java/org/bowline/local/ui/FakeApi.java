package org.bowline.local.ui;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.bowline.base.archive.TarReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Serves {@code /api/v1/*} from a {@link FakeState}. Write requests advance it to the next state. */
final class FakeApi extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private static final String GOOD_PASSWORD = "correct horse battery";

    private final transient FakeState state;
    private final transient ObjectMapper json = new ObjectMapper();
    private final transient Map<String, Upload> uploads = new ConcurrentHashMap<>();

    private record Upload(String name, long length, long offset) {}

    FakeApi(FakeState state) {
        this.state = state;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = request.getPathInfo() == null ? "" : request.getPathInfo();
        String call = request.getMethod() + " " + path;
        if (failsCsrfCheck(call, request)) {
            problem(response, "cross-site");
            return;
        }
        state.waitWhile("slow", call);
        if (path.equals(state.get("away").asString(""))) {
            problem(response, "being-updated");
            return;
        }
        if (path.startsWith("/uploads")) {
            upload(call, request, response);
            return;
        }
        if (path.startsWith("/audit")) {
            new FakeAudit(state).respond(path, request, this, response);
            return;
        }
        if (path.startsWith("/updates") || path.endsWith("/bundles")) {
            new FakeUpdates(state).respond(call, request, this, response);
            return;
        }
        if (path.startsWith("/cluster")) {
            new FakeClusterApi(state).respond(call, request, this, response);
            return;
        }
        if (path.equals("/openapi.json")) {
            respond(response, 200, state.get("openapi"));
            return;
        }
        if (path.startsWith("/config")) {
            new FakeConfig(state).respond(call, request, this, response);
            return;
        }
        if ("true".equals(request.getParameter("dryRun"))) {
            respond(response, 200, plan(call, request));
            return;
        }
        String confirmed = request.getParameter("plan");
        if (confirmed != null
                && !confirmed.equals(plan(call, request).path("fingerprint").asString())) {
            respond(
                    response,
                    412,
                    json.createObjectNode()
                            .put("type", "urn:bowline:problem:plan-changed")
                            .put("title", "The plan has changed"));
            return;
        }
        switch (call) {
            case "POST /setup" -> setup(body(request), response);
            case "POST /session" -> signIn(body(request), response);
            case "DELETE /session" -> advance(response, "signed-out");
            case "GET /session" -> session(request, response);
            case "POST /leader" -> advance(response, "leader-alone");
            case "DELETE /leader", "DELETE /link" -> advance(response, "standalone");
            case "POST /link/preview" -> preview(body(request), response);
            case "POST /link" -> link(body(request), response);
            case "PUT /link/transport" -> prefer(body(request), response);
            case "GET /content" -> respond(response, 200, state.contentPage(request.getParameterMap()));
            case "POST /sync/retry" -> response.setStatus(204);
            case "POST /leader/takeover" -> advance(response, "took-over");
            case "POST /leader/yield" -> advance(response, "yielded");
            default -> other(call, path, request, response);
        }
    }

    /** Whether this is a write request that lacks the session's CSRF token. */
    private boolean failsCsrfCheck(String call, HttpServletRequest request) {
        boolean open = call.matches("(GET|HEAD) .*|POST /(session|setup)");
        String csrf = state.get("session").path("csrf").asString("");
        return !open && !csrf.equals(request.getHeader("X-Bowline-Csrf"));
    }

    private JsonNode plan(String call, HttpServletRequest request) {
        String action = switch (call) {
            case "POST /leader/takeover" -> "take-over";
            case "POST /leader/yield" -> "yield";
            case "DELETE /leader" -> "stop-leading";
            case "DELETE /link" -> "unlink-this";
            default -> planned(call, request.getParameter("forget"));
        };
        return state.get("plans").path(action);
    }

    private static String planned(String call, String forget) {
        if (call.startsWith("DELETE /group/aside/")) {
            return "drop-aside";
        }
        return forget == null ? "unlink" : "forget";
    }

    private void other(String call, String path, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (call.startsWith("DELETE /content/")) {
            String digest = path.substring("/content/".length());
            drop("content", item -> item.path("digest").asString().equals(digest));
            drop("sync", item -> item.path("digest").asString().equals(digest));
            response.setStatus(204);
        } else if (call.equals("DELETE /content")) {
            drop("content", item -> item.path("name").asString().startsWith(request.getParameter("folder")));
            response.setStatus(204);
        } else if (call.startsWith("DELETE /hosts/")) {
            advance(response, request.getParameter("forget") == null ? "leader-alone" : "forgotten");
        } else if (call.startsWith("POST /hosts/") && call.endsWith("/check")) {
            String address = Objects.requireNonNullElse(request.getParameter("address"), "192.0.2.13");
            respond(response, 200, json.readTree(state.get("check").toString().replace("192.0.2.13", address)));
        } else if (call.startsWith("DELETE /operations/")) {
            advance(response, "cancelled");
        } else if (call.startsWith("DELETE /group/aside/")) {
            state.put("aside", json.createObjectNode().set("items", json.createArrayNode()));
            response.setStatus(204);
        } else if (call.equals("GET /group/aside")) {
            if (state.get("session").path("role").asString().equals("admin")) {
                respond(response, 200, state.get("aside"));
            } else {
                problem(response, "forbidden");
            }
        } else if (call.startsWith("GET ") && !state.get(path.substring(1)).isNull()) {
            respond(response, 200, state.asSent(path.substring(1)));
        } else {
            problem(response, "not-found");
        }
    }

    /** Switches all connections to the preferred transport, as a real agent does. */
    private void prefer(JsonNode body, HttpServletResponse response) throws IOException {
        String preferred = body.path("preferred").asString();
        ObjectNode now = state.get("link/transport").deepCopy().asObject();
        now.put("preferred", preferred);
        for (JsonNode host : now.path("hosts")) {
            ((ObjectNode) host).putArray("transports").add(preferred);
        }
        state.put("link/transport", now);
        respond(response, 200, now);
    }

    void advance(HttpServletResponse response, String next) {
        state.set(next);
        response.setStatus(204);
    }

    private void setup(JsonNode body, HttpServletResponse response) throws IOException {
        if (!state.get("setup").path("needed").asBoolean()) {
            problem(response, "setup-done");
        } else if (body.path("code").asString().equals("WRONG")) {
            problem(response, "setup-code-wrong");
        } else {
            advance(response, "set-up");
        }
    }

    private void signIn(JsonNode body, HttpServletResponse response) throws IOException {
        if (body.path("password").asString().equals(GOOD_PASSWORD)) {
            state.set("signed-in");
            respond(response, 200, state.get("session"));
        } else {
            problem(response, "sign-in-failed");
        }
    }

    private void session(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getHeader("X-Bowline-Unattended") == null) {
            state.put("attended", "yes");
        }
        if (state.get("session").isObject()) {
            respond(response, 200, state.get("session"));
        } else {
            problem(response, "sign-in-required");
        }
    }

    private void link(JsonNode body, HttpServletResponse response) throws IOException {
        if (token(body).contains("\"late\"")) {
            problem(response, "token-expired");
        } else {
            state.set("linking");
            respond(response, 202, state.get("link").path("last"));
        }
    }

    private static String token(JsonNode body) {
        return new String(Base64.getMimeDecoder().decode(body.path("token").asString()));
    }

    private void preview(JsonNode body, HttpServletResponse response) throws IOException {
        String token = token(body);
        if (token.contains("\"expired\"")) {
            problem(response, "token-expired");
        } else if (!token.startsWith("{")) {
            problem(response, "token-not-base64");
        } else {
            respond(response, 200, state.get(token.contains("\"other\"") ? "refused" : "preview"));
        }
    }

    private void upload(String call, HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (call.equals("GET /uploads")) {
            ObjectNode open = JsonNodeFactory.instance.objectNode();
            JsonNode other = state.get("other-upload");
            open.putArray("items").addAll(other.isObject() ? List.of(other) : List.of());
            respond(response, 200, open);
            return;
        }
        if (call.equals("PUT /uploads")) {
            unpack(request, response);
            return;
        }
        if (call.equals("POST /uploads")) {
            String name = request.getHeader("Upload-Metadata").split(" ")[1];
            String id = "u" + uploads.size();
            long length = Long.parseLong(request.getHeader("Upload-Length"));
            uploads.put(id, new Upload(new String(Base64.getDecoder().decode(name)), length, 0));
            response.setHeader("Location", "/api/v1/uploads/" + id);
            response.setStatus(201);
            return;
        }
        String id = call.substring(call.lastIndexOf('/') + 1);
        Upload upload = uploads.get(id);
        if (request.getMethod().equals("DELETE")
                && state.get("other-upload").path("id").asString().equals(id)) {
            state.put("other-upload", "");
            cancel(id, response);
            return;
        }
        if (upload == null) {
            problem(response, "not-found");
            return;
        }
        if (request.getMethod().equals("DELETE")) {
            cancel(id, response);
            return;
        }
        if (request.getMethod().equals("PATCH") && state.get("full").asBoolean()) {
            problem(response, "store-full");
            return;
        }
        if (request.getMethod().equals("PATCH")) {
            long more = request.getInputStream().readAllBytes().length;
            upload = new Upload(upload.name(), upload.length(), upload.offset() + more);
            uploads.put(id, upload);
            if (upload.offset() == upload.length()) {
                list(upload);
            }
        }
        String next = state.get("verifying").asString("");
        if (upload.offset() == upload.length() && !next.isEmpty()) {
            if (!next.equals("still")) {
                state.set(next);
            }
            problem(response, "upload-offset");
            return;
        }
        response.setHeader("Upload-Offset", String.valueOf(upload.offset()));
        if (upload.offset() == upload.length()) {
            response.setHeader("Bowline-Digest", newestDigest());
        }
        response.setStatus(204);
    }

    /** Unpacks the archive as a real agent does. */
    private void unpack(HttpServletRequest request, HttpServletResponse response) throws IOException {
        TarReader tar = new TarReader(request.getInputStream(), IOException::new, path -> true);
        for (var member = tar.next(); member.isPresent(); member = tar.next()) {
            long length = tar.content().readAllBytes().length;
            Upload upload = new Upload(member.get().path(), length, length);
            uploads.put("u" + uploads.size(), upload);
            list(upload);
        }
        ObjectNode unpacked = state.get("content").deepCopy().asObject();
        unpacked.putArray("noSpaceOn");
        respond(response, 201, unpacked);
    }

    /** Cancels an upload, or fails once with the problem code in {@code cannot-cancel}. */
    private void cancel(String id, HttpServletResponse response) throws IOException {
        String refusal = state.get("cannot-cancel").asString("");
        if (!refusal.isEmpty()) {
            state.put("cannot-cancel", "");
            problem(response, refusal);
            return;
        }
        uploads.remove(id);
        state.put("cancelled", id);
        response.setStatus(204);
    }

    private String newestDigest() {
        return "sha256:" + "0".repeat(63) + uploads.size();
    }

    private void list(Upload upload) {
        String digest = newestDigest();
        ObjectNode items = state.get("content").deepCopy().asObject();
        ((ArrayNode) items.path("items"))
                .addObject()
                .put("addedBy", "admin")
                .put("digest", digest)
                .put("name", upload.name())
                .put("revision", 1)
                .put("size", upload.length())
                .put("kind", upload.name().endsWith(".release") ? "agent" : "file")
                .put("addedAt", "2026-11-24T17:00:00Z")
                .putArray("images");
        ObjectNode sync = state.get("sync").deepCopy().asObject();
        for (JsonNode host : state.get("hosts").path("items")) {
            ((ArrayNode) sync.path("items"))
                    .addObject()
                    .put("host", host.path("id").asString())
                    .put("digest", digest)
                    .put("state", "synced")
                    .put("percent", 100);
        }
        state.put("content", items);
        state.put("sync", sync);
    }

    private void drop(String subject, Predicate<JsonNode> which) {
        ObjectNode items = state.get(subject).deepCopy().asObject();
        items.withArray("items").removeIf(which);
        state.put(subject, items);
    }

    JsonNode body(HttpServletRequest request) throws IOException {
        return json.readTree(request.getInputStream());
    }

    void problem(HttpServletResponse response, String code) throws IOException {
        JsonNode problem = state.get("problems").path(code);
        response.setContentType("application/problem+json");
        respond(response, problem.path("status").asInt(500), problem);
    }

    void respond(HttpServletResponse response, int status, JsonNode body) throws IOException {
        response.setStatus(status);
        if (response.getContentType() == null) {
            response.setContentType("application/json");
        }
        response.setCharacterEncoding("UTF-8");
        response.getWriter().write(json.writeValueAsString(body));
    }
}
