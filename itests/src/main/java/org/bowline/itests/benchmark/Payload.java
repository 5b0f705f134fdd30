package org.bowline.itests.benchmark;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.bowline.itests.RandomFile;
import org.bowline.itests.Site;

/**
 * A file to distribute.
 *
 * @param size in bytes
 * @param digest {@code sha256:} and hex digits
 */
record Payload(Path file, long size, String digest) {
    static Payload of(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new Payload(file.toAbsolutePath(), Files.size(file), Site.sha256(in));
        }
    }

    /** Writes new random bytes, and waits for the disk so that it is idle during the run. */
    static Payload random(Path file, long size) throws IOException {
        try (FileChannel written = FileChannel.open(RandomFile.write(file, size, new SplittableRandom()))) {
            written.force(true);
        }
        return of(file);
    }

    /** The time that its bare bytes take at so many Mbit/s. */
    double secondsAt(double mbits) {
        return size * 8 / (mbits * 1e6);
    }

    /** Reads a copy to its end, closes it, and fails if it has other bytes. */
    void check(String holder, InputStream copy) throws IOException {
        try (copy) {
            String found = Site.sha256(copy);
            if (!found.equals(digest)) {
                throw new IOException(holder + " holds " + found + ", not " + digest);
            }
        }
    }
}
