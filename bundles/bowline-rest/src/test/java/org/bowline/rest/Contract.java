package org.bowline.rest;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.bowline.rest.http.OpenApi;
import org.bowline.rest.http.Problem;
import org.bowline.rest.http.RestContext;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Route;
import tools.jackson.databind.JsonNode;

/**
 * Validates responses against the generated OpenAPI document: path, method, status, media type and body. Real clients
 * may ignore unknown fields, but here an undocumented field is an error.
 */
final class Contract {
    // Generated once: every TestApi has the same routes.
    private static OpenApiSchemas schemas;
    private static JsonNode document;

    private Contract() {}

    static synchronized void describe(List<Route> routes) {
        if (schemas == null) {
            schemas = new OpenApiSchemas(OpenApi.describe(routes));
            document = schemas.document();
        }
    }

    /** Fails if the document does not describe the response. */
    static void check(HttpResponse<String> response) throws IOException {
        String method = response.request().method();
        String path = response.uri().getRawPath().substring(RestContext.PATH.length());
        String verb = method.equals("HEAD") ? "get" : method.toLowerCase();
        Optional<String> route =
                template(path).filter(found -> document.at(pointer(found, verb)).isObject());
        String description = method + " " + path + " returned " + response.statusCode() + " " + response.body();
        if (route.isEmpty()) {
            checkProblem(response, description);
            return;
        }
        String responses = pointer(route.get(), verb) + "/responses/";
        String exact = responses + response.statusCode();
        boolean success = response.statusCode() < 400;
        String at = document.at(exact).isMissingNode() && !success ? responses + "default" : exact;
        if (document.at(at).isMissingNode()) {
            throw new AssertionError("undocumented response: " + description);
        }
        if (!method.equals("HEAD")) {
            checkBody(response, at, description);
        }
    }

    private static void checkProblem(HttpResponse<String> response, String description) throws IOException {
        if (response.request().method().equals("HEAD")) {
            return;
        }
        if (!media(response).equals(Problem.MEDIA_TYPE)) {
            throw new AssertionError("expected a problem response for an unknown route: " + description);
        }
        check("/components/schemas/Problem", ApiJson.MAPPER.readTree(response.body()), description);
    }

    private static void checkBody(HttpResponse<String> response, String at, String description) throws IOException {
        JsonNode content = document.at(at).path("content");
        String media = media(response);
        if (response.body().isEmpty()) {
            boolean optional = content.isMissingNode() || response.statusCode() == 201;
            if (!optional && content.has("application/json")) {
                throw new AssertionError("the response has no body: " + description);
            }
            return;
        }
        if (!content.has(media)) {
            throw new AssertionError(media + " is not in the document: " + description);
        }
        if (media.endsWith("json")) {
            String schema = at + "/content/" + media.replace("/", "~1") + "/schema";
            check(schema, ApiJson.MAPPER.readTree(response.body()), description);
        }
    }

    /** Fails if the value does not match the schema at the given JSON pointer. */
    static void check(String at, JsonNode value, String description) {
        schemas.check(at, value, description);
    }

    /** Fails if an event does not match the response schema of the route with the same name. */
    static void checkEvent(String topic, JsonNode value) {
        if (topic.equals("snapshot")) {
            value.properties().forEach(part -> checkEvent(part.getKey(), part.getValue()));
        } else if (document.path("paths").has("/" + topic)) {
            check(pointer("/" + topic, "get") + "/responses/200/content/application~1json/schema", value, topic);
        }
    }

    private static String media(HttpResponse<String> response) {
        return response.headers().firstValue("Content-Type").orElse("").split(";")[0];
    }

    private static String pointer(String route, String verb) {
        return "/paths/" + route.replace("~", "~0").replace("/", "~1") + "/" + verb;
    }

    /** Returns the path template that matches a path. A literal path takes precedence. */
    private static Optional<String> template(String path) {
        if (document.path("paths").has(path)) {
            return Optional.of(path);
        }
        String[] segments = path.split("/", -1);
        for (String known : document.path("paths").propertyNames()) {
            String[] parts = known.split("/", -1);
            boolean same = parts.length == segments.length;
            for (int i = 0; same && i < parts.length; i++) {
                same = parts[i].startsWith("{") || parts[i].equals(segments[i]);
            }
            if (same) {
                return Optional.of(known);
            }
        }
        return Optional.empty();
    }
}
