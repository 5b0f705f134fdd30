package org.bowline.driver.process.provider;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A mapping of a provider.yaml. Every key has to be read before {@link #end}: one that nobody knows is most often
 * misspelt. All methods throw a {@link YamlFault} for a value that is not as it has to be.
 */
final class YamlSection {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,4})(s|m)");

    private final String name;
    private final Node node;
    private final Map<String, Node> values = new LinkedHashMap<>();
    private final Map<String, Node> unread = new LinkedHashMap<>();
    private final Set<String> known = new LinkedHashSet<>();

    /** @param name for people */
    YamlSection(String name, Node node) {
        this.name = name;
        this.node = node;
        if (!(node instanceof MappingNode map)) {
            throw fault("expected lines of the form key: value");
        }
        for (NodeTuple entry : map.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw YamlFault.at(entry.getKeyNode(), name + ": expected a word as key");
            }
            if (values.put(key.getValue(), entry.getValueNode()) != null) {
                throw YamlFault.at(key, key.getValue() + " is there a second time");
            }
            if (Tag.NULL.equals(entry.getValueNode().getTag())) {
                throw YamlFault.at(key, key.getValue() + " has no value");
            }
            unread.put(key.getValue(), key);
        }
    }

    private YamlSection(String name, String key, Node value) {
        this.name = name;
        this.node = value;
        values.put(key, value);
    }

    String name() {
        return name;
    }

    /** What is wrong with the section as a whole. */
    YamlFault fault(String wrong) {
        return YamlFault.at(node, name + ": " + wrong);
    }

    /** The value of that key, if it is there. */
    Optional<Node> find(String key) {
        known.add(key);
        unread.remove(key);
        return Optional.ofNullable(values.get(key));
    }

    Node require(String key) {
        return find(key).orElseThrow(() -> fault(key + " is missing"));
    }

    Optional<YamlSection> section(String key) {
        return find(key).map(value -> new YamlSection(key, value));
    }

    /** The same; a value that is no mapping counts as that of the only key {@code inner}. */
    Optional<YamlSection> section(String key, String inner) {
        return find(key)
                .map(value -> value instanceof MappingNode
                        ? new YamlSection(key, value)
                        : new YamlSection(key, inner, value));
    }

    /** All of them by keys that the author chooses. */
    Map<String, Node> all(Pattern keys) {
        unread.clear();
        values.forEach((key, value) -> {
            if (!keys.matcher(key).matches()) {
                throw YamlFault.at(value, name + ": no name for that: " + key);
            }
        });
        return values;
    }

    /** A single value. */
    static ScalarNode scalar(String key, Node value) {
        if (value instanceof ScalarNode scalar) {
            return scalar;
        }
        throw YamlFault.at(value, key + ": expected one value");
    }

    Optional<String> text(String key) {
        return find(key).map(value -> scalar(key, value).getValue());
    }

    /** A text that has to be there and look like that. */
    String text(String key, Pattern shape, String expected) {
        Node value = require(key);
        String text = scalar(key, value).getValue();
        if (!shape.matcher(text).matches()) {
            throw YamlFault.at(value, key + ": expected " + expected);
        }
        return text;
    }

    /** A list of texts that all look like that; empty if the key is not there. */
    List<String> texts(String key, Predicate<String> shape, String expected) {
        Optional<Node> value = find(key);
        if (value.isEmpty()) {
            return List.of();
        }
        if (!(value.get() instanceof SequenceNode list)) {
            throw YamlFault.at(value.get(), key + ": expected a list");
        }
        List<String> texts = new ArrayList<>();
        for (Node item : list.getValue()) {
            String text = scalar(key, item).getValue();
            if (!shape.test(text)) {
                throw YamlFault.at(item, key + ": expected " + expected);
            }
            texts.add(text);
        }
        return texts;
    }

    Duration duration(String key, Duration usual, Duration longest) {
        Optional<String> text = text(key);
        if (text.isEmpty()) {
            return usual;
        }
        Matcher found = DURATION.matcher(text.get());
        if (found.matches()) {
            long number = Long.parseLong(found.group(1));
            Duration time = Duration.ofSeconds(found.group(2).equals("s") ? number : number * 60);
            if (!time.isZero() && time.compareTo(longest) <= 0) {
                return time;
            }
        }
        throw YamlFault.at(
                require(key), key + ": expected a time such as 10s or 2m, up to " + longest.toSeconds() + "s");
    }

    /** What was made of the section, if no key of it is left. */
    <T> T end(T read) {
        unread.forEach((key, node) -> {
            throw YamlFault.at(node, "%s: unknown key %s; there are %s".formatted(name, key, String.join(", ", known)));
        });
        return read;
    }
}
