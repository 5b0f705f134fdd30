package org.bowline.applications.helm;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.bowline.api.MemoryBudget;
import org.bowline.base.application.ChartObject;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.json.Json;
import org.bowline.kubernetes.client.api.ApiCalls;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads and applies objects of any kind. fabric8's generic client would parse their YAML itself, and not like Helm.
 *
 * <p>Not thread-safe. Remembers which kinds exist, so use an instance for one plan or step. Calls block on the API
 * server, and throw if it does not respond or cannot list the kinds, or if the budget is exhausted.
 */
public final class ServerObjects {
    private static final Pattern API_VERSION = Pattern.compile("([a-z0-9][-a-z0-9.]*/)?[a-z0-9][-a-z0-9]*");
    private static final String APPLY = "?fieldManager=" + Helm.FIELD_MANAGER + "&force=true"; // as Helm does
    private static final int PAGE = 20; // objects
    private static final int MAX_PAGES = 250;

    /**
     * The server's response.
     *
     * @param status the HTTP status; 404 also if the kind does not exist
     * @param body the object, or a Status
     * @param warnings the server's warnings
     */
    public record Reply(int status, JsonNode body, List<String> warnings) {
        private static final Reply NOT_FOUND =
                new Reply(HttpURLConnection.HTTP_NOT_FOUND, MissingNode.getInstance(), List.of());

        public boolean succeeded() {
            return status < HttpURLConnection.HTTP_MULT_CHOICE;
        }

        public boolean isNotFound() {
            return status == HttpURLConnection.HTTP_NOT_FOUND;
        }

        /** Returns why the request failed. The text may quote secret values. */
        public String message() {
            return body.path("message").asString("status " + status);
        }
    }

    private record Kind(String path, boolean namespaced) {}

    private final KubernetesClient api;
    private final Map<String, Map<String, Kind>> kindsByVersion = new HashMap<>();

    public ServerObjects(KubernetesClient api) {
        this.api = api;
    }

    /** Returns whether the cluster has the kind. */
    public boolean serves(String apiVersion, String kind) throws IOException {
        return kinds(apiVersion).containsKey(kind);
    }

    /** Returns whether the cluster has the kind, and its objects have no namespace. */
    public boolean isClusterWide(String apiVersion, String kind) throws IOException {
        Kind found = kinds(apiVersion).get(kind);
        return found != null && !found.namespaced();
    }

    /** @param budget is charged for the result */
    public Reply get(String apiVersion, ObjectKey key, MemoryBudget budget) throws IOException {
        Optional<String> path = path(apiVersion, key);
        return path.isEmpty() ? Reply.NOT_FOUND : send(request(path.get()), budget);
    }

    /** With an empty name, returns whether there is any object of the kind. Also throws if the server fails. */
    public boolean exists(String apiVersion, ObjectKey key) throws IOException {
        try (MemoryBudget budget = MemoryBudget.open("The " + key.kind())) {
            Reply reply = get(apiVersion, key, budget);
            if (reply.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
                throw new IOException("Cannot read the " + key + ": " + reply.message());
            }
            return reply.succeeded()
                    && !(key.name().isEmpty() && reply.body().path("items").isEmpty());
        }
    }

