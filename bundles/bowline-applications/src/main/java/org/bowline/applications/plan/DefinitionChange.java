package org.bowline.applications.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What applying a CustomResourceDefinition would do. All methods are pure functions.
 *
 * @param removed the first few versions and fields that the cluster has and the chart does not, such as
 *     {@code v1.spec.size}. Kubernetes prunes such a field from existing objects
 */
record DefinitionChange(Effect effect, List<String> removed) {
    static final DefinitionChange NEW = new DefinitionChange(Effect.CREATED, List.of());
    private static final int MAX_REMOVED = 5;

    enum Effect {
        CREATED,
        UPDATED,
        UNCHANGED
    }

    /** Compares two definitions as the API server returns them, which includes its defaults. */
    static DefinitionChange between(JsonNode current, JsonNode next) {
        if (current.path("spec").equals(next.path("spec"))) {
            return new DefinitionChange(Effect.UNCHANGED, List.of());
        }
        Map<String, JsonNode> nextSchemas = schemas(next);
        List<String> removed = new ArrayList<>();
        schemas(current)
                .forEach((version, schema) -> addRemoved(
                        version, schema, nextSchemas.getOrDefault(version, MissingNode.getInstance()), removed));
        return new DefinitionChange(
                Effect.UPDATED, removed.stream().limit(MAX_REMOVED).toList());
    }

    /** Returns the schema of each served version. */
    private static Map<String, JsonNode> schemas(JsonNode definition) {
        Map<String, JsonNode> schemas = new TreeMap<>();
        for (JsonNode version : definition.at("/spec/versions")) {
            if (version.path("served").asBoolean()) {
                schemas.put(version.path("name").asText(), version.at("/schema/openAPIV3Schema"));
            }
        }
        return schemas;
    }

    private static void addRemoved(String path, JsonNode current, JsonNode next, List<String> removed) {
        if (next.isMissingNode()) {
            removed.add(path);
            return;
        }
        if (keepsAnyField(current) && !keepsAnyField(next)) {
            removed.add(path + ".*");
        }
        for (Map.Entry<String, JsonNode> field : current.path("properties").properties()) {
            JsonNode counterpart = next.path("properties").path(field.getKey());
            if (!counterpart.isMissingNode() || !keepsAnyField(next)) {
                addRemoved(path + "." + field.getKey(), field.getValue(), counterpart, removed);
            }
        }
        for (String elements : List.of("items", "additionalProperties")) {
            if (current.has(elements) && next.has(elements)) {
                addRemoved(path + "[]", current.get(elements), next.get(elements), removed);
            }
        }
    }

    private static boolean keepsAnyField(JsonNode schema) {
        return schema.path("x-kubernetes-preserve-unknown-fields").asBoolean() || schema.has("additionalProperties");
    }
}
