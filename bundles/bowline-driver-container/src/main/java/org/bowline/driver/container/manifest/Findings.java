package org.bowline.driver.container.manifest;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** What is wrong with one manifest, and what is worth a warning, by lines. For one thread. */
final class Findings {
    private static final int SHOWN = 10;
    private static final int LONGEST = 200; // characters of one finding

    /** Aliases, variables and volumes can repeat a value so often that a small manifest would fill the heap. */
    private static final long BUDGET = 16L * KubernetesManifest.MAX_SIZE; // characters

    /** The budget is spent. */
    static final class TooLargeException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private long spent;

    /** Counts a value that is read or made. */
    void spend(int characters) {
        spent += 64 + characters; // with the objects around it
        if (spent > BUDGET) {
            throw new TooLargeException();
        }
    }

    private record Finding(int line, String text) {}

    private final Set<Finding> refusals = new LinkedHashSet<>();
    private final Set<Finding> warnings = new LinkedHashSet<>();
    private final Map<MappingNode, String> opened = new IdentityHashMap<>();
    private final Set<NodeTuple> read = Collections.newSetFromMap(new IdentityHashMap<>());

    void refuse(int line, String text) {
        refusals.add(finding(line, text));
    }

    void warn(int line, String text) {
        warnings.add(finding(line, text));
    }

    private Finding finding(int line, String text) {
        spend(text.length());
        return new Finding(line, text);
    }

    void opened(String name, MappingNode mapping) {
        opened.putIfAbsent(mapping, name);
    }

    void read(NodeTuple field) {
        read.add(field);
    }

    /** Refuses the manifest if anything is wrong, also for a field that nobody has read. Else answers the warnings. */
    List<String> end() throws RefusedException {
        opened.forEach((mapping, name) -> {
            Set<String> keys = new HashSet<>();
            for (NodeTuple field : mapping.getValue()) {
                String key = field.getKeyNode() instanceof ScalarNode word ? word.getValue() : "this key";
                boolean again = !keys.add(key);
                if (!read.contains(field) && (again || !isEmpty(field.getValueNode()))) {
                    refuse(
                            ManifestField.line(field.getKeyNode()),
                            key + (again ? " is there twice" : " is not supported in " + name));
                }
            }
        });
        if (!refusals.isEmpty()) {
            throw new RefusedException(Refusal.MANIFEST_INVALID, String.join(". ", shown(refusals)));
        }
        return shown(warnings);
    }

    /** Generated manifests are full of fields that ask for nothing. */
    private static boolean isEmpty(Node value) {
        return value instanceof ScalarNode scalar
                ? List.of("", "null", "~", "false").contains(scalar.getValue())
                : value instanceof CollectionNode<?> collection
                        && collection.getValue().isEmpty();
    }

    private static List<String> shown(Set<Finding> all) {
        List<String> lines = all.stream()
                .sorted(Comparator.comparing(Finding::line).thenComparing(Finding::text))
                .limit(SHOWN)
                .map(one -> "Line " + one.line() + ": " + DisplayName.sanitise(one.text(), LONGEST))
                .collect(Collectors.toList());
        if (all.size() > SHOWN) {
            lines.add("There are " + (all.size() - SHOWN) + " more");
        }
        return lines;
    }
}
