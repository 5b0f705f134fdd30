package org.bowline.base.release;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a whole file into memory, with a size limit. */
public final class SmallFile {
    private SmallFile() {}

    /**
     * Returns the content of a file.
     *
     * @param maxSize the maximum size in bytes
     * @throws IOException if the file cannot be read or exceeds the limit
     */
    public static byte[] read(Path file, int maxSize) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxSize + 1);
            if (bytes.length > maxSize) {
                throw new IOException(file.getFileName() + " is larger than " + maxSize + " bytes");
            }
            return bytes;
        }
    }
}
