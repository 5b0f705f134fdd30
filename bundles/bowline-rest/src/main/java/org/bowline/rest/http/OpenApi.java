package org.bowline.rest.http;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.eclipse.jetty.http.HttpStatus;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.type.TypeFactory;

/** Describes routes in OpenAPI 3.1 (spec.openapis.org/oas/v3.1.0). */
public final class OpenApi {
    private static final Pattern PATH_PARAMETER = Pattern.compile("\\{(\\w+)}");
    private static final String DESCRIPTION = """
            Scripts send `Authorization: Bearer <API token>`. Browsers sign in, and then send `X-Bowline-Csrf` with \
            every change and `X-Bowline-Unattended` with requests that must not extend the session.

            `x-bowline-role` is the minimum role for a route: viewer < operator < deployer < admin. The role \
            `metrics` is included in viewer, and `pull` in operator.

            Errors are RFC 9457 problem details with an additional `fix` field. While a module is starting or being \
            updated, its routes return 503 with `Retry-After`. A write request with an unknown JSON field or query \
            parameter is refused with 400. If a 202 response starts an operation, `Location` points to it.""";

    private final JsonSchemas schemas = new JsonSchemas();

    private OpenApi() {}

    /** Returns the OpenAPI document for the given routes. */
    public static ObjectNode describe(List<Route> routes) {
        OpenApi api = new OpenApi();
        ObjectNode document = ApiJson.MAPPER.createObjectNode().put("openapi", "3.1.0");
        document.putObject("info").put("title", "Bowline").put("version", "1").put("description", DESCRIPTION);
        document.putArray("servers").addObject().put("url", RestContext.PATH);
        document.putArray("security").addPOJO(Map.of("token", List.of())).addPOJO(Map.of("session", List.of()));
        ObjectNode paths = document.putObject("paths");
        for (Route route : routes) {
            api.describe(
                    route,
                    paths.withObjectProperty(route.path())
                            .putObject(route.method().toLowerCase(Locale.ROOT)));
        }
        ObjectNode components = document.putObject("components");
        ObjectNode security = components.putObject("securitySchemes");
        security.putObject("token").put("type", "http").put("scheme", "bearer");
        security.putObject("session").put("type", "apiKey").put("in", "cookie").put("name", "__Host-bowline-HOSTID");
        components.set("schemas", api.schemas.named());
        return document;
    }

    private void describe(Route route, ObjectNode operation) {
        String id = route.method().toLowerCase(Locale.ROOT) + route.path().replace("{", "by/");
        operation
                .put("operationId", id.replace("}", "").replaceAll("\\W", "_"))
                .put("summary", route.summary())
                .put("x-bowline-role", route.role().label());
        if (route.role() == Role.ANYONE) {
            operation.putArray("security");
        }
        ArrayNode parameters = operation.putArray("parameters");
        PATH_PARAMETER
                .matcher(route.path())
                .results()
                .forEach(name -> parameter(parameters, "path", name.group(1)).put("required", true));
        route.parameters()
                .forEach(one -> parameter(parameters, one.in(), one.name()).put("description", one.description()));
        route.body().ifPresent(body -> content(operation.putObject("requestBody"), body.mediaType(), body, true));
        ObjectNode responses = operation.putObject("responses");
        for (Route.Response response : (route.responses().isEmpty() ? route.returns(204) : route).responses()) {
            ObjectNode described = responses
                    .withObjectProperty(String.valueOf(response.status()))
                    .put("description", HttpStatus.getMessage(response.status()));
            response.body()
                    .ifPresent(body -> content(
                            described,
                            response.status() / 100 != 4 ? body.mediaType() : Problem.MEDIA_TYPE,
                            body,
                            false));
        }
        Route.Body problem = new Route.Body(Problem.MEDIA_TYPE, Problem.class, false);
        content(responses.putObject("default").put("description", "Refused"), problem.mediaType(), problem, false);
    }

    private static ObjectNode parameter(ArrayNode parameters, String in, String name) {
        ObjectNode parameter = parameters.addObject().put("name", name).put("in", in);
        parameter.putObject("schema").put("type", "string");
        return parameter;
    }

    /** Adds a body schema. A second schema for the same status and media type is added as an alternative. */
    private void content(ObjectNode owner, String mediaType, Route.Body body, boolean request) {
        ObjectNode media = owner.withObjectProperty("content").withObjectProperty(mediaType);
        if (body.type() == void.class) {
            return;
        }
        TypeFactory types = ApiJson.MAPPER.getTypeFactory();
        ObjectNode schema = schemas.of(
                body.list()
                        ? types.constructParametricType(ItemList.class, body.type())
                        : types.constructType(body.type()),
                request);
        JsonNode first = media.replace("schema", schema);
        if (first != null) {
            media.putObject("schema").putArray("anyOf").add(first).add(schema);
        }
    }
}
