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

/**
 * Validates JSON against the schemas of an OpenAPI document. A field that is not written down is a fault. Safe for use
 * by any thread.
 */
final class OpenApiSchemas {
    private static final String PLACE = "urn:bowline:openapi";

    private final JsonNode document;
    private final JsonSchemaFactory factory;
    private final Map<String, JsonSchema> known = new ConcurrentHashMap<>();

    OpenApiSchemas(JsonNode document) {
        this.document = document;
        close(document);
        Map<String, String> documents = Map.of(PLACE, document.toString());
        factory = JsonSchemaFactory.getInstance(
                SpecVersion.VersionFlag.V202012,
                builder -> builder.schemaLoaders(loaders -> loaders.schemas(documents)));
    }

    /** Forbids fields that are not written down, in every object that names its own. */
    private static void close(JsonNode node) {
        node.forEach(OpenApiSchemas::close);
        boolean named = node.path("type").asText().equals("object") && node.has("properties");
        if (named && !node.has("additionalProperties")) {
            ((ObjectNode) node).put("additionalProperties", false);
        }
    }

    /** The whole file; callers do not change it. */
    JsonNode document() {
        return document;
    }

    /**
     * Fails if that value does not fit a schema.
     *
     * @param at the schema's place in the file, as a JSON pointer
     * @param told what the value is, for the message
     */
    void check(String at, JsonNode value, String told) {
        Set<ValidationMessage> faults = known.computeIfAbsent(at, this::schema).validate(value);
        if (!faults.isEmpty()) {
            throw new AssertionError(faults + " in " + told);
        }
    }

    private JsonSchema schema(String at) {
        if (document.at(at).isMissingNode()) {
            throw new AssertionError("The document has no " + at);
        }
        SchemaValidatorsConfig config =
                SchemaValidatorsConfig.builder().formatAssertionsEnabled(true).build();
        return factory.getSchema(SchemaLocation.of(PLACE + "#" + at), config);
    }
}
