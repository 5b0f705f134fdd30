package org.bowline.cluster.state;

import java.security.SecureRandom;

/**
 * Generates cluster ids, which are 16 lower-case letters. If the first node is lost, another attempt to bootstrap the
 * cluster appends 8 letters, so that drivers discard the earlier data. The cluster's view and its operation keep the
 * original id. Thread-safe.
 */
public final class ClusterIds {
    private static final int LENGTH = 16;
    private static final int SUFFIX_LENGTH = 8;

    private ClusterIds() {}

    /** Returns the id for a new cluster. */
    public static String random() {
        return letters(LENGTH);
    }

    /** Returns the id for another attempt to bootstrap a cluster. */
    public static String nextAttempt(String id) {
        return original(id) + letters(SUFFIX_LENGTH);
    }

    /** Returns the id that a cluster was created with. */
    public static String original(String id) {
        return id.substring(0, Math.min(id.length(), LENGTH));
    }

    private static String letters(int count) {
        return new SecureRandom()
                .ints(count, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
