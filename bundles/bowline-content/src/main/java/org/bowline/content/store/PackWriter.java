package org.bowline.content.store;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.bowline.base.file.AtomicFiles;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.Digests;

/**
 * Appends to a new {@link Pack}. The caller serialises {@link #append} and {@link #finish}, but any thread may flush
 * concurrently. It avoids {@code FileChannel}, which one interrupted writer would close for all others.
 */
final class PackWriter {
    private static final int MAX_RECORDS = 16_384; // bounds the memory for the entries of one pack

    private final Pack pack;
    private final RandomAccessFile file;
    private final List<Pack.Entry> entries = new ArrayList<>();
    private final AtomicInteger size = new AtomicInteger(); // bytes
    private volatile boolean finished;

    // Guarded by this.
    private int flushed; // bytes
    private boolean closed;

    PackWriter(Pack pack) throws IOException {
        this.pack = pack;
        Files.createFile(pack.file());
        AtomicFiles.force(Objects.requireNonNull(pack.file().getParent()));
        file = new RandomAccessFile(pack.file().toFile(), "rw");
    }

    Pack pack() {
        return pack;
    }

    boolean canAppend() {
        return !finished && size.get() < Pack.MAX_SIZE && entries.size() < MAX_RECORDS;
    }

    /** Appends a record. After a failure, the pack is unchanged. */
    Pack.Entry append(Chunk chunk, byte[] header, byte[] bytes) throws IOException {
        try {
            file.seek(size.get());
            file.write(header);
            file.write(bytes, 0, chunk.length());
        } catch (IOException e) {
            file.setLength(size.get());
            throw e;
        }
        Pack.Entry entry =
                new Pack.Entry(Digests.bytes(chunk.digest()), new ChunkRecord(pack, size.get(), chunk.length()));
        entries.add(entry);
        pack.bytes().addAndGet(chunk.length());
        size.addAndGet(header.length + chunk.length());
        return entry;
    }

    /** Ends appending. The next flush closes the file. */
    void finish() {
        finished = true;
    }

    /**
     * Flushes the records to disk, and returns whether the file is now closed.
     *
     * @param onFailure receives the offset from which records may be lost. Linux reports a write error only once, so
     *     the flush cannot be retried
     */
    synchronized boolean flush(IntConsumer onFailure) throws IOException {
        boolean last = finished;
        int written = size.get();
        if (written > flushed) {
            try {
                file.getFD().sync();
            } catch (IOException e) {
                onFailure.accept(flushed);
                throw new IOException("Cannot flush " + pack.file() + " to disk", e);
            } finally {
                flushed = written;
            }
        }
        if (last && !closed) {
            closed = true;
            file.close();
            pack.writeIndex(entries);
        }
        return closed;
    }
}
