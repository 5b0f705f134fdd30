package org.bowline.local.ui;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import tools.jackson.databind.JsonNode;

/** Serves {@code /api/v1/cluster}. A write request advances the state, and its body is recorded. */
record FakeClusterApi(FakeState state) {
    void respond(String call, HttpServletRequest request, FakeApi api, HttpServletResponse response)
            throws IOException {
        if (call.equals("GET /cluster")) {
            if (state.get("cluster").isNull()) {
                api.problem(response, "being-updated");
            } else {
                api.respond(response, 200, state.get("cluster"));
            }
            return;
        }
        String action = action(call);
        if ("true".equals(request.getParameter("dryRun"))) {
            api.respond(response, 200, state.get("cluster-plans").path(action));
            return;
        }
        JsonNode body = api.body(request);
        state.put("ordered", body);
        state.set(
                switch (action) {
                    case "create" -> "cluster-forming";
                    case "delete" -> "cluster-deleting";
                    default -> "cluster-scaling";
                });
        api.respond(response, 202, state.get("cluster"));
    }

    private static String action(String call) {
        return switch (call) {
            case "POST /cluster" -> "create";
            case "DELETE /cluster" -> "delete";
            case "POST /cluster/nodes" -> "add";
            default -> call.endsWith("/replace") ? "replace" : "remove";
        };
    }
}
