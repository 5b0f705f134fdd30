package org.bowline.local.ui;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Serves {@code /api/v1/config}, and applies changes to the fake state. */
record FakeConfig(FakeState state) {
    private static final String JOURNAL = "config/journal";

    void respond(String call, HttpServletRequest request, FakeApi api, HttpServletResponse response)
            throws IOException {
        boolean dryRun = "true".equals(request.getParameter("dryRun"));
        if (call.equals("GET /config")) {
            api.respond(response, 200, state.get("config"));
        } else if (call.equals("GET /config/journal")) {
            api.respond(response, 200, state.get(JOURNAL));
        } else if (call.startsWith("PUT /config/")) {
            JsonNode values = api.body(request).path("values");
            ObjectNode setting = setting(call.substring("PUT /config/".length()));
            if (dryRun) {
                api.respond(response, 200, plan(setting, values));
            } else {
                change(setting, values, request.getHeader("If-Match"), api, response);
            }
        } else {
            JsonNode line = line(call.split("/")[3]);
            ObjectNode before = JsonNodeFactory.instance.objectNode();
            line.path("fields").forEach(field -> before.set(field.path("field").asString(), field.path("from")));
            ObjectNode setting = setting(line.path("pid").asString());
            if (dryRun) {
                api.respond(response, 200, plan(setting, before));
            } else {
                put(setting, before);
                api.respond(response, 200, setting);
            }
        }
    }

    private ObjectNode setting(String pid) {
        return find(state.get("config"), "pid", pid).deepCopy().asObject();
    }

    private JsonNode line(String id) {
        return find(state.get(JOURNAL), "id", id);
    }

    private static JsonNode find(JsonNode items, String key, String value) {
        for (JsonNode item : items.path("items")) {
            if (item.path(key).asString().equals(value)) {
                return item;
            }
        }
        throw new IllegalArgumentException("no " + key + " " + value);
    }

    private static ObjectNode plan(ObjectNode setting, JsonNode values) {
        ObjectNode plan = setting.objectNode().set("refused", setting.path("cannotChange"));
        List.of("stays", "warnings", "consents", "missing").forEach(plan::putArray);
        ArrayNode changes = plan.putArray("changes");
        for (JsonNode field : journalEntry(setting, values).path("fields")) {
            changes.addObject()
                    .put("subject", field.path("name").asString())
                    .put("what", field.path("from") + " -> " + field.path("to"));
        }
        changes.addObject()
                .put("section", "Affected hosts")
                .put("what", String.join(", ", setting.path("hosts").findValuesAsString("name")));
        return plan;
    }

    private static ObjectNode journalEntry(ObjectNode setting, JsonNode values) {
        ObjectNode entry = setting.deepCopy();
        ArrayNode fields = entry.putArray("fields");
        for (Map.Entry<String, JsonNode> value : values.properties()) {
            JsonNode before = setting.path("values").path(value.getKey());
            if (!before.equals(value.getValue())) {
                String name =
                        find(items(setting), "id", value.getKey()).path("name").asString();
                fields.addObject()
                        .put("field", value.getKey())
                        .put("name", name)
                        .<ObjectNode>set("from", before)
                        .set("to", value.getValue());
            }
        }
        return entry;
    }

    private static ObjectNode items(ObjectNode setting) {
        return setting.objectNode().set("items", setting.path("fields"));
    }

    private void change(ObjectNode setting, JsonNode values, String match, FakeApi api, HttpServletResponse response)
            throws IOException {
        if (!match.equals("\"" + setting.path("revision").asInt() + "\"")) {
            ObjectNode stale = state.get("config-stale").deepCopy().asObject();
            stale.set("current", setting);
            stale.set("wanted", values);
            api.respond(response, 412, stale);
            return;
        }
        put(setting, values);
        api.respond(response, 200, setting);
    }

    /** Applies the values and adds a journal entry. */
    private void put(ObjectNode setting, JsonNode values) {
        ObjectNode line = journalEntry(setting, values);
        ObjectNode journal = state.get(JOURNAL).deepCopy().asObject();
        ArrayNode lines = (ArrayNode) journal.path("items");
        line.put("id", String.valueOf(100 + lines.size()))
                .put("hostName", "edge-1")
                .put("time", "2026-11-24T17:00:00Z")
                .putNull("cannotRevert")
                .putObject("actor")
                .put("name", "admin")
                .put("via", "rest");
        lines.insert(0, line);
        state.put(JOURNAL, journal);
        ((ObjectNode) setting.path("values")).setAll((ObjectNode) values);
        setting.put("revision", setting.path("revision").asInt() + 1);
        ObjectNode config = state.get("config").deepCopy().asObject();
        ArrayNode all = (ArrayNode) config.path("items");
        for (int at = 0; at < all.size(); at++) {
            if (all.get(at).path("pid").equals(setting.path("pid"))) {
                all.set(at, setting);
            }
        }
        state.put("config", config);
    }
}
