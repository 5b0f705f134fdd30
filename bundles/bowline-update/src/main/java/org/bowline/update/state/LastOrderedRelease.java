package org.bowline.update.state;

import org.bowline.api.content.Digest;

/** The release of a line that was ordered last, stored under {@link #key}. */
public record LastOrderedRelease(long sequence, String version, Digest release) {
    public static String key(String name) {
        return "line/" + name;
    }
}
