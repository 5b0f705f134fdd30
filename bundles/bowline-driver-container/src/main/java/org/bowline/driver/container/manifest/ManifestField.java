package org.bowline.driver.container.manifest;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A value in a manifest, or the place where one is missing. A wrong value is noted in the {@link Findings} and read as
 * its default, so that one pass finds all mistakes.
 *
 * @param name for people, such as {@code image}
 * @param line where it is, or where its parent is; from 1
 */
record ManifestField(String name, @Nullable Node node, int line, Findings findings) {
    static ManifestField of(String name, Node node, Findings findings) {
        findings.spend(node instanceof ScalarNode scalar ? scalar.getValue().length() : 0);
        return new ManifestField(name, Tag.NULL.equals(node.getTag()) ? null : node, line(node), findings);
    }

    static int line(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    boolean exists() {
        return node != null;
    }

    void refuse(String why) {
        findings.refuse(line, name + " " + why);
    }

    /** Warns if it is there. */
    void warn(String why) {
        if (exists()) {
            findings.warn(line, name + " " + why);
        }
    }

    /** One field of this mapping. Those that nobody asks for are refused in the end. */
    ManifestField get(String key) {
        for (NodeTuple entry : entries()) {
            if (entry.getKeyNode() instanceof ScalarNode word && word.getValue().equals(key)) {
                return read(key, entry);
            }
        }
        return new ManifestField(key, null, line, findings);
    }

    private ManifestField read(String key, NodeTuple entry) {
        findings.read(entry);
        findings.spend(key.length());
        return new ManifestField(key, of(key, entry.getValueNode(), findings).node, line(entry.getKeyNode()), findings);
    }

    private List<NodeTuple> entries() {
        if (node instanceof MappingNode mapping) {
            findings.opened(name, mapping);
            findings.spend(mapping.getValue().size());
            return mapping.getValue();
        }
        if (exists()) {
            refuse("has to be a mapping");
        }
        return List.of();
    }

    /** Accepts fields that make no difference here. */
    void accept(String... keys) {
        List.of(keys).forEach(this::get);
    }

    /** Accepts fields that would make a difference in Kubernetes, with a warning. */
    void acceptWithWarning(String... keys) {
        List.of(keys).forEach(key -> get(key).warn("has no effect here"));
    }

    /** All fields of a mapping whose keys the author chooses. */
    Map<String, ManifestField> map() {
        Map<String, ManifestField> all = new LinkedHashMap<>();
        for (NodeTuple entry : entries()) {
            if (entry.getKeyNode() instanceof ScalarNode key && !all.containsKey(key.getValue())) {
                all.put(key.getValue(), read(key.getValue(), entry));
            }
        }
        return all;
    }

    Map<String, String> texts() {
        Map<String, String> all = new TreeMap<>();
        map().forEach((key, value) -> all.put(key, value.text("")));
        return all;
    }

    List<ManifestField> list() {
        if (node instanceof SequenceNode list) {
            return list.getValue().stream()
                    .map(item -> of(name, item, findings))
                    .toList();
        }
        if (exists()) {
            refuse("has to be a list");
        }
        return List.of();
    }

    String text(String usual) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        if (exists()) {
            refuse("has to be one value");
        }
        return usual;
    }

    /** A text that has to be there; empty if it is not, or is wrong. */
    String text(Pattern shape, String expected) {
        String text = text("");
        if (node instanceof ScalarNode && shape.matcher(text).matches()) {
            return text;
        }
        if (node instanceof ScalarNode || !exists()) {
            refuse(exists() ? "has to be " + expected : "is missing");
        }
        return "";
    }

    /** One of these words; the first if there is none. */
    String oneOf(String... words) {
        String text = text(words[0]);
        if (List.of(words).contains(text)) {
            return text;
        }
        refuse(text + " is not supported, only " + String.join(", ", words));
        return words[0];
    }

    boolean flag(boolean usual) {
        return Boolean.parseBoolean(oneOf(String.valueOf(usual), String.valueOf(!usual)));
    }

    /** A leading zero means octal, as in the modes of files. */
    int number(int least, int most, int usual) {
        String text = text(String.valueOf(usual)).replaceFirst("^0o", "0");
        long number = text.matches("0[0-7]{0,10}|[1-9][0-9]{0,9}") ? Long.decode(text) : -1;
        if (!exists() || number >= least && number <= most) {
            return exists() ? (int) number : usual;
        }
        refuse("has to be a number from " + least + " to " + most);
        return usual;
    }

    Duration seconds(int least, int usual) {
        return Duration.ofSeconds(number(least, 86_400, usual));
    }
}
