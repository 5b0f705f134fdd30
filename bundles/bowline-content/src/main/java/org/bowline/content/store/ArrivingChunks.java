package org.bowline.content.store;

import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkEncoding;

/**
 * The chunks that this host is currently receiving, so that it can forward them before they are complete. A chunk is
 * removed only after it has been stored or has failed, so a reader that checks this table before the disk never misses
 * one. Thread-safe.
 */
public final class ArrivingChunks {
    // Guarded by this.
    private final Map<Digest, ArrivingChunk> chunks = new HashMap<>();
    private final Set<ArrivingChunk> shared = new HashSet<>(); // other threads may read their buffers at any time
    private byte[] spareBuffer = {};
    private long changes;

    /**
     * Registers a chunk that is about to be received. The caller closes the result, and must not use its buffer
     * afterwards.
     */
    public synchronized ArrivingChunk begin(Chunk chunk, ChunkEncoding encoding) {
        byte[] buffer = spareBuffer.length >= chunk.length() ? spareBuffer : new byte[chunk.length()];
        spareBuffer = new byte[0];
        ArrivingChunk arriving = new ArrivingChunk(chunk, encoding, buffer, this::end);
        chunks.putIfAbsent(chunk.digest(), arriving);
        changed();
        return arriving;
    }

    private synchronized void end(ArrivingChunk arriving) {
        if (chunks.remove(arriving.chunk().digest(), arriving) && !shared.remove(arriving)) {
            spareBuffer = arriving.bytes();
        }
        changed();
    }

    private void changed() {
        changes++;
        notifyAll();
    }

    public synchronized Optional<ArrivingChunk> find(Digest digest) {
        Optional<ArrivingChunk> found = Optional.ofNullable(chunks.get(digest));
        found.ifPresent(shared::add);
        return found;
    }

    /** Returns a counter that increases whenever a chunk is added or removed. */
    public synchronized long changes() {
        return changes;
    }

    /**
     * Waits until {@link #changes} differs from {@code seen}.
     *
     * @param deadline a {@link System#nanoTime} value
     * @return false if the deadline has passed
     */
    public synchronized boolean awaitChange(long seen, long deadline) throws InterruptedIOException {
        while (changes == seen) {
            if (!await(this, deadline)) {
                return false;
            }
        }
        return deadline - System.nanoTime() > 0;
    }

    /** Waits on a monitor that the caller holds. Returns false if the deadline had already passed. */
    public static boolean await(Object monitor, long deadline) throws InterruptedIOException {
        long left = deadline - System.nanoTime();
        try {
            TimeUnit.NANOSECONDS.timedWait(monitor, left);
            return left > 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for a chunk");
        }
    }
}
