package org.bowline.update.state;

import org.bowline.api.content.Digest;

/** The release that was most recently requested under a given name. Stored under {@link #key}. */
public record LastRequestedRelease(long sequence, String version, Digest release) {
    public static String key(String name) {
        return "line/" + name;
    }
}
