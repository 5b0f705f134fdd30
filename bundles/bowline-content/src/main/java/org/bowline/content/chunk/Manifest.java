package org.bowline.content.chunk;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import org.bowline.api.content.Digest;

/**
 * The header of a manifest, which lists the chunks of one content item. A manifest is identified by its own SHA-256.
 *
 * <p>Format 1, big-endian: {@code BWLM}, version (1 byte, 1), chunking method (1 byte), minimum, average and maximum
 * chunk size (4 bytes each), content size (8), content SHA-256 (32), number of chunks (8); then each chunk in order:
 * SHA-256 (32) and length (4). Manifests are streamed, because 100 GB in 256 KiB chunks needs a 14 MB manifest.
 *
 * @param content the digest of the whole item
 * @param size the size of the item in bytes
 * @param chunking the chunking parameters
 * @param chunks the number of chunks that follow the header
 */
public record Manifest(Digest content, long size, ChunkingParameters chunking, long chunks) {
    /** The size of the header in bytes. */
    public static final int HEAD = 4 + 1 + 1 + 3 * 4 + 8 + Digests.LENGTH + 8;

    private static final int MAGIC = 'B' << 24 | 'W' << 16 | 'L' << 8 | 'M';
    private static final int VERSION = 1;

    public Manifest {
        if (size < 0 || chunks < 0 || chunks > size) {
            throw new IllegalArgumentException("Invalid manifest header: " + size + " bytes in " + chunks + " chunks");
        }
        if (chunking.min() < ChunkingParameters.PLAIN.min() || chunks > chunking.maxChunks(size)) {
            throw new IllegalArgumentException("Invalid manifest header: %d bytes in %d chunks of at least %d bytes"
                    .formatted(size, chunks, chunking.min()));
        }
    }

    /** Returns the size of the whole manifest in bytes. */
    public long length() {
        return HEAD + chunks * Chunk.ENCODED;
    }

    /** Returns the maximum manifest size in bytes for an item of this size, with any chunking method. */
    public static long maxLength(long size) {
        return HEAD + ChunkingParameters.TAR.maxChunks(size) * Chunk.ENCODED;
    }

    public void write(DataOutputStream out) throws IOException {
        out.writeInt(MAGIC);
        out.writeByte(VERSION);
        out.writeByte(chunking.method());
        out.writeInt(chunking.min());
        out.writeInt(chunking.average());
        out.writeInt(chunking.max());
        out.writeLong(size);
        out.write(Digests.bytes(content));
        out.writeLong(chunks);
    }

    /**
     * Reads the header.
     *
     * @throws MalformedException if the data is not a manifest, or has an unsupported version
     */
    public static Manifest read(DataInputStream in) throws IOException {
        try {
            if (in.readInt() != MAGIC) {
                throw new MalformedException("The data is not a content manifest");
            }
            int version = in.readUnsignedByte();
            if (version != VERSION) {
                throw new MalformedException("Unsupported manifest version " + version);
            }
            ChunkingParameters chunking =
                    new ChunkingParameters(in.readUnsignedByte(), in.readInt(), in.readInt(), in.readInt());
            long size = in.readLong();
            byte[] hash = new byte[Digests.LENGTH];
            in.readFully(hash);
            Digest content = Digests.from(hash);
            return new Manifest(content, size, chunking, in.readLong());
        } catch (EOFException e) {
            throw new MalformedException("The manifest is truncated", e);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("The manifest header contains an invalid value", e);
        }
    }
}
