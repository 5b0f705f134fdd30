package org.bowline.base.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * A YAML mapping that records which keys were read, because an unknown key is usually misspelt. All methods throw a
 * {@link YamlException} for a wrong value. No message shows a value, which may be a secret. Not thread-safe.
 */
public final class YamlSection {
    private static final int MAX_DEPTH = 4; // of dotted keys

    /** Anything else in the place of a key may be part of a value that lacks its quotes. */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private final String name;
    private final Node node;
    private final boolean dotted;
    private final Map<String, Node> values = new LinkedHashMap<>();
    private final Map<String, Node> unread = new LinkedHashMap<>(); // the nodes of the keys
    private final Set<String> known = new LinkedHashSet<>();

    /**
     * A section in which every key must have a value.
     *
     * @param name for messages
     */
    public YamlSection(String name, Node node) {
        this(name, node, false);
    }

    private YamlSection(String name, Node node, boolean dotted) {
        this.name = name;
        this.node = node;
        this.dotted = dotted;
        add("", node, 1);
    }

    private YamlSection(String name, String key, Node value) {
        this.name = name;
        this.node = value;
        this.dotted = false;
        values.put(key, value);
    }

    /**
     * A section whose nested keys are joined by dots, such as {@code ports.ui}. A key without a value counts as absent,
     * and texts are stripped.
     */
    public static YamlSection dotted(String name, Node node) {
        return new YamlSection(name, node, true);
    }

    private void add(String prefix, Node mapping, int depth) {
        if (!(mapping instanceof MappingNode map)) {
            throw fault("expected lines of the form key: value");
        }
        for (NodeTuple entry : map.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw new YamlException(entry.getKeyNode(), name + ": expected a scalar key");
            }
            String path = prefix + key.getValue();
            Node value = entry.getValueNode();
            if (depth > MAX_DEPTH) {
                throw new YamlException(key, "keys are nested too deeply");
            } else if (dotted && value instanceof MappingNode) {
                add(path + ".", value, depth + 1);
            } else if (values.put(path, value) != null) {
                throw new YamlException(key, path + " is defined twice");
            } else if (!dotted && YamlParser.isNull(value)) {
                throw new YamlException(key, path + " has no value");
            } else {
                unread.put(path, key);
            }
        }
    }

    public String name() {
        return name;
    }

    /** The keys in the order of the file, without those that may be part of a value. */
    public List<String> keys() {
        return values.keySet().stream().filter(KEY.asMatchPredicate()).toList();
    }

    /** Whether the key is there, with or without a value. */
    public boolean has(String key) {
        return values.containsKey(key);
    }

    /** What is wrong with the value of that key, or with its absence. */
    public YamlException fault(String key, String wrong) {
        return new YamlException(values.getOrDefault(key, node), key + ": " + wrong);
    }

    /** What is wrong with the section as a whole. */
    public YamlException fault(String wrong) {
        return new YamlException(node, name + ": " + wrong);
    }

    /** The value of that key, if it is there. */
    public Optional<Node> find(String key) {
        known.add(key);
        unread.remove(key);
        return Optional.ofNullable(values.get(key)).filter(value -> !YamlParser.isNull(value));
    }

    public Node require(String key) {
        return find(key).orElseThrow(() -> fault(key + " is missing"));
    }

    public Optional<YamlSection> section(String key) {
        return find(key).map(value -> new YamlSection(key, value));
    }

    /** The same; a value that is no mapping counts as that of the only key {@code inner}. */
    public Optional<YamlSection> section(String key, String inner) {
        return find(key)
                .map(value -> value instanceof MappingNode
                        ? new YamlSection(key, value)
                        : new YamlSection(key, inner, value));
    }

    /** All of them by keys that the author chooses. */
    public Map<String, Node> all(Pattern keys) {
        unread.clear();
        values.forEach((key, value) -> {
            if (!keys.matcher(key).matches()) {
                throw new YamlException(value, name + ": invalid name: " + key);
            }
        });
        return values;
    }

    /** A single value. */
    public static ScalarNode scalar(String key, Node value) {
        if (value instanceof ScalarNode scalar) {
            return scalar;
        }
        throw new YamlException(value, key + ": expected a single value");
    }

    public Optional<String> text(String key) {
        return find(key).map(value -> text(key, value));
    }

    private String text(String key, Node value) {
        String text = scalar(key, value).getValue();
        return dotted ? text.strip() : text;
    }

    /** A text that has to be there and look like that. */
    public String text(String key, Pattern shape, String expected) {
        String text = text(key, require(key));
        if (!shape.matcher(text).matches()) {
            throw fault(key, "expected " + expected);
        }
        return text;
    }

    /** The items of a list; a single value counts as a list of one. Empty if the key is not there. */
    public List<Node> items(String key) {
        return find(key)
                .map(value -> value instanceof SequenceNode list ? list.getValue() : List.of(value))
                .orElse(List.of());
    }

    /** The {@link #items}, which must be texts of that shape. */
    public List<String> texts(String key, Predicate<String> shape, String expected) {
        List<String> texts = new ArrayList<>();
        for (Node item : items(key)) {
            String text = text(key, item);
            if (!shape.test(text)) {
                throw new YamlException(item, key + ": expected " + expected);
            }
            texts.add(text);
        }
        return texts;
    }

    /** A message with the line for each key that was never read. */
    public List<String> unknown() {
        return unread.entrySet().stream()
                .map(key -> new YamlException(
                                key.getValue(),
                                "unknown key" + (KEY.matcher(key.getKey()).matches() ? " " + key.getKey() : ""))
                        .getMessage())
                .toList();
    }

    /** What was made of the section, if no key of it is left. */
    public <T> T end(T read) {
        unread.forEach((key, node) -> {
            throw new YamlException(
                    node, "%s: unknown key %s; valid keys are %s".formatted(name, key, String.join(", ", known)));
        });
        return read;
    }
}
