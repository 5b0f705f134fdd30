package org.bowline.base.release;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files that are read into memory as a whole, and must not fill it. */
public final class SmallFile {
    private SmallFile() {}

    /**
     * Reads it.
     *
     * @param most bytes
     * @throws IOException also if it has more
     */
    public static byte[] read(Path file, int most) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(most + 1);
            if (bytes.length > most) {
                throw new IOException(file.getFileName() + " is larger than " + most + " bytes");
            }
            return bytes;
        }
    }
}
