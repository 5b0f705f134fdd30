package org.bowline.content.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.FileVisitor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore.Space;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks how much more data can be stored. The store is limited by a quota, and also keeps part of the disk free. This
 * reserve is 5 % of the disk or 2 GiB, whichever is larger, but never more than a quarter of the disk.
 *
 * <p>Existing files are counted first, and writes and deletions block until the count is complete. Thread-safe.
 */
final class StoreCapacity {
    private static final Logger LOG = LoggerFactory.getLogger(StoreCapacity.class);
    private static final long MIN_RESERVE = 2L << 30; // bytes

    private final FileStore disk;
    private final long quota;

    // Guarded by this.
    private long used;
    private boolean counted;
    private boolean ended;
    private @Nullable IOException countFailure;

    private volatile boolean stopped;

    /** @param quota the maximum size in bytes, or 0 for no quota */
    StoreCapacity(Path root, long quota) throws IOException {
        disk = Files.getFileStore(root);
        this.quota = quota == 0 ? Long.MAX_VALUE : quota;
    }

    static long reserve(long total) {
        return Math.min(Math.max(total / 20, MIN_RESERVE), total / 4);
    }

    /** Adds the size of existing files to the usage. */
    synchronized void found(long bytes) {
        used += bytes;
    }

    /** Marks the initial count as complete. */
    synchronized void counted() {
        counted = true;
        notifyAll();
    }

    /** Records that the initial count failed. Nothing can be stored after this. */
    synchronized void countFailure(IOException cause) {
        countFailure = cause;
        notifyAll();
    }

    /** Counts the files in these directories, for example after a crash. Takes about 10 µs per file. */
    void count(List<Path> directories) {
        FileVisitor<Path> counting = new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (stopped) {
                    throw new IOException("The content store is shutting down");
                }
                found(attributes.size());
                return FileVisitResult.CONTINUE;
            }
        };
        try {
            for (Path directory : directories) {
                Files.walkFileTree(directory, counting);
            }
            counted();
        } catch (IOException e) {
            countFailure(e);
            if (!stopped) {
                LOG.error("Cannot determine the size of the content store, so no new content can be stored", e);
            }
        }
    }

    /** Makes a running {@link #count} stop early. */
    void stopCounting() {
        stopped = true;
    }

    synchronized boolean isCounted() {
        return counted;
    }

    /** Waits until all files have been counted. */
    synchronized void awaitCount() throws IOException {
        try {
            while (!counted && countFailure == null) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for the size of the content store");
        }
        if (!counted) {
            throw new IOException("Cannot determine the size of the content store", countFailure);
        }
    }

    /**
     * Reserves space for bytes that are about to be written.
     *
     * @throws RefusedException {@code STORE_FULL}, or {@code BEING_UPDATED} if the store is closed, because the next
     *     instance has already counted the files
     */
    synchronized void take(long bytes) throws IOException {
        if (ended) {
            throw closed(null);
        }
        require(bytes, 0);
        used += bytes;
    }

    /** Returns the exception to throw when the store is used after being closed. */
    static RefusedException closed(@Nullable Throwable cause) {
        return new RefusedException(
                Refusal.BEING_UPDATED,
                "The content store is closed, possibly because its module is being updated",
                cause);
    }

    /** Rejects all further writes, and returns the number of bytes stored. */
    synchronized long end() {
        ended = true;
        return used;
    }

    synchronized void release(long bytes) {
        used -= bytes;
    }

    /** Throws {@code STORE_FULL} if the given number of bytes does not fit into the store. */
    synchronized void require(long bytes, long reserved) throws IOException {
        awaitCount();
        long free = Math.max(0, space().free() - reserved);
        if (bytes > free) {
            throw full(bytes, free);
        }
    }

    static RefusedException full(long needed, long free) {
        return new RefusedException(
                Refusal.STORE_FULL,
                "The content needs " + ByteSizes.text(needed) + ", but the store has only " + ByteSizes.text(free)
                        + " free");
    }

    /** Does not wait for the initial count, and under-reports the usage until the count is complete. */
    synchronized Space space() throws IOException {
        long onDisk = disk.getUsableSpace() - reserve(disk.getTotalSpace());
        long stored = Math.max(0, used);
        return new Space(stored, quota, Math.max(0, Math.min(onDisk, quota - stored)));
    }
}
