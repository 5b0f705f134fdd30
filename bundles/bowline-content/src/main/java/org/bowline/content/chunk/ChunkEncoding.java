package org.bowline.content.chunk;

import java.util.List;
import org.bowline.api.content.Digest;

/**
 * The encoding of a chunk on the wire. On disk, chunks are always stored as they were uploaded.
 *
 * @param compressed whether the chunk is sent as one Zstandard frame (RFC 8878)
 * @param bases up to {@link #MAX_BASES} chunks that both hosts have. They serve as the frame's dictionary, so only the
 *     delta is transferred
 */
public record ChunkEncoding(boolean compressed, List<Digest> bases) {
    /** Uncompressed. */
    public static final ChunkEncoding RAW = new ChunkEncoding(false, List.of());
    /** Compressed without a dictionary. */
    public static final ChunkEncoding COMPRESSED = new ChunkEncoding(true, List.of());
    /** The maximum number of base chunks. */
    public static final int MAX_BASES = 6;

    public ChunkEncoding {
        bases = List.copyOf(bases);
        if (bases.size() > (compressed ? MAX_BASES : 0)) {
            throw new IllegalArgumentException("Too many base chunks: " + bases.size());
        }
    }

    /** Returns whether a host that requested this encoding can also decode the given encoding. */
    public boolean allows(ChunkEncoding other) {
        return other.equals(RAW) || other.equals(this) || (compressed && other.equals(COMPRESSED));
    }
}
