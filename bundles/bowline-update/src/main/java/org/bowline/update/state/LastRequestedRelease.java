package org.bowline.update.state;

import org.bowline.api.content.Digest;

/** The most recently requested release with a given name, stored under {@link #key}. */
public record LastRequestedRelease(long sequence, String version, Digest release) {
    public static String key(String name) {
        return "line/" + name;
    }
}
