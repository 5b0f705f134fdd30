package org.bowline.base.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import tools.jackson.databind.JsonNode;

/**
 * A placeholder that accepts and discards any JSON value. Use it to read only the keys and revisions of a slice. Slices
 * cache their values, and caching 20,000 items as JSON trees would use 40 MB of memory.
 */
public record IgnoredJson() {
    private static final IgnoredJson INSTANCE = new IgnoredJson();

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static IgnoredJson of(JsonNode ignored) {
        return INSTANCE;
    }
}
