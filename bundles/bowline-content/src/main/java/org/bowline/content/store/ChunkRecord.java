package org.bowline.content.store;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import org.bowline.content.chunk.Chunk;

/**
 * The position of one chunk in a {@link Pack}.
 *
 * <p>A record consists of these fields, big-endian: {@code BWLC}, the chunk's SHA-256 (32 bytes), its length (4), the
 * CRC-32 of each {@link #BLOCK} of its data (4 each), and the data. The checksums let a reader verify what it returns
 * without holding the whole chunk in memory, and many times faster than SHA-256. CRC-32 is used because, unlike
 * CRC-32C, the JVM's first compiler uses processor instructions for it.
 *
 * @param offset the start of the record in the file, in bytes
 * @param length the length of the chunk's data in bytes
 */
record ChunkRecord(Pack pack, int offset, int length) {
    static final int MAGIC = 'B' << 24 | 'W' << 16 | 'L' << 8 | 'C';
    static final int BLOCK = 64 << 10; // bytes

    /** The offset of the first checksum in a record, in bytes. */
    static final int CHECKSUMS = Integer.BYTES + Chunk.ENCODED;

    static int headerLength(int length) {
        return CHECKSUMS + (length + BLOCK - 1) / BLOCK * Integer.BYTES;
    }

    /** Returns the header for a chunk whose data starts at {@code bytes[from]}. */
    static byte[] header(Chunk chunk, byte[] bytes, int from) {
        ByteBuffer header =
                ByteBuffer.allocate(headerLength(chunk.length())).putInt(MAGIC).put(chunk.encode());
        for (int at = 0; at < chunk.length(); at += BLOCK) {
            header.putInt(checksum(ByteBuffer.wrap(bytes, from + at, Math.min(BLOCK, chunk.length() - at))));
        }
        return header.array();
    }

    static int checksum(ByteBuffer block) {
        CRC32 crc = new CRC32();
        crc.update(block);
        return (int) crc.getValue();
    }
}
