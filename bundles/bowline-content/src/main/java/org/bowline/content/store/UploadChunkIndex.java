package org.bowline.content.store;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.bowline.content.chunk.Chunk;
import org.jspecify.annotations.Nullable;

/**
 * Lists the chunks of a large upload while it is in progress, so that other hosts can fetch them before a manifest
 * exists. If several uploads are in progress, only the first one is indexed until it finishes or pauses. Thread-safe;
 * calls block on disk I/O.
 */
public final class UploadChunkIndex {
    private static final long MIN_LENGTH = 16L << 20; // bytes; smaller uploads finish before prefetching could start
    private static final long MAX_NUMBER = 1L << 48;
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    /**
     * The announcement of an upload to other hosts.
     *
     * @param number a random id for this chunk list
     * @param length the size of the whole upload in bytes
     */
    public record Announcement(long number, long length) {}

    private record Index(String upload, Announcement announcement, RandomAccessFile chunks) {}

    private final StoreLayout layout;
    private volatile Runnable changed = () -> {};

    // Guarded by this.
    private @Nullable Index index;
    private long count;
    private long addedAt; // monotonic time in nanoseconds

    UploadChunkIndex(StoreLayout layout) {
        this.layout = layout;
    }

    /** Sets the callback that runs when indexing of an upload starts or ends. The callback must not block. */
    public void onChange(Runnable callback) {
        changed = callback;
    }

    /**
     * Records the next chunk that an upload has stored.
     *
     * @param length the size of the whole upload in bytes; negative if unknown
     */
    public synchronized void add(String upload, long length, Chunk chunk) throws IOException {
        if (length < MIN_LENGTH) {
            return;
        }
        Index now = index != null && announcement().isPresent() ? index : begin(upload, length);
        if (now.upload().equals(upload)) {
            now.chunks().seek(count * Chunk.ENCODED);
            now.chunks().write(chunk.encode());
            count++;
            addedAt = System.nanoTime();
            notifyAll();
        }
    }

    private Index begin(String upload, long length) throws IOException {
        close();
        Path file = layout.newTemporary();
        Announcement announcement = new Announcement(ThreadLocalRandom.current().nextLong(MAX_NUMBER), length);
        Index started = new Index(upload, announcement, new RandomAccessFile(file.toFile(), "rw"));
        index = started;
        count = 0;
        addedAt = System.nanoTime();
        Files.delete(file); // the open file stays readable until it is closed
        changed.run();
        return started;
    }

    /** Stops indexing an upload that has finished or was cancelled. */
    public synchronized void end(String upload) throws IOException {
        if (index != null && index.upload().equals(upload)) {
            close();
            changed.run();
        }
    }

    synchronized void close() throws IOException {
        Index before = index;
        index = null;
        notifyAll();
        if (before != null) {
            before.chunks().close();
        }
    }

    /** Returns the current announcement, or empty if no large upload is receiving data. */
    public synchronized Optional<Announcement> announcement() {
        boolean paused = System.nanoTime() - addedAt > MAX_PAUSE.toNanos();
        return index == null || paused ? Optional.empty() : Optional.of(index.announcement());
    }

    /**
     * Reads part of the list, in the format of {@link Chunk#ENCODED}. Waits briefly if there are no new entries.
     *
     * @param from the number of entries that the caller has already read
     * @return the entries, or empty if the list is no longer available
     */
    public synchronized Optional<byte[]> read(long number, long from, int maxChunks) throws IOException {
        if (from == count && isIndexed(number)) {
            ArrivingChunks.await(this, System.nanoTime() + MAX_PAUSE.toNanos() / 10);
        }
        if (index == null || !isIndexed(number) || from < 0 || from > count) {
            return Optional.empty();
        }
        byte[] entries = new byte[(int) Math.min(maxChunks, count - from) * Chunk.ENCODED];
        index.chunks().seek(from * Chunk.ENCODED);
        index.chunks().readFully(entries);
        return Optional.of(entries);
    }

    private boolean isIndexed(long number) {
        return announcement().filter(one -> one.number() == number).isPresent();
    }
}
