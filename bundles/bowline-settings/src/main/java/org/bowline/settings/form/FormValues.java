package org.bowline.settings.form;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values of a form's fields. Unset fields are omitted.
 *
 * @param byField the values by field id; the lists are never empty
 */
public record FormValues(@JsonValue Map<String, List<String>> byField) {
    /** No field is set. */
    public static final FormValues NONE = new FormValues(Map.of());

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public FormValues {
        Map<String, List<String>> set = new TreeMap<>();
        byField.forEach((field, values) -> {
            if (!values.isEmpty()) {
                set.put(field, List.copyOf(values));
            }
        });
        byField = Collections.unmodifiableMap(set);
    }

    /** Returns all values of a field. */
    public List<String> all(String field) {
        return byField.getOrDefault(field, List.of());
    }

    /** Returns the first value of a field, or an empty string if it is not set. */
    public String one(String field) {
        return all(field).stream().findFirst().orElse("");
    }

    public boolean isEmpty() {
        return byField.isEmpty();
    }

    /** Returns a copy with the values of one field replaced. */
    public FormValues with(String field, List<String> values) {
        Map<String, List<String>> next = new TreeMap<>(byField);
        next.put(field, values);
        return new FormValues(next);
    }
}
