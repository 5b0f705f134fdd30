package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;

/**
 * Chunks that a writer has stored but not yet recorded elsewhere. The garbage collector does not delete them. They are
 * flushed to disk together, which is much faster than flushing them one by one. Thread-safe.
 */
public final class ChunkBatch implements AutoCloseable {
    private final StoreLayout layout;
    private final ParallelForce force;
    private final Set<Digest> unforced;
    private final Consumer<ChunkBatch> closed;

    private final List<Chunk> chunks = new ArrayList<>(); // guarded by this

    /** @param unforced a thread-safe set of the chunks that have not been flushed to disk yet */
    ChunkBatch(StoreLayout layout, Set<Digest> unforced, ParallelForce force, Consumer<ChunkBatch> closed) {
        this.layout = layout;
        this.unforced = unforced;
        this.force = force;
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
     * Flushes the first {@code count} chunks to disk.
     *
     * @throws org.bowline.api.RefusedException {@code BEING_UPDATED} if the store is closed
     */
    public void force(int count) throws IOException {
        Set<Path> files = new LinkedHashSet<>();
        Set<Path> directories = new LinkedHashSet<>();
        List<Chunk> first = chunks().subList(0, count);
        for (Chunk chunk : first) {
            Path file = layout.chunk(chunk.digest());
            files.add(file);
            directories.add(file.getParent());
            directories.add(layout.chunks());
        }
        force.all(files);
        force.all(directories);
        first.forEach(chunk -> unforced.remove(chunk.digest()));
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
