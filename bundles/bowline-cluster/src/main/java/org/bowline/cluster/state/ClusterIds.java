package org.bowline.cluster.state;

import java.security.SecureRandom;

/**
 * Generates cluster ids, which are 16 lower-case letters. The first half identifies the creation, and the second half
 * the attempt to bootstrap it, which is repeated if the first node is lost. Thread-safe.
 */
public final class ClusterIds {
    private static final int HALF = 8;

    private ClusterIds() {}

    /** Returns the id for a new cluster. */
    public static String random() {
        return randomHalf() + randomHalf();
    }

    /** Returns the id for another attempt to bootstrap a cluster. */
    public static String nextAttempt(String id) {
        return id.substring(0, HALF) + randomHalf();
    }

    /** Whether two ids are equal, or belong to attempts to bootstrap the same cluster. */
    public static boolean isSameCreation(String one, String other) {
        return one.equals(other) || one.regionMatches(0, other, 0, HALF);
    }

    private static String randomHalf() {
        return new SecureRandom()
                .ints(HALF, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
