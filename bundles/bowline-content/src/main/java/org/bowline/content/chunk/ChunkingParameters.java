package org.bowline.content.chunk;

import java.util.Arrays;
import org.bowline.base.archive.TarHeader;

/**
 * How a content is cut into chunks; its manifest says so. Two contents share chunks only if they were cut in the same
 * way, so there are just three ways.
 *
 * @param way {@link #FIXED}, {@link #CONTENT_DEFINED} or {@link #BY_MEMBERS}
 * @param min bytes of the shortest chunk, but see {@link #maxShortChunks}
 * @param average bytes aimed at
 * @param max bytes of the longest chunk
 */
public record ChunkingParameters(int way, int min, int average, int max) {
    /** Chunks of one size. */
    public static final int FIXED = 0;

    /** Chunks that end where the content says so. */
    public static final int CONTENT_DEFINED = 1;

    /**
     * As {@link #CONTENT_DEFINED}, but the data of each large member of a tar archive begins and ends with a chunk. So
     * an image layer has the same chunks in every archive. A compressed member is cut as {@link #COMPRESSED}.
     */
    public static final int BY_MEMBERS = 2;

    /** Bytes that a chunk may have, in whichever way. */
    public static final int MAX_CHUNK = 1 << 20;

    /** Bytes at the beginning that tell how to cut. */
    public static final int MAGIC_LENGTH = TarHeader.BLOCK;

    /** For content that is compressed: an update shares nothing with it wherever it is cut. */
    public static final ChunkingParameters COMPRESSED = new ChunkingParameters(FIXED, MAX_CHUNK, MAX_CHUNK, MAX_CHUNK);

    /** For everything else; {@code docs/measurements.md} has the figures behind the sizes. */
    public static final ChunkingParameters PLAIN =
            new ChunkingParameters(CONTENT_DEFINED, 64 << 10, 256 << 10, MAX_CHUNK);

    /** For tar archives. */
    public static final ChunkingParameters TAR =
            new ChunkingParameters(BY_MEMBERS, PLAIN.min, PLAIN.average, PLAIN.max);

    private static final byte[][] MAGICS = {
        {0x1f, (byte) 0x8b}, // gzip
        {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd}, // zstd
        {(byte) 0xfd, '7', 'z', 'X', 'Z', 0}, // xz
        {'B', 'Z', 'h'}, // bzip2
    };

    public ChunkingParameters {
        if (way != FIXED && way != CONTENT_DEFINED && way != BY_MEMBERS) {
            throw new IllegalArgumentException("chunks cut in way " + way);
        }
        if (min < 1 || min > average || average > max || max > MAX_CHUNK) {
            throw new IllegalArgumentException("chunks of " + min + ", " + average + ", " + max + " bytes");
        }
    }

    /**
     * The way to cut a content.
     *
     * @param bytes begin with its first bytes: {@link #MAGIC_LENGTH} of them, or all there are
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
     * How many chunks of a content of that size may be shorter than {@link #min}: the last one, and two for each large
     * member. A truncated archive may have one more, before the member that it lacks.
     */
    public long maxShortChunks(long size) {
        return way == BY_MEMBERS ? 2 + 2 * Math.min(size / TarMemberScanner.LARGE, TarMemberScanner.MAX_MEMBERS) : 1;
    }

    /** How many chunks a content of that size can have. */
    public long maxChunks(long size) {
        return size / min + maxShortChunks(size);
    }
}
