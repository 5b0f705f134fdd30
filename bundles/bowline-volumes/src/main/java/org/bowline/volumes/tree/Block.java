package org.bowline.volumes.tree;

import org.bowline.api.content.Digest;

/**
 * A part of a file. Blocks have fixed offsets, because databases overwrite their files in place.
 *
 * @param index the offset in the file, in units of {@link #SIZE}
 * @param hash the SHA-256 of the block's chunk
 * @param fingerprint the start of the SHA-256 of the data, which saves compressing an unchanged block; may be empty
 */
public record Block(long index, byte[] hash, byte[] fingerprint) {
    /** In bytes. Smaller blocks would compress worse and need a larger index. */
    public static final int SIZE = 256 << 10;

    public Digest chunk() {
        return ChunkCodec.digest(hash);
    }
}
