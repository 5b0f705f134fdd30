package org.bowline.content.chunk;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.bowline.base.hash.Sha256;

/**
 * Content-defined chunking, which finds the same boundaries even after bytes are inserted or removed. Implements
 * FastCDC (Xia et al., USENIX ATC 2016) with a gear hash and normalised chunk sizes.
 *
 * <p>The rolling hash is {@code h = (h << 1) + gear[byte]}, starting from 0 at the minimum chunk size. A chunk ends as
 * soon as the top bits of {@code h} are all zero. Until the chunk reaches the average size, the mask is two bits wider
 * than that size requires; after that, it is two bits narrower.
 */
final class FastCdc {
    private static final int NORMALISED = 2; // bits; normalisation level 2 in the paper
    private static final long[] GEAR = gearTable();

    private FastCdc() {}

    /**
     * Computes the 256 constants of the rolling hash. Entry {@code i} is the first eight bytes, big-endian, of the
     * SHA-256 of the text {@code bowline gear 1: i} (i in decimal). The constants must never change, or new chunks
     * would no longer match the ones that hosts already have.
     */
    static long[] gearTable() {
        long[] table = new long[256];
        for (int i = 0; i < table.length; i++) {
            byte[] text = ("bowline gear 1: " + i).getBytes(StandardCharsets.UTF_8);
            table[i] = ByteBuffer.wrap(Sha256.digest().digest(text)).getLong();
        }
        return table;
    }

    private static long topBits(int count) {
        return -1L << (Long.SIZE - count);
    }

    /**
     * Returns the length of the chunk that starts at {@code from}. If the minimum and maximum sizes are equal, all
     * chunks have that size.
     *
     * @param to the end of the available data, which must cover a maximum-size chunk or reach the end of the content
     */
    static int cut(ChunkingParameters sizes, byte[] bytes, int from, int to) {
        int bits = Integer.numberOfTrailingZeros(sizes.average());
        long hard = topBits(bits + NORMALISED);
        long easy = topBits(bits - NORMALISED);
        int end = Math.min(to, from + sizes.max());
        int middle = Math.min(end, from + sizes.average());
        long[] gear = GEAR;
        long hash = 0;
        int at = from + sizes.min();
        for (; at < middle; at++) {
            hash = (hash << 1) + gear[bytes[at] & 0xff];
            if ((hash & hard) == 0) {
                return at + 1 - from;
            }
        }
        for (; at < end; at++) {
            hash = (hash << 1) + gear[bytes[at] & 0xff];
            if ((hash & easy) == 0) {
                return at + 1 - from;
            }
        }
        return end - from;
    }
}
