package org.bowline.content.chunk;

import java.nio.ByteBuffer;
import org.bowline.api.content.Digest;

/**
 * A part of a content item, identified by its digest.
 *
 * @param digest the SHA-256 of the chunk's data
 * @param length the length in bytes, from 1 to {@link ChunkingParameters#MAX_CHUNK}
 */
public record Chunk(Digest digest, int length) {
    /** The size of one entry in a chunk list: the hash followed by the big-endian length. */
    public static final int ENCODED = Digests.LENGTH + Integer.BYTES;

    public Chunk {
        if (length < 1 || length > ChunkingParameters.MAX_CHUNK) {
            throw new IllegalArgumentException("Invalid chunk length: " + length + " bytes");
        }
    }

    /** Encodes this chunk as a list entry of {@link #ENCODED} bytes. */
    public byte[] encode() {
        return ByteBuffer.allocate(ENCODED)
                .put(Digests.bytes(digest))
                .putInt(length)
                .array();
    }
}
