package org.bowline.cli.pack;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.path.PathType;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.json.Json;
import org.bowline.site.file.Pointers;
import org.bowline.site.file.SiteFileException;
import org.bowline.site.file.SiteTemplate;
import tools.jackson.databind.JsonNode;

/** The JSON Schema of a site file. A subschema's {@code title} completes the message "expected …". */
final class SiteSchema {
    private final byte[] text;
    private final JsonNode tree;

    SiteSchema() throws IOException {
        try (InputStream in = SiteTemplate.class.getResourceAsStream("site.schema.json")) {
            text = in.readAllBytes();
        }
        tree = Json.MAPPER.readTree(text);
    }

    /** Returns the schema's file. */
    byte[] text() {
        return text.clone();
    }

    /** Returns whether a field of one of Bowline's own settings is secret; empty for the setting of a plug-in. */
    Optional<Boolean> isSecret(String pid, String field) {
        JsonNode setting = tree.at("/properties/settings/properties").path(pid);
        String type = setting.path("properties").path(field).path("$ref").asString("");
        return setting.isMissingNode() ? Optional.empty() : Optional.of(type.equals("#/$defs/secret"));
    }

    /** Returns whether a value of a site file is a text, or an item in a list of texts. */
    boolean isText(JsonNode file, String pointer) {
        String[] keys = pointer.split("/", -1);
        if (pointer.matches("/variables/[^/]+/(default|example)")) {
            return !file.at("/variables/" + keys[2] + "/type").asString("").matches("number|boolean");
        }
        if (isOfPlugIn(pointer)) {
            return file.at(pointer).isNumber();
        }
        String field = pointer.replaceFirst("/\\d+$", "").replace("/", "/properties/");
        return tree.at(field).path("$ref").asString("").startsWith("#/$defs/text");
    }

    /** Returns whether a value is in the setting of a plug-in. Only the site knows the types of its fields. */
    static boolean isOfPlugIn(String pointer) {
        return pointer.matches("/settings/(?!bowline\\.).*");
    }

    /** Returns all violations. Their messages never quote a value. */
    List<SiteFileException> validate(JsonNode file) {
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .pathType(PathType.JSON_POINTER)
                .locale(Locale.ENGLISH)
                .build();
        return SchemaRegistry.withDefaultDialect(
                        SpecificationVersion.DRAFT_2020_12, builder -> builder.schemaRegistryConfig(config))
                .getSchema(tree)
                .validate(file)
                .stream()
                .map(this::describe)
                .toList();
    }

    private SiteFileException describe(com.networknt.schema.Error violation) {
        String pointer = violation.getInstanceLocation().toString();
        JsonNode subschema = tree;
        NodePath keyword = violation.getSchemaLocation().getFragment();
        for (int i = 0; i < keyword.getNameCount() - 1; i++) {
            subschema = subschema.path(keyword.getName(i));
        }
        if (violation.getKeyword().equals("additionalProperties")) {
            List<String> valid = subschema
                    .path("properties")
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .toList();
            return new SiteFileException(
                    Pointers.child(pointer, violation.getProperty()),
                    "unknown key; the valid keys are " + String.join(", ", valid));
        }
        boolean titled = subschema.has("title") && List.of("pattern", "type").contains(violation.getKeyword());
        return new SiteFileException(
                pointer, titled ? "expected " + subschema.path("title").asString("") : violation.getMessage());
    }
}
