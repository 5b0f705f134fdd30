package org.bowline.content.store;

import java.util.Arrays;

/**
 * A set that stores only the first 64 bits of each digest. An entry uses 8 to 16 bytes, so a million chunks need at
 * most 16 MB. A collision is harmless: the garbage collector just keeps one extra chunk.
 */
final class DigestSet {
    private long[] marks = new long[1024];
    private int count;
    private boolean sorted;

    static long shorten(String hex) {
        return Long.parseUnsignedLong(hex, 0, 16, 16);
    }

    void add(long digest) {
        if (count == marks.length) {
            sort();
            if (count > marks.length / 4 * 3) { // grow only if deduplication freed too little space
                marks = Arrays.copyOf(marks, marks.length / 2 * 3);
            }
        }
        marks[count++] = digest;
        sorted = false;
    }

    boolean contains(long digest) {
        if (!sorted) {
            sort();
        }
        return Arrays.binarySearch(marks, 0, count, digest) >= 0;
    }

    /** Sorts and removes duplicates, which are common because revisions of an item share most of their chunks. */
    private void sort() {
        Arrays.sort(marks, 0, count);
        int different = 0;
        for (int i = 0; i < count; i++) {
            if (different == 0 || marks[i] != marks[different - 1]) {
                marks[different++] = marks[i];
            }
        }
        count = different;
        sorted = true;
    }
}
