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
 * Lists the chunks of one large upload while it runs, so that other hosts can fetch them before there is a manifest. Of
 * several uploads the first one is listed, until it ends or pauses. Safe for use by any thread; calls wait for the
 * disk.
 */
public final class UploadChunkIndex {
    private static final long MIN_LENGTH = 16L << 20; // bytes; a smaller upload has ended before others can begin
    private static final long MAX_NUMBER = 1L << 48;
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    /**
     * What other hosts are told.
     *
     * @param number names this list of chunks; it is random
     * @param length bytes of the whole upload
     */
    public record Announcement(long number, long length) {}

    private record Listed(String upload, Announcement announcement, RandomAccessFile chunks) {}

    private final StoreLayout layout;
    private volatile Runnable changed = () -> {};

    // Guarded by this.
    private @Nullable Listed listed;
    private long count;
    private long addedAt; // nano time

    UploadChunkIndex(StoreLayout layout) {
        this.layout = layout;
    }

    /** Calls back when an upload is listed from now on, or has ended. The callback must not block. */
    public void onChange(Runnable callback) {
        changed = callback;
    }

    /**
     * An upload has stored its next chunk.
     *
     * @param length bytes of the whole upload; less than 0 if they were not announced
     */
    public synchronized void add(String upload, long length, Chunk chunk) throws IOException {
        if (length < MIN_LENGTH) {
            return;
        }
        Listed now = listed != null && announcement().isPresent() ? listed : begin(upload, length);
        if (now.upload().equals(upload)) {
            now.chunks().seek(count * Chunk.ENCODED);
            now.chunks().write(chunk.encode());
            count++;
            addedAt = System.nanoTime();
            notifyAll();
        }
    }

    private Listed begin(String upload, long length) throws IOException {
        close();
        Path file = layout.newTemporary();
        Announcement announcement = new Announcement(ThreadLocalRandom.current().nextLong(MAX_NUMBER), length);
        Listed begun = new Listed(upload, announcement, new RandomAccessFile(file.toFile(), "rw"));
        listed = begun;
        count = 0;
        addedAt = System.nanoTime();
        Files.delete(file); // it stays readable until it is closed
        changed.run();
        return begun;
    }

    /** That upload is finished or dropped. */
    public synchronized void end(String upload) throws IOException {
        if (listed != null && listed.upload().equals(upload)) {
            close();
            changed.run();
        }
    }

    synchronized void close() throws IOException {
        Listed before = listed;
        listed = null;
        notifyAll();
        if (before != null) {
            before.chunks().close();
        }
    }

    /** Empty while no large upload gets bytes. */
    public synchronized Optional<Announcement> announcement() {
        boolean paused = System.nanoTime() - addedAt > MAX_PAUSE.toNanos();
        return listed == null || paused ? Optional.empty() : Optional.of(listed.announcement());
    }

    /**
     * Reads a part of the list, as {@link Chunk#ENCODED} describes it. Waits a moment if there is nothing new yet.
     *
     * @param from how many chunks the caller knows already
     * @return empty if that list has ended
     */
    public synchronized Optional<byte[]> read(long number, long from, int maxChunks) throws IOException {
        if (from == count && isListed(number)) {
            ArrivingChunks.await(this, System.nanoTime() + MAX_PAUSE.toNanos() / 10);
        }
        if (listed == null || !isListed(number) || from < 0 || from > count) {
            return Optional.empty();
        }
        byte[] entries = new byte[(int) Math.min(maxChunks, count - from) * Chunk.ENCODED];
        listed.chunks().seek(from * Chunk.ENCODED);
        listed.chunks().readFully(entries);
        return Optional.of(entries);
    }

    private boolean isListed(long number) {
        return announcement().filter(one -> one.number() == number).isPresent();
    }
}
