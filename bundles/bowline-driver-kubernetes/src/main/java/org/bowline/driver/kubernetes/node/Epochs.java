package org.bowline.driver.kubernetes.node;

import org.bowline.api.group.GroupView;

/**
 * Numbers each {@link Recovery}. The decimal digits of an epoch are the group's generation, a hash of the group's id,
 * and a counter. The hash distinguishes rivals, which are takeovers of the same generation.
 */
public final class Epochs {
    private static final long PER_GROUP = 10_000;
    private static final long HASHES = 100_000_000;
    private static final long PER_GENERATION = HASHES * PER_GROUP;

    private Epochs() {}

    /** @param latest the epoch in the group's state, or 0 */
    public static long next(GroupView group, long latest) {
        return Math.max(base(group), latest) + 1;
    }

    /** Returns whether the recovery was requested in this group, rather than in a predecessor or a rival. */
    public static boolean isFrom(GroupView group, long epoch) {
        return epoch / PER_GROUP == base(group) / PER_GROUP;
    }

    /** Returns the generation of the group in which the recovery was requested. */
    static long generation(long epoch) {
        return epoch / PER_GENERATION;
    }

    private static long base(GroupView group) {
        return Math.multiplyExact(group.generation(), PER_GENERATION)
                + Math.floorMod(group.id().hashCode(), HASHES) * PER_GROUP;
    }

    /** Rivals have no order, and never occur in the same log. The one in the group's state applies. */
    static boolean areRivals(long one, long other) {
        return generation(one) == generation(other) && one / PER_GROUP != other / PER_GROUP;
    }

    /** Returns whether the recovery was requested in a rival of this group. */
    static boolean isFromRival(GroupView group, long epoch) {
        return areRivals(base(group), epoch);
    }

    /** Returns whether an epoch from the group's state replaces a node's. A log that is replayed shows earlier ones. */
    static boolean replaces(long requested, long local) {
        return requested > local || areRivals(requested, local);
    }
}
