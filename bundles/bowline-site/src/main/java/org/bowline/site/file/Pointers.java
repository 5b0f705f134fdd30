package org.bowline.site.file;

import java.util.function.BiFunction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Handles JSON pointers (RFC 6901), which identify the values of a site file and of a chart. */
public final class Pointers {
    private Pointers() {}

    /** Returns the pointer to a key of the mapping at {@code parent}. */
    public static String child(String parent, String key) {
        return parent + "/" + key.replace("~", "~0").replace("/", "~1");
    }

    /** Whether a pointer into a site file identifies a value that Helm gets. */
    public static boolean isApplicationValue(String pointer) {
        return pointer.matches("/applications/\\d+/values/.+");
    }

    /** Converts Helm's notation, such as {@code database.password}, to a pointer. */
    public static String ofPath(String path) {
        return child("", path).replace('.', '/');
    }

    /** Converts a pointer to Helm's notation. */
    public static String toPath(String pointer) {
        return pointer.replaceFirst("^/", "")
                .replace('/', '.')
                .replace("~1", "/")
                .replace("~0", "~");
    }

    /** Returns a copy of a tree in which each string has been replaced. The function also gets the string's pointer. */
    public static JsonNode mapTexts(JsonNode root, BiFunction<String, String, JsonNode> replacement) {
        return mapTexts("", root, replacement);
    }

    private static JsonNode mapTexts(String pointer, JsonNode node, BiFunction<String, String, JsonNode> replacement) {
        if (node.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            node.forEachEntry((key, value) -> copy.set(key, mapTexts(child(pointer, key), value, replacement)));
            return copy;
        }
        if (node.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            node.forEach(item -> copy.add(mapTexts(pointer + "/" + copy.size(), item, replacement)));
            return copy;
        }
        return node.isString() ? replacement.apply(pointer, node.asString("")) : node;
    }
}
