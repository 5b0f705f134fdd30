package org.bowline.itests.attack;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.bowline.itests.Agent;
import tools.jackson.databind.JsonNode;

/**
 * A route of a running agent.
 *
 * @param path the path, with {@code x} for each parameter
 * @param open whether the route needs no role
 * @param fields the fields of the JSON body
 */
record Target(Agent agent, String method, String path, boolean open, String mediaType, List<String> fields) {
    private static final String JSON = "application/json";

    /** Returns every route in the agent's OpenAPI document, which is generated from the registered routes. */
    static List<Target> all(Agent agent) throws IOException {
        JsonNode document = agent.rest().get("/openapi.json");
        List<Target> targets = new ArrayList<>();
        for (var path : document.path("paths").properties()) {
            for (var operation : path.getValue().properties()) {
                JsonNode content = operation.getValue().at("/requestBody/content");
                String schema =
                        content.path(JSON).at("/schema/$ref").asString("#").substring(1);
                targets.add(new Target(
                        agent,
                        operation.getKey().toUpperCase(Locale.ROOT),
                        path.getKey().replaceAll("\\{\\w+}", "x"),
                        operation.getValue().has("security"),
                        content.isEmpty()
                                ? JSON
                                : content.propertyNames().iterator().next(),
                        document.at(schema + "/properties")
                                .propertyStream()
                                .map(Map.Entry::getKey)
                                .toList()));
            }
        }
        return targets;
    }

    boolean isStreamed() {
        return !mediaType.equals(JSON);
    }

    /** Whether the agent reads a JSON body. It does so for every change, if only to check that the body is empty. */
    boolean readsJson() {
        return !isStreamed() && !Set.of("GET", "OPTIONS").contains(method);
    }

    /** Returns the header that authenticates a request as an admin. */
    String authorization() {
        return "Authorization: Bearer " + agent.token();
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
