package org.bowline.update.state;

import org.bowline.api.content.Digest;

/** What was ordered last of a line of releases; under the key {@link #key}. */
public record LastOrderedRelease(long sequence, String version, Digest release) {
    public static String key(String name) {
        return "line/" + name;
    }
}
