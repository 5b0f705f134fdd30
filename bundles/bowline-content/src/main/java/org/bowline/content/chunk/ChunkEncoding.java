package org.bowline.content.chunk;

import java.util.List;
import org.bowline.api.content.Digest;

/**
 * The form in which a chunk travels between hosts. On a disk it is always as it was uploaded.
 *
 * @param compressed whether it is one frame of Zstandard (RFC 8878)
 * @param bases chunks that both hosts have, and whose bytes are the dictionary of that frame: so only the difference to
 *     them travels. At most {@link #MAX_BASES}
 */
public record ChunkEncoding(boolean compressed, List<Digest> bases) {
    /** The bytes as they are. */
    public static final ChunkEncoding RAW = new ChunkEncoding(false, List.of());
    /** Compressed without a dictionary. */
    public static final ChunkEncoding COMPRESSED = new ChunkEncoding(true, List.of());
    /** How many bases a chunk may have. */
    public static final int MAX_BASES = 6;

    public ChunkEncoding {
        bases = List.copyOf(bases);
        if (bases.size() > (compressed ? MAX_BASES : 0)) {
            throw new IllegalArgumentException(bases.size() + " bases");
        }
    }

    /** Whether a host that asked for this encoding can read the other one. */
    public boolean allows(ChunkEncoding other) {
        return other.equals(RAW) || other.equals(this) || compressed && other.equals(COMPRESSED);
    }
}
