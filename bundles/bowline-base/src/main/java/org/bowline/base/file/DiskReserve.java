package org.bowline.base.file;

/**
 * The part of a disk that content and snapshots leave free. It is 5 % of the disk or 3 GiB, whichever is larger, but
 * never more than three eighths of the disk. That leaves space for volumes to grow, whose pods can be stopped below 2
 * GiB or a quarter of the disk.
 */
public final class DiskReserve {
    private static final long MINIMUM = 3L << 30; // bytes

    private DiskReserve() {}

    /** Returns the reserve of a disk with the given size. Both are in bytes. */
    public static long of(long total) {
        return Math.min(Math.max(total / 20, MINIMUM), total / 8 * 3);
    }
}
