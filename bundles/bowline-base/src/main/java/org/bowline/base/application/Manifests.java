package org.bowline.base.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.Reader;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.bowline.api.content.Image;
import org.bowline.base.yaml.YamlException;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads Kubernetes objects and Helm values from untrusted YAML. Thread-safe. */
public final class Manifests {
    private static final int MAX_DOCUMENT = 4 << 20; // characters; etcd stores objects of up to 1.5 MiB
    private static final int MAX_NODES = 300_000; // per document, with aliases expanded; about 30 MiB of heap
    private static final int MAX_DEPTH = 200;
    private static final int MAX_CHARACTERS = 24 << 20; // all values and their paths, with aliases expanded
    private static final List<String> CONTAINER_LISTS = List.of("initContainers", "containers");
    private static final Set<String> TRUE = Set.of("true", "yes", "on");

    private int nodes;
    private long characters;

    private Manifests() {}

    /**
     * Parses a stream of documents one at a time, and skips the empty ones. Timestamps remain strings.
     *
     * @throws YamlException if the text is malformed or a document is too large; the message does not quote the text
     */
    public static void forEachDocument(Reader yaml, Consumer<JsonNode> consumer) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_DOCUMENT);
        options.setNestingDepthLimit(MAX_DEPTH);
        options.setMaxAliasesForCollections(MAX_NODES);
        options.setMergeOnCompose(true);
        try {
            for (Node document : new Yaml(new SafeConstructor(options)).composeAll(yaml)) {
                JsonNode json = new Manifests().toJson(document, 0, 0);
                if (!json.isNull()) {
                    consumer.accept(json);
                }
            }
        } catch (MarkedYAMLException e) { // omit the cause: it quotes the text, which may contain secrets
            int line = e.getProblemMark() == null ? 0 : e.getProblemMark().getLine();
            throw new YamlException(
                    line,
                    "invalid YAML: " + e.getProblem().replaceFirst("(undefined alias|tag handle|character).*", "$1"));
        } catch (YAMLException e) {
            throw new YamlException(0, "invalid YAML: " + e.getMessage());
        }
    }

    /** Like {@link #forEachDocument}, but passes on only Kubernetes objects, and the items of each List. */
    public static void forEachObject(Reader yaml, Consumer<JsonNode> consumer) {
        forEachDocument(yaml, document -> {
            if (document.path("kind").asText().endsWith("List") && document.has("items")) {
                document.path("items").forEach(consumer);
            } else if (document.has("kind")) {
                consumer.accept(document);
            }
        });
    }

    /** Returns the images of all containers in an object, as they are written. Custom resources are searched too. */
    public static List<String> images(JsonNode object) {
        if (object.path("kind").asText().equals("CustomResourceDefinition")) {
            return List.of();
        }
        return CONTAINER_LISTS.stream()
                .flatMap(name -> object.findValues(name).stream())
                .filter(JsonNode::isArray)
                .flatMap(JsonNode::valueStream)
                .map(container -> container.path("image").asText("").strip())
                .filter(image -> !image.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * Expands an image reference to {@code REGISTRY/PATH:TAG}, or to {@code REGISTRY/PATH@DIGEST} if it has a digest,
     * because container engines ignore the tag in that case.
     */
    public static String normalize(String reference) {
        String[] parts = reference.split("@", 2);
        String full = Image.canonical(Image.fullName(parts[0]));
        return Image.repository(full)
                + (parts.length == 2 ? "@" + parts[1] : ":" + Image.tag(full).orElse("latest"));
    }

    private JsonNode toJson(Node node, int depth, int pathLength) {
        characters += pathLength
                + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 0);
        if (++nodes > MAX_NODES || characters > MAX_CHARACTERS || depth > MAX_DEPTH) {
            throw new YamlException(node.getStartMark().getLine(), "the document is too large or too deeply nested");
        }
        if (node instanceof MappingNode mapping) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            for (NodeTuple field : mapping.getValue()) {
                if (!(field.getKeyNode() instanceof ScalarNode key)) {
                    throw new YamlException(field.getKeyNode().getStartMark().getLine(), "a key is not a scalar");
                }
                object.set(
                        key.getValue(),
                        toJson(
                                field.getValueNode(),
                                depth + 1,
                                pathLength + key.getValue().length()));
            }
            return object;
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            sequence.getValue().forEach(item -> array.add(toJson(item, depth + 1, pathLength)));
            return array;
        }
        return scalar(node.getTag(), ((ScalarNode) node).getValue());
    }

    private static JsonNode scalar(Tag tag, String text) {
        JsonNodeFactory json = JsonNodeFactory.instance;
        if (tag.equals(Tag.NULL)) {
            return json.nullNode();
        }
        if (tag.equals(Tag.BOOL)) {
            return json.booleanNode(TRUE.contains(text.toLowerCase(Locale.ROOT)));
        }
        if (tag.equals(Tag.INT) && text.matches("[-+]?(\\d{1,18}|0x\\p{XDigit}{1,15})")) {
            long number = Long.decode(text); // a leading zero means octal, as in file modes
            return number == (int) number ? json.numberNode((int) number) : json.numberNode(number);
        }
        if (tag.equals(Tag.FLOAT) && text.matches("[-+]?\\d{0,20}\\.\\d{1,20}([eE][-+]?\\d{1,2})?")) {
            return json.numberNode(Double.parseDouble(text));
        }
        return json.textNode(text);
    }
}
