package org.bowline.local.ui;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves {@code /api/v1/audit}: a page of recent entries, a page of older ones, and verification results. */
record FakeAudit(FakeState state) {
    void respond(String path, HttpServletRequest request, FakeApi api, HttpServletResponse response)
            throws IOException {
        JsonNode page = state.get(request.getParameter("before") == null ? "audit" : "audit-older");
        if (page.has("problem")) {
            api.problem(response, page.path("problem").asString());
            return;
        }
        if (path.equals("/audit/verify")) {
            JsonNode verdict = state.get("verdicts").path(request.getParameter("host"));
            if (verdict.isObject()) {
                api.respond(response, 200, verdict);
            } else {
                api.problem(response, "peer-unreachable");
            }
            return;
        }
        api.respond(response, 200, filtered(page.deepCopy().asObject(), request));
    }

    private ObjectNode filtered(ObjectNode page, HttpServletRequest request) {
        ArrayNode lines = page.withArrayProperty("items");
        String host = request.getParameter("host");
        if (!"all".equals(host)) {
            lines.removeIf(line -> !line.path("host").asString().equals(host));
        }
        lines.removeIf(line -> differs(line.path("event").path("action"), request, "action"));
        lines.removeIf(line -> differs(line.at("/event/actor/name"), request, "actor"));
        lines.removeIf(line -> differs(line.path("event").path("outcome"), request, "outcome"));
        return page;
    }

    private static boolean differs(JsonNode value, HttpServletRequest request, String filter) {
        String expected = request.getParameter(filter);
        String actual = value.asString();
        return expected != null && !actual.equals(expected) && !actual.startsWith(expected + ".");
    }
}
