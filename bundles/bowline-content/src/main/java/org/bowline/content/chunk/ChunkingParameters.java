package org.bowline.content.chunk;

import java.util.Arrays;
import org.bowline.base.archive.TarHeader;

/**
 * Describes how a content item is split into chunks, as recorded in its manifest. Two items share chunks only if they
 * were split with the same parameters, which is why only three methods are defined.
 *
 * @param method the chunking method: {@link #FIXED}, {@link #CONTENT_DEFINED} or {@link #BY_MEMBERS}
 * @param min the minimum chunk size in bytes; see {@link #maxShortChunks} for exceptions
 * @param average the target chunk size in bytes
 * @param max the maximum chunk size in bytes
 */
public record ChunkingParameters(int method, int min, int average, int max) {
    /** Fixed-size chunks. */
    public static final int FIXED = 0;

    /** Chunk boundaries are determined by the data. */
    public static final int CONTENT_DEFINED = 1;

    /**
     * Like {@link #CONTENT_DEFINED}, but with additional boundaries at the start and end of each large member of a tar
     * archive, so that an image layer has the same chunks in every archive. Compressed members use {@link #COMPRESSED}.
     */
    public static final int BY_MEMBERS = 2;

    /** The maximum chunk size in bytes, for all methods. */
    public static final int MAX_CHUNK = 1 << 20;

    /** The number of leading bytes that are used to select the parameters. */
    public static final int MAGIC_LENGTH = TarHeader.BLOCK;

    /**
     * The parameters for compressed content. Different versions of such content share no chunks, regardless of where
     * the boundaries are.
     */
    public static final ChunkingParameters COMPRESSED = new ChunkingParameters(FIXED, MAX_CHUNK, MAX_CHUNK, MAX_CHUNK);

    /** The default parameters. Smaller chunks do not make updates smaller, because changed chunks travel as deltas. */
    public static final ChunkingParameters PLAIN =
            new ChunkingParameters(CONTENT_DEFINED, 64 << 10, 256 << 10, MAX_CHUNK);

    /** The parameters for tar archives. */
    public static final ChunkingParameters TAR =
            new ChunkingParameters(BY_MEMBERS, PLAIN.min, PLAIN.average, PLAIN.max);

    private static final byte[][] MAGICS = {
        {0x1f, (byte) 0x8b}, // gzip
        {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd}, // zstd
        {(byte) 0xfd, '7', 'z', 'X', 'Z', 0}, // xz
        {'B', 'Z', 'h'}, // bzip2
    };

    public ChunkingParameters {
        if (method != FIXED && method != CONTENT_DEFINED && method != BY_MEMBERS) {
            throw new IllegalArgumentException("Unknown chunking method: " + method);
        }
        if (min < 1 || min > average || average > max || max > MAX_CHUNK) {
            throw new IllegalArgumentException("Invalid chunk sizes: " + min + ", " + average + ", " + max + " bytes");
        }
    }

    /**
     * Selects the parameters for a content item.
     *
     * @param bytes the first {@link #MAGIC_LENGTH} bytes of the item, or the whole item if it is shorter
     */
    public static ChunkingParameters of(byte[] bytes) {
        if (bytes.length >= TarHeader.BLOCK && new TarHeader(bytes).isValid()) {
            return TAR;
        }
        for (byte[] magic : MAGICS) {
            if (bytes.length >= magic.length && Arrays.equals(bytes, 0, magic.length, magic, 0, magic.length)) {
                return COMPRESSED;
            }
        }
        return PLAIN;
    }

    /**
     * Returns the maximum number of chunks shorter than {@link #min} in an item of this size: the last chunk, plus two
     * per large member. A truncated archive may have one more, just before the missing member.
     */
    public long maxShortChunks(long size) {
        return method == BY_MEMBERS ? 2 + 2 * Math.min(size / TarMemberScanner.LARGE, TarMemberScanner.MAX_MEMBERS) : 1;
    }

    /** Returns the maximum number of chunks for an item of this size. */
    public long maxChunks(long size) {
        return size / min + maxShortChunks(size);
    }
}
