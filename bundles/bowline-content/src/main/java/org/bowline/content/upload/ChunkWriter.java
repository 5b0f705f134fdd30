package org.bowline.content.upload;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Arrays;
import java.util.List;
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
 * Hashes and stores the chunks of an upload on a second thread, while the first one reads and cuts. At most 8 MiB wait
 * for it. After every 64 MiB it forces the chunks to the disk and notes them, so that a crash loses no more than that.
 * One caller at a time.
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

    // Used by the writing thread, and by the caller while nothing is being written.
    private long unforced;
    private long noted;
    private long added;

    // Of the last chunk; all others are written before it.
    private @Nullable Future<?> last;
    private volatile @Nullable IOException failed;

    /**
     * @param noted bytes of the chunks that are noted already
     * @param stored called for each chunk as soon as it can be read from the store
     */
    ChunkWriter(DiskContentStore store, UploadFiles files, long noted, ChunkList.Visitor stored) {
        this.stored = stored;
        this.store = store;
        this.files = files;
        this.noted = noted;
        this.batch = store.batch();
    }

    /** Hands a chunk over; waits while too many others wait. */
    void put(byte[] bytes, int off, int len) throws IOException {
        check();
        byte[] own = Arrays.copyOfRange(bytes, off, off + len);
        waiting.acquireUninterruptibly();
        last = thread.submit(() -> write(own));
    }

    private void write(byte[] bytes) {
        try {
            if (failed == null) {
                Chunk chunk = new Chunk(Digests.digest(bytes, 0, bytes.length), bytes.length);
                if (store.chunks().put(chunk, bytes, batch)) {
                    added += bytes.length;
                }
                stored.visit(chunk);
                unforced += bytes.length;
                if (unforced >= MAX_UNFORCED) {
                    force();
                }
            }
        } catch (IOException e) {
            failed = e;
        } finally {
            waiting.release();
        }
    }

    private void force() throws IOException {
        List<Chunk> chunks = batch.chunks();
        batch.force(chunks.size());
        files.append(chunks);
        batch.forget(chunks.size());
        noted += unforced;
        unforced = 0;
    }

    /**
     * Waits until all chunks are on the disk and noted; answers how many bytes they have.
     *
     * @throws IOException if a chunk could not be stored; those before it are noted
     */
    long settle() throws IOException {
        await();
        if (unforced > 0) {
            force();
        }
        check();
        return noted;
    }

    /** Bytes that the store did not have; after {@link #settle}. */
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
            throw new IOException("a chunk could not be stored", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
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
