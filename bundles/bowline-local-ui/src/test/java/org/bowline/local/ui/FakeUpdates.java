package org.bowline.local.ui;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves {@code /api/v1/updates} and {@code /api/v1/hosts/<id>/bundles}. Write requests change the state. */
record FakeUpdates(FakeState state) {
    void respond(String call, HttpServletRequest request, FakeApi api, HttpServletResponse response)
            throws IOException {
        boolean dryRun = "true".equals(request.getParameter("dryRun"));
        switch (call) {
            case "GET /updates" -> view(api, response);
            case "POST /updates" -> {
                JsonNode body = api.body(request);
                if (!body.path("release").asString().startsWith("sha256:")) {
                    api.problem(response, "not-found");
                } else if (dryRun) {
                    api.respond(response, 200, state.get("update-plans").path("out"));
                } else {
                    state.put("ordered", body);
                    api.advance(response, "rollout");
                }
            }
            case "POST /updates/3/rollback" -> {
                if (dryRun) {
                    api.respond(response, 200, state.get("update-plans").path("back"));
                } else {
                    api.advance(response, "rolled-back");
                }
            }
            case "POST /updates/3/pause" -> api.advance(response, "rollout-paused");
            case "POST /updates/3/resume" -> api.advance(response, "rollout");
            case "POST /updates/freeze" -> freeze(api.body(request), api, response);
            case "DELETE /updates/freeze" -> api.advance(response, "updates");
            default -> {
                if (call.startsWith("POST")) {
                    api.problem(response, "no-rollout");
                } else {
                    bundles(call.split("/")[2], api, response);
                }
            }
        }
    }

    private void view(FakeApi api, HttpServletResponse response) throws IOException {
        if (state.get("updates").isNull()) {
            api.problem(response, "being-updated");
        } else {
            api.respond(response, 200, state.get("updates"));
        }
    }

    private void freeze(JsonNode body, FakeApi api, HttpServletResponse response) {
        api.advance(response, "frozen");
        ObjectNode now = state.get("updates").deepCopy().asObject();
        now.withObjectProperty("frozen").put("reason", body.path("reason").asString());
        state.put("updates", now);
    }

    private void bundles(String host, FakeApi api, HttpServletResponse response) throws IOException {
        JsonNode found = state.get("bundles").path(host);
        if (found.isObject()) {
            api.respond(response, 200, found);
        } else {
            api.problem(response, "peer-unreachable");
        }
    }
}
