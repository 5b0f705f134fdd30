package org.bowline.content.store;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.Digests;

/** Damages chunks on disk without the store's knowledge. */
public final class PackDamage {
    private PackDamage() {}

    private static ChunkRecord record(DiskContentStore store, Chunk chunk) {
        return store.chunks().index().find(Digests.bytes(chunk.digest()), false).orElseThrow();
    }

    /** Returns the pack that contains the chunk. */
    public static Path file(DiskContentStore store, Chunk chunk) {
        return record(store, chunk).pack().file();
    }

    /** Flips a bit at an offset in the chunk's data. A negative offset is in its header. */
    public static void flipBit(DiskContentStore store, Chunk chunk, int offset) throws IOException {
        flipBit(file(store, chunk), record(store, chunk).offset() + ChunkRecord.headerLength(chunk.length()) + offset);
    }

    static void flipBit(Path path, long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(offset);
            int before = file.read();
            file.seek(offset);
            file.write(before ^ 1);
        }
    }
}
