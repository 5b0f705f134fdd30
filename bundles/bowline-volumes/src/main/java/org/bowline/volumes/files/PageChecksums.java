package org.bowline.volumes.files;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.volumes.tree.Block;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changed pages of a block, several times faster than SHA-256 could. Thread-safe.
 *
 * <p>The checksum is NH with 64-bit words, from "UMAC: Fast and Secure Message Authentication" (Black et al., 1999).
 * Its key is random and never leaves this instance, so any two different pages collide with a probability of at most
 * 2^-63. A CRC would be faster still, but is blind to records that end with their own CRC, as those of databases do.
 */
public final class PageChecksums {
    static final int PAGE = 16 << 10; // bytes
    static final int PAGES = Block.SIZE / PAGE;
    private static final int MAX_BLOCKS = 32 << 10; // 8 GiB of files, and 14 MiB of heap
    private static final int WORDS = PAGE / Long.BYTES;

    private final long[] key = new SecureRandom().longs(WORDS).toArray();
    private final Map<ByteBuffer, long[]> byChunk = new ConcurrentHashMap<>();

    void remember(Block block, ByteBuffer data) {
        if (byChunk.size() < MAX_BLOCKS) {
            byChunk.put(ByteBuffer.wrap(block.hash()), of(data));
        }
    }

    long @Nullable [] remembered(Block block) {
        return byChunk.get(ByteBuffer.wrap(block.hash()));
    }

    /** Forgets a block that has been overwritten, if its successor would not fit otherwise. */
    void forgetIfFull(Block overwritten) {
        if (byChunk.size() >= MAX_BLOCKS) {
            byChunk.remove(ByteBuffer.wrap(overwritten.hash()));
        }
    }

    boolean isEmpty() {
        return byChunk.isEmpty();
    }

    /** Returns two words for each page of a full block. */
    long[] of(ByteBuffer block) {
        LongBuffer words = block.duplicate().order(ByteOrder.nativeOrder()).asLongBuffer();
        long[] page = new long[WORDS];
        long[] sums = new long[2 * PAGES];
        for (int index = 0; index < PAGES; index++) {
            words.get(page);
            sum(page, sums, 2 * index);
        }
        return sums;
    }

    private void sum(long[] page, long[] sums, int at) {
        long low = 0;
        long high = 0;
        for (int i = 0; i < WORDS; i += 2) {
            long left = page[i] + key[i];
            long right = page[i + 1] + key[i + 1];
            long product = left * right;
            long next = low + product;
            long carry = ((low & product) | ((low | product) & ~next)) >>> 63;
            high += Math.multiplyHigh(left, right) + carry;
            low = next;
        }
        sums[at] = low;
        sums[at + 1] = high;
    }

    /** Returns a mask with one bit for each page that differs. */
    static int changed(long[] before, long[] after) {
        int pages = 0;
        for (int page = 0; page < PAGES; page++) {
            if (before[2 * page] != after[2 * page] || before[2 * page + 1] != after[2 * page + 1]) {
                pages |= 1 << page;
            }
        }
        return pages;
    }
}
