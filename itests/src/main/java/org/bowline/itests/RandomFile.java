package org.bowline.itests;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.random.RandomGenerator;

/** Generates incompressible content that shares no chunks with other content. */
public final class RandomFile {
    private static final int BLOCK = 1 << 20; // bytes

    private RandomFile() {}

    /**
     * Writes a file block by block. Blocks on disk I/O.
     *
     * @param size the size in bytes
     * @param random the source of the bytes; the same seed produces the same file
     */
    public static Path write(Path file, long size, RandomGenerator random) throws IOException {
        byte[] block = new byte[BLOCK];
        try (OutputStream out = Files.newOutputStream(file)) {
            for (long done = 0; done < size; done += block.length) {
                random.nextBytes(block);
                out.write(block, 0, (int) Math.min(block.length, size - done));
            }
        }
        return file;
    }
}
