package org.bowline.content.store;

import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkEncoding;

/**
 * The chunks that this host is receiving right now, so that it can pass them on before they are complete. A chunk
 * leaves this table only after it was stored, or has failed: who looks here first and then on the disk misses none.
 * Safe for use by any thread.
 */
public final class ArrivingChunks {
    // Guarded by this.
    private final Map<Digest, ArrivingChunk> chunks = new HashMap<>();
    private long changes;

    /** The first bytes of a chunk are about to be read. The caller closes the result. */
    public synchronized ArrivingChunk begin(Chunk chunk, ChunkEncoding encoding) {
        ArrivingChunk arriving = new ArrivingChunk(chunk, encoding, this::end);
        chunks.putIfAbsent(chunk.digest(), arriving);
        changed();
        return arriving;
    }

    private synchronized void end(ArrivingChunk arriving) {
        chunks.remove(arriving.chunk().digest(), arriving);
        changed();
    }

    private void changed() {
        changes++;
        notifyAll();
    }

    public synchronized Optional<ArrivingChunk> find(Digest digest) {
        return Optional.ofNullable(chunks.get(digest));
    }

    /** How often a chunk began or ended so far. */
    public synchronized long changes() {
        return changes;
    }

    /**
     * Waits until {@link #changes} is more than it was.
     *
     * @param deadline nano time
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

    /** Waits on a monitor that the caller holds; answers false if the deadline has passed already. */
    public static boolean await(Object monitor, long deadline) throws InterruptedIOException {
        long left = deadline - System.nanoTime();
        try {
            TimeUnit.NANOSECONDS.timedWait(monitor, left);
            return left > 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
