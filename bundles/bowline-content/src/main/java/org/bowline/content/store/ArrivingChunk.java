package org.bowline.content.store;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.function.Consumer;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkEncoding;

/**
 * The bytes of one chunk as they come from another host. One thread receives them; any number of others may pass them
 * on meanwhile.
 */
public final class ArrivingChunk implements AutoCloseable {
    private final Chunk chunk;
    private final ChunkEncoding encoding;
    private final Consumer<ArrivingChunk> closed;
    private final byte[] bytes; // an encoding is never longer than the chunk

    // Written under this, by the receiving thread alone.
    private int filled;
    private boolean verified;
    private boolean ended;

    ArrivingChunk(Chunk chunk, ChunkEncoding encoding, Consumer<ArrivingChunk> closed) {
        this.chunk = chunk;
        this.encoding = encoding;
        this.closed = closed;
        this.bytes = new byte[chunk.length()];
    }

    public Chunk chunk() {
        return chunk;
    }

    public ChunkEncoding encoding() {
        return encoding;
    }

    /** The buffer itself; its first {@link #filled} bytes do not change any more. */
    public byte[] bytes() {
        return bytes;
    }

    public synchronized int filled() {
        return filled;
    }

    /** Reads the next bytes; answers false, and reads nothing, if the chunk cannot have that many. */
    public boolean receive(DataInputStream in, int length) throws IOException {
        if (length > bytes.length - filled) {
            return false;
        }
        in.readFully(bytes, filled, length);
        synchronized (this) {
            filled += length;
            notifyAll();
        }
        return true;
    }

    /** All bytes are here, and they have the chunk's digest. */
    public synchronized void verified() {
        verified = true;
        ended = true;
        notifyAll();
    }

    public synchronized boolean isVerified() {
        return verified;
    }

    /**
     * Waits until there are more bytes than the caller has seen, or none will follow.
     *
     * @param deadline nano time
     * @return how many bytes there are now
     */
    public synchronized int awaitMore(int seen, long deadline) throws InterruptedIOException {
        boolean inTime = true;
        while (filled == seen && !ended && inTime) {
            inTime = ArrivingChunks.await(this, deadline);
        }
        return filled;
    }

    /** The chunk is stored, or given up. */
    @Override
    public void close() {
        closed.accept(this);
        synchronized (this) {
            ended = true;
            notifyAll();
        }
    }
}
