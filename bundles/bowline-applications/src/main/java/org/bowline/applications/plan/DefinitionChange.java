package org.bowline.applications.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What applying a CustomResourceDefinition would do. All methods are pure functions.
 *
 * @param removed the first few versions and fields that the cluster has and the chart does not, such as
 *     {@code v1.spec.size}. Kubernetes prunes such a field from existing objects
 */
record DefinitionChange(Effect effect, List<String> removed) {
    static final DefinitionChange NEW = new DefinitionChange(Effect.CREATED, List.of());
    private static final int MAX_REMOVED = 5;
    private static final String PRESERVE = "x-kubernetes-preserve-unknown-fields";
    private static final String EMBEDDED = "x-kubernetes-embedded-resource";
    private static final String SCHEMA = "/schema/openAPIV3Schema";
    private static final JsonNode ANYTHING =
            JsonNodeFactory.instance.objectNode().put(PRESERVE, true);
    private static final Set<String> NEVER_PRUNED = Set.of("apiVersion", "kind", "metadata"); // in a resource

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
        JsonNode stored = storageVersion(current);
        JsonNode nextStored = storageVersion(next);
        boolean converted = next.at("/spec/conversion/strategy").asString("").equals("Webhook")
                && !stored.path("name").equals(nextStored.path("name"));
        if (!converted) { // each write prunes an object to the storage version
            addRemoved(stored.path("name").asString(""), stored.at(SCHEMA), nextStored.at(SCHEMA), removed);
        }
        return new DefinitionChange(
                Effect.UPDATED, removed.stream().distinct().limit(MAX_REMOVED).toList());
    }

    /**
     * Returns the versions whose objects decide whether a definition that lacks fields can be applied. The list is
     * empty if it never can: if it adds no field, and so is probably older, or if it changes which versions are used.
     */
    static List<String> versionsToInspect(JsonNode current, JsonNode next) {
        Set<String> served = schemas(current).keySet();
        String stored = storageVersion(current).path("name").asString("");
        boolean sameVersions = schemas(next).keySet().containsAll(served)
                && served.contains(stored)
                && storageVersion(next).path("name").asString("").equals(stored);
        List<String> added = new ArrayList<>();
        for (String version : sameVersions ? served : Set.<String>of()) {
            addRemoved(
                    version,
                    Objects.requireNonNull(schemas(next).get(version)),
                    Objects.requireNonNull(schemas(current).get(version)),
                    added);
        }
        boolean adds = added.stream().anyMatch(path -> !path.endsWith(".*")); // an older schema often allows anything
        return adds ? List.copyOf(served) : List.of();
    }

    /** Returns whether a definition's schema of a served version would prune nothing from an object. */
    static boolean keepsAllValues(JsonNode definition, String version, JsonNode object) {
        JsonNode schema = Objects.requireNonNull(schemas(definition).get(version));
        return object.propertyStream()
                .filter(property -> !NEVER_PRUNED.contains(property.getKey()))
                .allMatch(property -> keeps(field(schema, property.getKey()), property.getValue()));
    }

    private static boolean keeps(JsonNode schema, JsonNode value) {
        if (schema.isMissingNode()) {
            return false;
        }
        return value.isArray()
                ? value.valueStream().allMatch(item -> keeps(items(schema), item))
                : value.propertyStream()
                        .allMatch(property -> keeps(field(schema, property.getKey()), property.getValue()));
    }

    /** Returns the schema of each served version. */
    private static Map<String, JsonNode> schemas(JsonNode definition) {
        Map<String, JsonNode> schemas = new TreeMap<>();
        for (JsonNode version : definition.at("/spec/versions")) {
            if (version.path("served").asBoolean(false)) {
                schemas.put(version.path("name").asString(""), version.at(SCHEMA));
            }
        }
        return schemas;
    }

    private static JsonNode storageVersion(JsonNode definition) {
        return definition
                .at("/spec/versions")
                .valueStream()
                .filter(version -> version.path("storage").asBoolean(false))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Follows the pruning rules in k8s.io/apiextensions-apiserver. A missing schema keeps nothing. */
    private static void addRemoved(String path, JsonNode current, JsonNode next, List<String> removed) {
        if (current.isMissingNode() || next.equals(ANYTHING)) {
            return;
        }
        if (next.isMissingNode()) {
            removed.add(path);
            return;
        }
        addRemoved(path + ".*", undeclared(current), undeclared(next), removed);
        Set<String> names = new TreeSet<>();
        current.path("properties").propertyNames().forEach(names::add);
        next.path("properties").propertyNames().forEach(names::add);
        if (!path.contains(".")) {
            names.removeAll(NEVER_PRUNED);
        } else if (current.path(EMBEDDED).asBoolean(false)) {
            names.addAll(NEVER_PRUNED);
        }
        for (String name : names) {
            addRemoved(path + "." + name, field(current, name), field(next, name), removed);
        }
        if (current.has("items") || next.has("items")) {
            addRemoved(path + "[]", items(current), items(next), removed);
        }
    }

    private static JsonNode field(JsonNode schema, String name) {
        if (schema.path(EMBEDDED).asBoolean(false) && NEVER_PRUNED.contains(name)) {
            return ANYTHING;
        }
        JsonNode declared = schema.path("properties").path(name);
        return declared.isMissingNode() ? undeclared(schema) : declared;
    }

    private static JsonNode undeclared(JsonNode schema) {
        return schema.has("additionalProperties") ? schema.get("additionalProperties") : preserved(schema);
    }

    private static JsonNode items(JsonNode schema) {
        if (!(schema.path("items") instanceof ObjectNode items)) {
            return preserved(schema);
        }
        return schema.path(PRESERVE).asBoolean(false) ? items.deepCopy().put(PRESERVE, true) : items;
    }

    private static JsonNode preserved(JsonNode schema) {
        return schema.path(PRESERVE).asBoolean(false) ? ANYTHING : MissingNode.getInstance();
    }
}
