package org.bowline.applications.values;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.MemoryBudget;
import org.bowline.base.json.Json;
import org.bowline.base.json.MalformedJsonException;
import tools.jackson.databind.JsonNode;

/**
 * The secret values that a chart's {@code values.schema.json} declares, as JSON pointers. Helm does the validation.
 *
 * @param all the values with {@code writeOnly: true}, {@code format: password} or {@code x-generate: true}, and the
 *     strings that are named like a credential
 * @param generated the values with {@code x-generate: true}
 */
public record SchemaSecrets(Set<String> all, Set<String> generated) {
    private static final int MAX_VISITS = 50_000; // references can be recursive, or multiply exponentially
    private static final int MAX_DEPTH = 12;
    private static final int MAX_POINTER = 200; // characters
    private static final int MAX_REFERENCE = 2000; // characters; Jackson allocates an object for each segment
    private static final int VISIT_COST = 128; // bytes of heap
    private static final int CHARACTER_COST = 8; // bytes of heap for a character of a pointer, also in a response

    private record Visit(String pointer, JsonNode schema, int depth) {}

    /**
     * Finds the secrets in a schema.
     *
     * @param text the schema; if it is empty or malformed, no secrets are declared
     * @throws IOException if the budget is exhausted
     */
    public static SchemaSecrets of(String text, MemoryBudget budget) throws IOException {
        JsonNode root;
        try {
            root = Json.tree(text.getBytes(StandardCharsets.UTF_8), budget);
        } catch (MalformedJsonException e) {
            return new SchemaSecrets(Set.of(), Set.of()); // Helm reports a malformed schema
        }
        Set<String> all = new TreeSet<>();
        Set<String> generated = new TreeSet<>();
        Deque<Visit> queue = new ArrayDeque<>(List.of(new Visit("", root, 0)));
        for (int visits = 1; !queue.isEmpty(); ) {
            Visit visit = queue.remove();
            JsonNode schema = visit.schema();
            boolean generate = schema.path("x-generate").asBoolean(false)
                    && !visit.pointer().isEmpty();
            if (generate) {
                generated.add(visit.pointer());
            }
            if (generate
                    || schema.path("writeOnly").asBoolean(false)
                    || schema.path("format").asString("").equals("password")
                    || (isString(schema) && Values.hasSecretName(visit.pointer()))) {
                all.add(visit.pointer());
            }
            if (visits < MAX_VISITS
                    && visit.depth() < MAX_DEPTH
                    && visit.pointer().length() < MAX_POINTER) {
                List<Visit> children = children(root, visit);
                for (Visit child : children) {
                    budget.charge(
                            VISIT_COST + (long) CHARACTER_COST * child.pointer().length());
                }
                visits += children.size();
                queue.addAll(children);
            }
        }
        return new SchemaSecrets(all, generated);
    }

    /** Returns whether a schema declares the type {@code string}, alone or among others. */
    public static boolean isString(JsonNode schema) {
        JsonNode type = schema.path("type");
        return type.asString("").equals("string")
                || type.valueStream().anyMatch(one -> one.asString("").equals("string"));
    }

    private static List<Visit> children(JsonNode root, Visit visit) {
        List<Visit> children = new ArrayList<>();
        JsonNode schema = visit.schema();
        int depth = visit.depth() + 1;
        schema.path("properties")
                .forEachEntry(
                        (key, child) -> children.add(new Visit(Values.child(visit.pointer(), key), child, depth)));
        for (String combination : List.of("allOf", "anyOf", "oneOf")) {
            schema.path(combination).forEach(part -> children.add(new Visit(visit.pointer(), part, depth)));
        }
        String reference = schema.path("$ref").asString("");
        if (reference.startsWith("#/") && reference.length() <= MAX_REFERENCE) {
            children.add(new Visit(visit.pointer(), root.at(reference.substring(1)), depth));
        }
        return children;
    }
}
