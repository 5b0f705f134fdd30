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
 * Chunks that one writer has stored and not yet noted elsewhere. The garbage collector spares them. They are forced to
 * the disk together, which takes a fraction of the time that single ones take. Safe for use by any thread.
 */
public final class ChunkBatch implements AutoCloseable {
    private final StoreLayout layout;
    private final ParallelForce force;
    private final Set<Digest> unforced;
    private final Consumer<ChunkBatch> closed;

    private final List<Chunk> chunks = new ArrayList<>(); // guarded by this

    /** @param unforced chunks that a power cut may still take; safe for use by any thread */
    ChunkBatch(StoreLayout layout, Set<Digest> unforced, ParallelForce force, Consumer<ChunkBatch> closed) {
        this.layout = layout;
        this.unforced = unforced;
        this.force = force;
        this.closed = closed;
    }

    synchronized void add(Chunk chunk) {
        chunks.add(chunk);
    }

    /** What was stored since the last {@link #forget}. */
    public synchronized List<Chunk> chunks() {
        return List.copyOf(chunks);
    }

    /**
     * Waits until the first {@code count} chunks are on the disk.
     *
     * @throws org.bowline.api.RefusedException {@code BEING_UPDATED} once the store was closed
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

    /** Forgets the first {@code count} chunks: they are on the disk, and noted elsewhere. */
    public synchronized void forget(int count) {
        chunks.subList(0, count).clear();
    }

    @Override
    public void close() {
        closed.accept(this);
    }
}
