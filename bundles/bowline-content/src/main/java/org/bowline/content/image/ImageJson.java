package org.bowline.content.image;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import org.bowline.base.json.Json;
import org.bowline.base.json.MalformedJsonException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * An image manifest, index or configuration, reduced to the fields that Bowline uses. Other fields are skipped without
 * being stored, so annotations, labels and history cost no memory. Not thread-safe.
 */
final class ImageJson {

    /** A field must be listed here before {@link OciLayout} or {@link DockerArchive} can read it. */
    private static final Set<String> USED = Set.of(
            "manifests",
            "mediaType",
            "artifactType",
            "digest",
            "size",
            "config",
            "layers",
            "urls",
            "subject",
            "annotations",
            "os",
            "architecture",
            "variant",
            "rootfs",
            "diff_ids",
            "Config",
            "RepoTags",
            "Layers",
            ImageNames.CONTAINERD,
            ImageNames.REFERENCE,
            ImageNames.ZARF,
            ImageNames.HAULER_KIND,
            ImageNames.HAULER_SUBJECT);

    private static final int MAX_COST = 1 << 20; // retained characters plus NODE_COST per value; about 8000 layers
    private static final int NODE_COST = 48;
    private static final StreamReadConstraints CONSTRAINTS = StreamReadConstraints.builder()
            .maxStringLength(1024) // applies only to the strings that are kept
            .maxNameLength(1024)
            .maxNestingDepth(64)
            .build();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final JsonNode root;
    private int cost;
    private long annotationsOffset;
    private long annotationsLength;

    /** @throws MalformedJsonException if the JSON is invalid or exceeds the budget */
    ImageJson(InputStream in) throws IOException {
        // A shared factory would keep the field names of all documents in its symbol table.
        JsonFactory factory = JsonFactory.builder()
                .streamReadConstraints(CONSTRAINTS)
                .disable(JsonFactory.Feature.INTERN_PROPERTY_NAMES)
                .disable(JsonFactory.Feature.CHARSET_DETECTION) // only UTF-8 has byte offsets
                .build();
        try (JsonParser parser = factory.createParser(ObjectReadContext.empty(), in)) {
            root = parser.nextToken() == null ? NODES.missingNode() : value(parser, true);
        } catch (JacksonException e) {
            throw Json.toChecked(e);
        }
    }

    JsonNode root() {
        return root;
    }

    /** The byte offset of the top-level {@code annotations} object. */
    long annotationsOffset() {
        return annotationsOffset;
    }

    /** The length in bytes of the top-level {@code annotations} object; 0 if there is none. */
    long annotationsLength() {
        return annotationsLength;
    }

    private JsonNode value(JsonParser parser, boolean isRoot) {
        JsonToken token = parser.currentToken();
        cost += NODE_COST
                + (token == JsonToken.VALUE_STRING ? parser.getString().length() : 0);
        if (cost > MAX_COST) {
            throw new StreamConstraintsException("The JSON document has too many values");
        }
        return switch (token) {
            case START_OBJECT -> object(parser, isRoot);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> NODES.stringNode(parser.getString());
            case VALUE_NUMBER_INT -> NODES.numberNode(parser.getLongValue());
            default -> NODES.nullNode();
        };
    }

    private JsonNode array(JsonParser parser) {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(value(parser, false));
        }
        return array;
    }

    private JsonNode object(JsonParser parser, boolean isRoot) {
        ObjectNode object = NODES.objectNode();
        for (String field = parser.nextName(); field != null; field = parser.nextName()) {
            JsonToken token = parser.nextToken();
            if (isRoot && field.equals("annotations") && token == JsonToken.START_OBJECT) {
                annotationsOffset = parser.currentTokenLocation().getByteOffset();
                parser.skipChildren();
                annotationsLength = parser.currentTokenLocation().getByteOffset() + 1 - annotationsOffset;
            } else if (USED.contains(field)) {
                object.set(field, value(parser, false));
            } else {
                parser.skipChildren();
            }
        }
        return object;
    }
}
