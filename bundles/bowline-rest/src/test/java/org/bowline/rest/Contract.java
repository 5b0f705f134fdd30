package org.bowline.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.bowline.rest.http.OpenApi;
import org.bowline.rest.http.Problem;
import org.bowline.rest.http.RestContext;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Route;

/**
 * Holds answers against the generated OpenAPI document: path, verb, status, media type and body. A client may ignore
 * what it does not know, but here a field that is not written down is a fault.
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

    /** Fails if the answer is none of those that the document names. */
    static void check(HttpResponse<String> answer) throws IOException {
        String method = answer.request().method();
        String path = answer.uri().getRawPath().substring(RestContext.PATH.length());
        String verb = method.equals("HEAD") ? "get" : method.toLowerCase();
        Optional<String> route =
                template(path).filter(found -> document.at(pointer(found, verb)).isObject());
        String told = method + " " + path + " answers " + answer.statusCode() + " " + answer.body();
        if (route.isEmpty()) {
            checkProblem(answer, told);
            return;
        }
        String responses = pointer(route.get(), verb) + "/responses/";
        String exact = responses + answer.statusCode();
        boolean success = answer.statusCode() < 400;
        String at = document.at(exact).isMissingNode() && !success ? responses + "default" : exact;
        if (document.at(at).isMissingNode()) {
            throw new AssertionError("the document does not know that " + told);
        }
        if (!method.equals("HEAD")) {
            checkBody(answer, at, told);
        }
    }

    private static void checkProblem(HttpResponse<String> answer, String told) throws IOException {
        if (answer.request().method().equals("HEAD")) {
            return;
        }
        if (!media(answer).equals(Problem.MEDIA_TYPE)) {
            throw new AssertionError("no problem where there is no route: " + told);
        }
        check("/components/schemas/Problem", ApiJson.MAPPER.readTree(answer.body()), told);
    }

    private static void checkBody(HttpResponse<String> answer, String at, String told) throws IOException {
        JsonNode content = document.at(at).path("content");
        String media = media(answer);
        if (answer.body().isEmpty()) {
            boolean optional = content.isMissingNode() || answer.statusCode() == 201;
            if (!optional && content.has("application/json")) {
                throw new AssertionError("a body is missing: " + told);
            }
            return;
        }
        if (!content.has(media)) {
            throw new AssertionError(media + " is not in the document: " + told);
        }
        if (media.endsWith("json")) {
            String schema = at + "/content/" + media.replace("/", "~1") + "/schema";
            check(schema, ApiJson.MAPPER.readTree(answer.body()), told);
        }
    }

    /** Fails if that value does not fit the schema at that place of the document. */
    static void check(String at, JsonNode value, String told) {
        schemas.check(at, value, told);
    }

    /** Fails if an event differs from the responses of the route that has its name. */
    static void checkEvent(String topic, JsonNode value) {
        if (topic.equals("snapshot")) {
            value.properties().forEach(part -> checkEvent(part.getKey(), part.getValue()));
        } else if (document.path("paths").has("/" + topic)) {
            check(pointer("/" + topic, "get") + "/responses/200/content/application~1json/schema", value, topic);
        }
    }

    private static String media(HttpResponse<String> answer) {
        return answer.headers().firstValue("Content-Type").orElse("").split(";")[0];
    }

    private static String pointer(String route, String verb) {
        return "/paths/" + route.replace("~", "~0").replace("/", "~1") + "/" + verb;
    }

    /** The path of the document that this one is; one without names in braces goes first. */
    private static Optional<String> template(String path) {
        if (document.path("paths").has(path)) {
            return Optional.of(path);
        }
        String[] asked = path.split("/", -1);
        for (var names = document.path("paths").fieldNames(); names.hasNext(); ) {
            String known = names.next();
            String[] parts = known.split("/", -1);
            boolean same = parts.length == asked.length;
            for (int i = 0; same && i < parts.length; i++) {
                same = parts[i].startsWith("{") || parts[i].equals(asked[i]);
            }
            if (same) {
                return Optional.of(known);
            }
        }
        return Optional.empty();
    }
}
