package org.bowline.spi.shell;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Writes a JSON tree as block-style YAML 1.2. Strings are quoted as in JSON, which is also valid YAML. */
final class YamlOutput {
    private YamlOutput() {}

    static String text(JsonNode tree) {
        return lines(tree).collect(Collectors.joining("\n", "", "\n"));
    }

    private static Stream<String> lines(JsonNode node) {
        if (isInLine(node)) {
            return Stream.of(node.toString());
        }
        if (node.isArray()) {
            return StreamSupport.stream(node.spliterator(), false).flatMap(element -> {
                List<String> lines = lines(element).toList();
                return IntStream.range(0, lines.size()).mapToObj(at -> (at == 0 ? "- " : "  ") + lines.get(at));
            });
        }
        return node.properties().stream().flatMap(field -> {
            String key = key(field.getKey()) + ":";
            return isInLine(field.getValue())
                    ? Stream.of(key + " " + field.getValue())
                    : Stream.concat(Stream.of(key), lines(field.getValue()).map(line -> "  " + line));
        });
    }

    private static boolean isInLine(JsonNode node) {
        return node.isValueNode() || node.isEmpty();
    }

    private static String key(String name) {
        return name.matches("[A-Za-z][A-Za-z0-9_-]*")
                ? name
                : StringNode.valueOf(name).toString();
    }
}
