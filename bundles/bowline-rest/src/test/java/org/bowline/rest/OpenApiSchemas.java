package org.bowline.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaValidatorsConfig;
import com.networknt.schema.SpecVersion;
import com.networknt.schema.ValidationMessage;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Validates JSON against the schemas of an OpenAPI document. An undocumented field is an error. Thread-safe. */
final class OpenApiSchemas {
    private static final String DOCUMENT_URI = "urn:bowline:openapi";

    private final JsonNode document;
    private final JsonSchemaFactory factory;
    private final Map<String, JsonSchema> known = new ConcurrentHashMap<>();

    OpenApiSchemas(JsonNode document) {
        this.document = document;
        close(document);
        Map<String, String> documents = Map.of(DOCUMENT_URI, document.toString());
        factory = JsonSchemaFactory.getInstance(
                SpecVersion.VersionFlag.V202012,
                builder -> builder.schemaLoaders(loaders -> loaders.schemas(documents)));
    }

    /** Forbids additional properties in every object schema that declares properties. */
    private static void close(JsonNode node) {
        node.forEach(OpenApiSchemas::close);
        boolean named = node.path("type").asText().equals("object") && node.has("properties");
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
        Set<ValidationMessage> errors = known.computeIfAbsent(at, this::schema).validate(value);
        if (!errors.isEmpty()) {
            throw new AssertionError(errors + " in " + description);
        }
    }

    private JsonSchema schema(String at) {
        if (document.at(at).isMissingNode()) {
            throw new AssertionError("The document has no " + at);
        }
        SchemaValidatorsConfig config =
                SchemaValidatorsConfig.builder().formatAssertionsEnabled(true).build();
        return factory.getSchema(SchemaLocation.of(DOCUMENT_URI + "#" + at), config);
    }
}
