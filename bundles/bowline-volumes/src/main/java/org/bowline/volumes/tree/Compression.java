package org.bowline.volumes.tree;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdException;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;

/** Each chunk of a snapshot is one Zstandard frame, so chunks are stored, verified and sent without being decoded. */
public final class Compression {
    /** The maximum size of a chunk in bytes: a block that cannot be compressed, and the frame's headers. */
    public static final int MAX_CHUNK = Block.SIZE + 2048;

    private static final int LEVEL =
            1; // twice as fast as the default of 3, and 6 % larger on text but smaller on the benchmark's tables

    private Compression() {}

    /** Stores up to {@link Block#SIZE} bytes, and returns the SHA-256 of their chunk. */
    public static byte[] store(ChunkStore store, byte[] data, int length) throws IOException {
        byte[] frame = new byte[(int) Zstd.compressBound(length)];
        int size = (int) Zstd.compressByteArray(frame, 0, frame.length, data, 0, length, LEVEL);
        return HexFormat.of().parseHex(store.put(Arrays.copyOf(frame, size)).hex());
    }

    /**
     * Returns the data of a chunk. Throws if the chunk is missing or malformed.
     *
     * @param root whether a root is expected. A tree that embedded another root would expose that volume's data
     */
    public static byte[] load(ChunkSource source, Digest chunk, boolean root) throws IOException {
        byte[] frame = source.read(chunk).orElseThrow(() -> new IOException("a chunk of the snapshot is missing"));
        MalformedTreeException.check(isRoot(frame) == root, "it refers to another snapshot");
        return decode(frame);
    }

    /** Like {@link #store}, but marks the chunk as a root by giving its frame a checksum. */
    static Digest storeRoot(ChunkStore store, byte[] data) throws IOException {
        try (ZstdCompressCtx zstd = new ZstdCompressCtx()) {
            return store.put(zstd.setChecksum(true).compress(data));
        }
    }

    /** Returns whether a chunk is the root of a tree; see the Content_Checksum_Flag in RFC 8878, section 3.1.1.1.1. */
    public static boolean isRoot(byte[] frame) {
        return frame.length > 4 && (frame[4] & 4) != 0;
    }

    static byte[] decode(byte[] frame) throws MalformedTreeException {
        try {
            long size = Zstd.getFrameContentSize(frame);
            MalformedTreeException.check(size > 0 && size <= Block.SIZE, "a chunk has an invalid size");
            return Zstd.decompress(frame, (int) size);
        } catch (ZstdException e) {
            throw new MalformedTreeException("a chunk cannot be decompressed: " + e.getMessage());
        }
    }

    static Digest digest(byte[] hash) {
        return new Digest(Digest.PREFIX + HexFormat.of().formatHex(hash));
    }
}
