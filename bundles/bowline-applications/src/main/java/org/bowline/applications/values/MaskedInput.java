package org.bowline.applications.values;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Settings;
import org.bowline.applications.model.ApplicationRefusals;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the current value for each {@link Settings#MASK} in a user's input. A list item is never identified by its
 * position, because deleting one item would then give its secret to the next.
 *
 * @param current the current value at the same place as the input; missing if there is none
 * @param shown that value as the user has seen it, with its secrets masked
 */
record MaskedInput(JsonNode current, JsonNode shown) {
    private static final MaskedInput NONE = new MaskedInput(MissingNode.getInstance(), MissingNode.getInstance());

    /**
     * Replaces the masks in the input, and returns it. For a mask itself, returns its value.
     *
     * @param pointer where the input is in the values
     * @throws RefusedException {@code application-values-invalid} if a mask's value is missing or ambiguous
     */
    JsonNode unmask(JsonNode input, String pointer) throws RefusedException {
        if (input instanceof ObjectNode mapping) {
            for (Map.Entry<String, JsonNode> field : mapping.properties()) {
                String key = field.getKey();
                MaskedInput child = new MaskedInput(current.path(key), shown.path(key));
                field.setValue(child.unmask(field.getValue(), Values.child(pointer, key)));
            }
            return mapping;
        }
        if (input instanceof ArrayNode list) {
            return list.equals(shown) ? current.deepCopy() : unmaskItems(list, pointer);
        }
        if (!input.asString("").equals(Settings.MASK)) {
            return input;
        }
        if (!current.isValueNode()) {
            throw new RefusedException(
                    ApplicationRefusals.VALUES_INVALID,
                    "%s is %s, but it has no value to keep, or its list has changed. Enter the secret again"
                            .formatted(Values.path(pointer), Settings.MASK));
        }
        return current;
    }

    private JsonNode unmaskItems(ArrayNode list, String pointer) throws RefusedException {
        for (int index = 0; index < list.size(); index++) {
            JsonNode item = list.get(index);
            MaskedInput earlier = hasMask(item) ? earlierItem(item) : NONE;
            list.set(index, earlier.unmask(item, pointer + "/" + index));
        }
        return list;
    }

    private static boolean hasMask(JsonNode value) {
        return value.asString("").equals(Settings.MASK) || value.valueStream().anyMatch(MaskedInput::hasMask);
    }

    /** Finds the only item that looks the same or, failing that, the only one with the same name. */
    private MaskedInput earlierItem(JsonNode item) {
        List<Integer> matches = indexesOf(item::equals);
        JsonNode name = item.path("name");
        if (matches.isEmpty() && name.isString() && !hasMask(name)) {
            matches = indexesOf(other -> other.path("name").equals(name));
        }
        return matches.size() == 1 ? new MaskedInput(current.path(matches.get(0)), shown.path(matches.get(0))) : NONE;
    }

    private List<Integer> indexesOf(Predicate<JsonNode> wanted) {
        return IntStream.range(0, shown.size())
                .filter(index -> wanted.test(shown.path(index)))
                .boxed()
                .toList();
    }
}
