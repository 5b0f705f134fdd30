package org.bowline.content.upload;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.bowline.base.thread.NamedThreads;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Digests;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.DiskContentStore;
import org.jspecify.annotations.Nullable;

/**
 * Hashes and stores the chunks of an upload on a second thread, while the calling thread reads and splits the input. At
 * most 8 MiB are queued. The chunks are flushed and recorded every 64 MiB, so a crash loses no more than that. Not
 * thread-safe.
 */
final class ChunkWriter implements AutoCloseable {
    private static final int MAX_WAITING = 8; // chunks of at most 1 MiB
    private static final long MAX_UNFORCED = 64L << 20; // bytes

    private final DiskContentStore store;
    private final UploadFiles files;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(new NamedThreads("bowline-content-upload"));
    private final ChunkList.Visitor stored;
    private final ChunkBatch batch;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private final Deque<byte[]> spareBuffers = new ConcurrentLinkedDeque<>(); // most recently used first

    // Used by the writing thread, and by the caller while nothing is being written.
    private long unforced;
    private long recorded;
    private long added;

    // The pending write for the most recent chunk. Chunks are written in order.
    private @Nullable Future<?> last;
    private volatile @Nullable IOException failed;

    /**
     * @param recorded the total size of the chunks that are already recorded
     * @param stored called for each chunk as soon as it can be read from the store
     */
    ChunkWriter(DiskContentStore store, UploadFiles files, long recorded, ChunkList.Visitor stored) {
        this.stored = stored;
        this.store = store;
        this.files = files;
        this.recorded = recorded;
        this.batch = store.batch();
    }

    /** Queues a chunk for writing. Blocks while the queue is full. */
    void put(byte[] bytes, int off, int len) throws IOException {
        check();
        waiting.acquireUninterruptibly();
        byte[] spare = spareBuffers.poll();
        byte[] own = spare != null && spare.length >= len ? spare : new byte[len];
        System.arraycopy(bytes, off, own, 0, len);
        last = thread.submit(() -> write(own, len));
    }

    private void write(byte[] bytes, int length) {
        try {
            if (failed == null) {
                Chunk chunk = new Chunk(Digests.digest(bytes, 0, length), length);
                if (store.chunks().put(chunk, bytes, batch)) {
                    added += length;
                }
                stored.visit(chunk);
                unforced += length;
                if (unforced >= MAX_UNFORCED) {
                    force();
                }
            }
        } catch (IOException e) {
            failed = e;
        } finally {
            spareBuffers.push(bytes);
            waiting.release();
        }
    }

    private void force() throws IOException {
        List<Chunk> chunks = batch.chunks();
        batch.force(chunks.size());
        files.append(chunks);
        batch.forget(chunks.size());
        recorded += unforced;
        unforced = 0;
    }

    /**
     * Waits until all chunks have been flushed and recorded, and returns their total size.
     *
     * @throws IOException if a chunk could not be stored; the preceding chunks are still recorded
     */
    long settle() throws IOException {
        await();
        if (unforced > 0) {
            force();
        }
        check();
        return recorded;
    }

    /** Returns the number of bytes that were new to the store. Call this after {@link #settle}. */
    long added() {
        return added;
    }

    private void await() throws IOException {
        Future<?> waiting = last;
        if (waiting == null) {
            return;
        }
        try {
            waiting.get();
        } catch (ExecutionException e) {
            throw new IOException("Cannot store a chunk of the upload", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while storing an upload");
        }
    }

    private void check() throws IOException {
        IOException cause = failed;
        if (cause != null) {
            throw cause;
        }
    }

    @Override
    public void close() {
        batch.close();
        thread.shutdown();
    }
}
