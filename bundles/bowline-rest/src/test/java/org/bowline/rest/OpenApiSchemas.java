package org.bowline.rest;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates JSON against the schemas of an OpenAPI document. An undocumented field is an error. Thread-safe. */
final class OpenApiSchemas {
    private static final String DOCUMENT_URI = "urn:bowline:openapi";

    private final JsonNode document;
    private final SchemaRegistry registry;
    private final Map<String, Schema> known = new ConcurrentHashMap<>();

    OpenApiSchemas(JsonNode document) {
        this.document = document;
        close(document);
        Map<String, String> documents = Map.of(DOCUMENT_URI, document.toString());
        var config =
                SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build();
        registry = SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_2020_12,
                builder -> builder.schemas(documents).schemaRegistryConfig(config));
    }

    /** Forbids additional properties in every object schema that declares properties. */
    private static void close(JsonNode node) {
        node.forEach(OpenApiSchemas::close);
        boolean named = node.path("type").asString("").equals("object") && node.has("properties");
        if (named && !node.has("additionalProperties")) {
            ((ObjectNode) node).put("additionalProperties", false);
        }
    }

    /** Returns the whole document. Callers must not modify it. */
    JsonNode document() {
        return document;
    }

    /**
     * Fails if the value does not match a schema.
     *
     * @param at the location of the schema in the document, as a JSON pointer
     * @param description describes the value in the failure message
     */
    void check(String at, JsonNode value, String description) {
        var errors = known.computeIfAbsent(at, this::schema).validate(value);
        if (!errors.isEmpty()) {
            throw new AssertionError(errors + " in " + description);
        }
    }

    private Schema schema(String at) {
        if (document.at(at).isMissingNode()) {
            throw new AssertionError("The document has no " + at);
        }
        return registry.getSchema(SchemaLocation.of(DOCUMENT_URI + "#" + at));
    }
}
