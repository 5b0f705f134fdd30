package org.bowline.base.application;

import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.bowline.api.MemoryBudget;
import org.bowline.api.content.Image;
import org.bowline.base.yaml.YamlDocuments;
import org.bowline.base.yaml.YamlException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads Kubernetes objects and Helm values from untrusted YAML. Thread-safe. */
public final class Manifests {

    private static final List<String> CONTAINER_LISTS = List.of("initContainers", "containers");
    private static final Set<String> TRUE = Set.of("true", "yes", "on");
    private static final Set<String> TEST_EVENTS = Set.of("test", "test-success", "test-failure");

    private Manifests() {}

    /**
     * Parses a stream of documents one at a time, and skips the empty ones. Timestamps remain strings.
     *
     * @see YamlDocuments#forEach
     */
    public static void forEachDocument(Reader yaml, MemoryBudget budget, YamlDocuments.Handler<JsonNode> handler)
            throws IOException {
        YamlDocuments.forEach(yaml, budget, document -> {
            JsonNode json = toJson(document, 0);
            if (!json.isNull()) {
                handler.accept(json);
            }
        });
    }

    /** Returns the document if it is a Kubernetes object, or its items if it is a List. */
    static List<JsonNode> objects(JsonNode document) {
        if (document.path("kind").asString("").endsWith("List") && document.has("items")) {
            return document.path("items").valueStream().toList();
        }
        return document.has("kind") ? List.of(document) : List.of();
    }

    /** Returns an object's API group, such as {@code apps}. The name of the core group is empty. */
    public static String apiGroup(JsonNode object) {
        String apiVersion = object.path("apiVersion").asString("");
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    /** Returns the pod specification of a built-in kind of object, or a missing node if it has none. */
    public static JsonNode podSpec(JsonNode object) {
        return podTemplate(object).path("spec");
    }

    /** Like {@link #podSpec}, but returns its parent, which also has the pod's metadata. */
    public static JsonNode podTemplate(JsonNode object) {
        return switch (object.path("kind").asString("")) {
            case "Pod" -> object;
            case "CronJob" -> object.at("/spec/jobTemplate/spec/template");
            case "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Job" ->
                object.at("/spec/template");
            default -> MissingNode.getInstance();
        };
    }

    /** Returns the events at which Helm creates an object, such as {@code pre-upgrade}; none if it is not a hook. */
    public static List<String> hookEvents(JsonNode object) {
        JsonNode events = object.at("/metadata/annotations").path("helm.sh/hook");
        return events.isMissingNode()
                ? List.of()
                : List.of(events.asString("").strip().toLowerCase(Locale.ROOT).split("\\s*,\\s*", -1));
    }

    /**
     * Returns whether a document is a test and nothing else. Helm's {@code --skip-tests} also omits a test that runs at
     * other events.
     */
    static boolean isTest(JsonNode document) {
        List<String> events = hookEvents(document);
        return !events.isEmpty() && TEST_EVENTS.containsAll(events);
    }

    /** Returns the images of all containers in an object, as they are written. Custom resources are searched too. */
    public static List<String> images(JsonNode object) {
        if (object.path("kind").asString("").equals("CustomResourceDefinition")) {
            return List.of();
        }
        return CONTAINER_LISTS.stream()
                .flatMap(name -> object.findValues(name).stream())
                .filter(JsonNode::isArray)
                .flatMap(JsonNode::valueStream)
                .map(container -> container.path("image").asString("").strip())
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

    private static JsonNode toJson(Node node, int depth) {
        if (depth > YamlDocuments.MAX_DEPTH) {
            throw new YamlException(node.getStartMark().getLine(), "the document is too deeply nested");
        }
        if (node instanceof MappingNode mapping) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            for (NodeTuple field : mapping.getValue()) {
                if (!(field.getKeyNode() instanceof ScalarNode key)) {
                    throw new YamlException(field.getKeyNode().getStartMark().getLine(), "a key is not a scalar");
                }
                object.set(key.getValue(), toJson(field.getValueNode(), depth + 1));
            }
            return object;
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            sequence.getValue().forEach(item -> array.add(toJson(item, depth + 1)));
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
        if (tag.equals(Tag.INT) && text.matches("[-+]?([1-9]\\d{0,17}|0[0-7]{0,17}|0x\\p{XDigit}{1,15})")) {
            long number = Long.decode(text); // a leading zero means octal, as in file modes
            return number == (int) number ? json.numberNode((int) number) : json.numberNode(number);
        }
        if (tag.equals(Tag.FLOAT) && text.matches("[-+]?\\d{0,20}\\.\\d{1,20}([eE][-+]?\\d{1,2})?")) {
            return json.numberNode(Double.parseDouble(text));
        }
        return json.stringNode(text);
    }
}