    /**
     * Returns whether every object of a kind, in all namespaces, passes a test. Reads them in small pages.
     *
     * @return false also if they cannot be listed, or are too many to test
     */
    public boolean allMatch(String apiVersion, String kind, Predicate<JsonNode> test) throws IOException {
        Kind found = kinds(apiVersion).get(kind);
        String cursor = "";
        for (int page = 0; found != null && page < MAX_PAGES; page++) {
            try (MemoryBudget budget = MemoryBudget.open("The objects of the kind " + kind)) {
                String query = "?limit=" + PAGE + "&continue=" + encode(cursor);
                Reply reply = send(request(root(apiVersion) + "/" + found.path() + query), budget);
                if (!reply.succeeded()
                        || !reply.body().path("items").valueStream().allMatch(test)) {
                    return false;
                }
                cursor = reply.body().at("/metadata/continue").asString("");
            }
            if (cursor.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Creates or updates an object with server-side apply. */
    public Reply apply(ChartObject object, MemoryBudget budget) throws IOException {
        return apply(object, APPLY, budget);
    }

    /** Returns what {@link #apply} would, without changing anything. */
    public Reply dryRun(ChartObject object, MemoryBudget budget) throws IOException {
        return apply(object, APPLY + "&dryRun=All&timeout=10s", budget); // ends before the client gives up on a webhook
    }

    /** Like {@link #dryRun}, but for a new object, whose unknown fields are ignored. */
    public Reply dryRunCreation(JsonNode object, String namespace, MemoryBudget budget) throws IOException {
        Optional<String> path = path(
                object.path("apiVersion").asString(""),
                new ObjectKey(object.path("kind").asString(""), namespace, ""));
        if (path.isEmpty()) {
            return Reply.NOT_FOUND;
        }
        return send(
                request(path.get() + "?dryRun=All&fieldValidation=Ignore&timeout=10s")
                        .post("application/json", object.toString()),
                budget);
    }

    private Reply apply(ChartObject object, String query, MemoryBudget budget) throws IOException {
        Optional<String> path = path(object.apiVersion(), object.key());
        return path.isEmpty()
                ? Reply.NOT_FOUND
                : send(request(path.get() + query).patch("application/apply-patch+yaml", object.text()), budget);
    }

    /** Changes an object with a JSON merge patch. */
    public Reply patch(String apiVersion, ObjectKey key, String patch, MemoryBudget budget) throws IOException {
        return patch(apiVersion, key, "bowline", patch, budget);
    }

    /** @param manager becomes the owner of the changed fields */
    public Reply patch(String apiVersion, ObjectKey key, String manager, String patch, MemoryBudget budget)
            throws IOException {
        Optional<String> path = path(apiVersion, key).map(object -> object + "?fieldManager=" + encode(manager));
        return path.isEmpty()
                ? Reply.NOT_FOUND
                : send(request(path.get()).patch("application/merge-patch+json", patch), budget);
    }

    /** With an empty name, this is the path of the list. */
    private Optional<String> path(String apiVersion, ObjectKey key) throws IOException {
        return Optional.ofNullable(kinds(apiVersion).get(key.kind()))
                .map(kind -> root(apiVersion)
                        + (kind.namespaced() ? "/namespaces/" + encode(key.namespace()) : "")
                        + "/" + kind.path() + "/" + encode(key.name()));
    }

    private static String root(String apiVersion) {
        return (apiVersion.contains("/") ? "apis/" : "api/") + apiVersion;
    }

    private static String encode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private Map<String, Kind> kinds(String apiVersion) throws IOException {
        Map<String, Kind> kinds = kindsByVersion.get(apiVersion);
        if (kinds == null) {
            kinds = API_VERSION.matcher(apiVersion).matches() ? discover(apiVersion) : Map.of();
            kindsByVersion.put(apiVersion, kinds);
        }
        return kinds;
    }

    private Map<String, Kind> discover(String apiVersion) throws IOException {
        Map<String, Kind> kinds = new HashMap<>();
        try (MemoryBudget budget = MemoryBudget.open("The kinds of " + apiVersion)) {
            Reply reply = send(request(root(apiVersion)), budget);
            if (!reply.succeeded() && !reply.isNotFound()) {
                throw new IOException("Cannot list the kinds of " + apiVersion + ": " + reply.message());
            }
            for (JsonNode resource : reply.body().path("resources")) {
                String name = resource.path("name").asString("");
                if (!name.contains("/")) { // not a subresource
                    kinds.put(
                            resource.path("kind").asString(""),
                            new Kind(name, resource.path("namespaced").asBoolean(false)));
                }
            }
        }
        return kinds;
    }

    private HttpRequest.Builder request(String path) {
        return api.getHttpClient()
                .newHttpRequestBuilder()
                .uri(api.getMasterUrl() + path)
                .timeout(api.getConfiguration().getRequestTimeout(), TimeUnit.MILLISECONDS);
    }

    private Reply send(HttpRequest.Builder request, MemoryBudget budget) throws IOException {
        HttpResponse<byte[]> response = ApiCalls.send(api, request.build());
        boolean json = String.valueOf(response.header("Content-Type")).startsWith("application/json");
        JsonNode body = json ? Json.tree(response.body(), budget) : MissingNode.getInstance();
        return new Reply(response.code(), body, ApiCalls.warnings(response));
    }
}
