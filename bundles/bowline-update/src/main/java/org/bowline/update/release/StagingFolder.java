package org.bowline.update.release;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.bowline.base.file.AtomicFiles;

/**
 * A temporary directory for unverified files, on the same file system as their destination. It is created on demand,
 * because it may be deleted while the agent is running.
 */
public final class StagingFolder {
    private static final long RESERVE = 16 << 20; // bytes

    private final Path tmp;

    /** Deletes any files that were left behind by a crash. */
    public StagingFolder(Path tmp) throws IOException {
        this.tmp = tmp;
        AtomicFiles.deleteTree(tmp);
    }

    /** A temporary directory that is deleted on close. */
    public record Folder(Path path) implements Closeable {
        @Override
        public void close() throws IOException {
            AtomicFiles.deleteTree(path);
        }
    }

    public Folder folder() throws IOException {
        return new Folder(Files.createDirectories(tmp.resolve(UUID.randomUUID().toString())));
    }

    /**
     * Checks for free disk space before writing.
     *
     * @param bytes the number of bytes that are about to be written
     * @throws IOException if there is not enough space for that many bytes plus a small reserve
     */
    void requireSpace(long bytes) throws IOException {
        long free = free();
        if (free < bytes) {
            throw new IOException("The release needs %d MB of disk space, but only %d MB are free"
                    .formatted((bytes + RESERVE) >> 20, (free + RESERVE) >> 20));
        }
    }

    /**
     * Returns the free disk space, rounded down to a multiple of 32 MB and capped at 1 GB (more than any release
     * needs). The value is deliberately coarse, because every change is sent to the other hosts.
     */
    public int freeMegabytes() {
        try {
            return (int) Math.min(1024, Math.max(0, free() >> 20) / 32 * 32);
        } catch (IOException e) {
            return 0; // treat an inaccessible disk as full
        }
    }

    private long free() throws IOException {
        return Files.getFileStore(Files.createDirectories(tmp)).getUsableSpace() - RESERVE;
    }
}
