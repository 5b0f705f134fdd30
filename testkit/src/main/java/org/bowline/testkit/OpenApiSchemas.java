package org.bowline.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaValidatorsConfig;
import com.networknt.schema.SpecVersion;
import com.networknt.schema.ValidationMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.yaml.snakeyaml.Yaml;

/**
 * Validates JSON against the schemas of {@code openapi.yaml}. A field that is not written down is a fault. Safe for use
 * by any thread.
 */
public final class OpenApiSchemas {
    private static final String PLACE = "urn:bowline:openapi";

    private final JsonNode document;
    private final JsonSchemaFactory factory;
    private final Map<String, JsonSchema> known = new ConcurrentHashMap<>();

    /** Reads the file. */
    public OpenApiSchemas(Path file) {
        try {
            document = new ObjectMapper().valueToTree(new Yaml().load(Files.readString(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
    public JsonNode document() {
        return document;
    }

    /**
     * Fails if that value does not fit a schema.
     *
     * @param at the schema's place in the file, as a JSON pointer
     * @param told what the value is, for the message
     */
    public void check(String at, JsonNode value, String told) {
        Set<ValidationMessage> faults = known.computeIfAbsent(at, this::schema).validate(value);
        if (!faults.isEmpty()) {
            throw new AssertionError(faults + " in " + told);
        }
    }

    private JsonSchema schema(String at) {
        if (document.at(at).isMissingNode()) {
            throw new AssertionError("openapi.yaml has no " + at);
        }
        SchemaValidatorsConfig config =
                SchemaValidatorsConfig.builder().formatAssertionsEnabled(true).build();
        return factory.getSchema(SchemaLocation.of(PLACE + "#" + at), config);
    }
}
