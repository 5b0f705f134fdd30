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
 * A YAML mapping that tracks which keys have been read in order to detect unknown keys, which are usually typos. All
 * methods throw a {@link YamlException} for an invalid value. Messages never include values, which may be secret. Not
 * thread-safe.
 */
public final class YamlSection {
    private static final int MAX_DEPTH = 4; // segments in a dotted key

    /** A key that does not match this pattern may be part of an unquoted value, so it must not be shown. */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private final String name;
    private final Node node;
    private final boolean dotted;
    private final Map<String, Node> values = new LinkedHashMap<>();
    private final Map<String, Node> unread = new LinkedHashMap<>(); // the values are the key nodes
    private final Set<String> known = new LinkedHashSet<>();

    /**
     * Creates a section in which every key must have a value.
     *
     * @param name the section name to use in messages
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
     * Creates a section whose nested keys are joined by dots, such as {@code ports.ui}. A key without a value is
     * treated as absent, and whitespace around strings is removed.
     */
    public static YamlSection dotted(String name, Node node) {
        return new YamlSection(name, node, true);
    }

    private void add(String prefix, Node mapping, int depth) {
        if (!(mapping instanceof MappingNode map)) {
            throw error("expected lines of the form key: value");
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

    /** Returns the keys in file order, omitting any that may be part of an unquoted value. */
    public List<String> keys() {
        return values.keySet().stream().filter(KEY.asMatchPredicate()).toList();
    }

    /** Returns whether the key is present, with or without a value. */
    public boolean has(String key) {
        return values.containsKey(key);
    }

    /** Returns an exception that reports an invalid or missing value for the given key. */
    public YamlException error(String key, String problem) {
        return new YamlException(values.getOrDefault(key, node), key + ": " + problem);
    }

    /** Returns an exception that reports a problem with the whole section. */
    public YamlException error(String problem) {
        return new YamlException(node, name + ": " + problem);
    }

    /** Returns the value for the key, if present, and marks the key as read. */
    public Optional<Node> find(String key) {
        known.add(key);
        unread.remove(key);
        return Optional.ofNullable(values.get(key)).filter(value -> !YamlParser.isNull(value));
    }

    public Node require(String key) {
        return find(key).orElseThrow(() -> error(key + " is missing"));
    }

    public Optional<YamlSection> section(String key) {
        return find(key).map(value -> new YamlSection(key, value));
    }

    /**
     * Like {@link #section(String)}, but treats a value that is not a mapping as shorthand for {@code inner: value}.
     */
    public Optional<YamlSection> section(String key, String inner) {
        return find(key)
                .map(value -> value instanceof MappingNode
                        ? new YamlSection(key, value)
                        : new YamlSection(key, inner, value));
    }

    /** Returns all entries of a section with user-defined keys. Every key must match the pattern. */
    public Map<String, Node> all(Pattern keys) {
        unread.clear();
        values.forEach((key, value) -> {
            if (!keys.matcher(key).matches()) {
                throw new YamlException(value, name + ": invalid name: " + key);
            }
        });
        return values;
    }

    /** Returns the value as a scalar, and throws if it is a list or a mapping. */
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

    /** Returns a required string that must match the pattern. */
    public String text(String key, Pattern format, String expected) {
        String text = text(key, require(key));
        if (!format.matcher(text).matches()) {
            throw error(key, "expected " + expected);
        }
        return text;
    }

    /**
     * Returns the items of a list, or an empty list if the key is absent. A single value is treated as a one-element
     * list.
     */
    public List<Node> items(String key) {
        return find(key)
                .map(value -> value instanceof SequenceNode list ? list.getValue() : List.of(value))
                .orElse(List.of());
    }

    /** Returns the {@link #items} as strings, each of which must satisfy the predicate. */
    public List<String> texts(String key, Predicate<String> format, String expected) {
        List<String> texts = new ArrayList<>();
        for (Node item : items(key)) {
            String text = text(key, item);
            if (!format.test(text)) {
                throw new YamlException(item, key + ": expected " + expected);
            }
            texts.add(text);
        }
        return texts;
    }

    /** Returns a message, including the line number, for each key that was never read. */
    public List<String> unknown() {
        return unread.entrySet().stream()
                .map(key -> new YamlException(
                                key.getValue(),
                                "unknown key" + (KEY.matcher(key.getKey()).matches() ? " " + key.getKey() : ""))
                        .getMessage())
                .toList();
    }

    /** Returns the given result, or throws if the section has a key that was never read. */
    public <T> T requireNoUnknownKeys(T result) {
        unread.forEach((key, node) -> {
            throw new YamlException(
                    node, "%s: unknown key %s; valid keys are %s".formatted(name, key, String.join(", ", known)));
        });
        return result;
    }
}
