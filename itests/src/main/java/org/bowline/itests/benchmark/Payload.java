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
 * @param size the size in bytes
 * @param digest the digest, as {@code sha256:} followed by hex digits
 */
record Payload(Path file, long size, String digest) {
    static Payload of(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new Payload(file.toAbsolutePath(), Files.size(file), Site.sha256(in));
        }
    }

    /** Writes new random bytes and flushes them, so that the disk is idle during the run. */
    static Payload random(Path file, long size) throws IOException {
        try (FileChannel written = FileChannel.open(RandomFile.write(file, size, new SplittableRandom()))) {
            written.force(true);
        }
        return of(file);
    }

    /** The ideal transfer time at the given rate in Mbit/s, without protocol overhead. */
    double secondsAt(double mbits) {
        return size * 8 / (mbits * 1e6);
    }

    /** Reads and closes a copy, and fails if it differs from the original. */
    void check(String holder, InputStream copy) throws IOException {
        try (copy) {
            String found = Site.sha256(copy);
            if (!found.equals(digest)) {
                throw new IOException(holder + " holds " + found + ", not " + digest);
            }
        }
    }
}
