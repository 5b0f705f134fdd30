package org.bowline.base.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;

/**
 * Any JSON value, of which nothing is kept. Use it for a slice of which only keys and revisions are needed: a slice
 * caches its values, and as trees those of 20 000 items take 40 MB.
 */
public record IgnoredJson() {
    private static final IgnoredJson INSTANCE = new IgnoredJson();

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static IgnoredJson of(JsonNode ignored) {
        return INSTANCE;
    }
}
