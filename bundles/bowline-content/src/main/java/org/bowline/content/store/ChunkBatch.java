package org.bowline.content.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.bowline.content.chunk.Chunk;

/**
 * Chunks that a writer has stored but not yet recorded elsewhere. The garbage collector does not delete them.
 * Thread-safe.
 */
public final class ChunkBatch implements AutoCloseable {
    private final ChunkPacks packs;
    private final Consumer<ChunkBatch> closed;
    private final List<Chunk> chunks = new ArrayList<>(); // guarded by this

    ChunkBatch(ChunkPacks packs, Consumer<ChunkBatch> closed) {
        this.packs = packs;
        this.closed = closed;
    }

    synchronized void add(Chunk chunk) {
        chunks.add(chunk);
    }

    /** Returns the chunks that have been stored but not yet removed by {@link #forget}. */
    public synchronized List<Chunk> chunks() {
        return List.copyOf(chunks);
    }

    /**
     * Blocks until the first {@code count} chunks are on disk.
     *
     * @throws org.bowline.api.RefusedException {@code BEING_UPDATED} if the store is closed
     */
    public void force(int count) throws IOException {
        packs.requireOpen();
        packs.flush();
        if (!chunks().subList(0, count).stream().allMatch(packs::has)) { // another thread's flush failed
            throw new IOException("The disk lost recently written chunks");
        }
    }

    /** Removes the first {@code count} chunks. Call this after they have been flushed and recorded elsewhere. */
    public synchronized void forget(int count) {
        chunks.subList(0, count).clear();
    }

    @Override
    public void close() {
        closed.accept(this);
    }
}
