package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore.Space;
import org.bowline.base.file.DiskReserve;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how much more data can be stored. The store is limited by a quota, and also keeps the {@link DiskReserve}
 * free.
 *
 * <p>Thread-safe.
 */
final class StoreCapacity {

    private final FileStore disk;
    private final LongSupplier quota;
    private volatile Runnable onFull = () -> {};

    // Guarded by this.
    private long used;

    private boolean ended;

    /** @param quota the maximum size in bytes, or 0 for no quota */
    StoreCapacity(Path root, long quota) throws IOException {
        this(root, () -> quota == 0 ? Long.MAX_VALUE : quota);
    }

    /** @param quota returns the current maximum size in bytes */
    StoreCapacity(Path root, LongSupplier quota) throws IOException {
        disk = Files.getFileStore(root);
        this.quota = quota;
    }

    /** Sets the callback that runs whenever content does not fit. It must not block. */
    void onFull(Runnable callback) {
        onFull = callback;
    }

    /** Returns the free space on the disk in bytes, including the reserve. */
    long usable() throws IOException {
        return disk.getUsableSpace();
    }

    /** Adds to the usage without checking any limit. */
    synchronized void add(long bytes) {
        used += bytes;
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

    /** Rejects all further writes. */
    synchronized void end() {
        ended = true;
    }

    synchronized void release(long bytes) {
        used -= bytes;
    }

    /** Throws {@code STORE_FULL} if the given number of bytes does not fit into the store. */
    synchronized void require(long bytes, long reserved) throws IOException {

        long free = Math.max(0, space().free() - reserved);
        if (bytes > free) {
            onFull.run();
            throw full(bytes, free);
        }
    }

    static RefusedException full(long needed, long free) {
        return new RefusedException(
                Refusal.STORE_FULL,
                "The content needs " + ByteSizes.text(needed) + ", but the store has only " + ByteSizes.text(free)
                        + " free");
    }

    synchronized Space space() throws IOException {
        long onDisk = disk.getUsableSpace() - DiskReserve.of(disk.getTotalSpace());
        long stored = Math.max(0, used);
        long limit = quota.getAsLong();
        return new Space(stored, limit, Math.max(0, Math.min(onDisk, limit - stored)));
    }
}
