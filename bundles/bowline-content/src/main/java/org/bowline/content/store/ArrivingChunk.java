package org.bowline.content.store;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.function.Consumer;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkEncoding;

/**
 * A chunk that is being received from another host. One thread receives it, while any number of others may forward it
 * concurrently.
 */
public final class ArrivingChunk implements AutoCloseable {
    private final Chunk chunk;
    private final ChunkEncoding encoding;
    private final Consumer<ArrivingChunk> closed;
    private final byte[] bytes; // the encoded form is never longer than the chunk

    // Written only by the receiving thread, while holding this lock.
    private int filled;
    private boolean verified;
    private boolean ended;

    ArrivingChunk(Chunk chunk, ChunkEncoding encoding, byte[] buffer, Consumer<ArrivingChunk> closed) {
        this.chunk = chunk;
        this.encoding = encoding;
        this.closed = closed;
        this.bytes = buffer;
    }

    public Chunk chunk() {
        return chunk;
    }

    public ChunkEncoding encoding() {
        return encoding;
    }

    /**
     * Returns the internal buffer. It may be longer than the chunk. Its first {@link #filled} bytes will not change.
     */
    public byte[] bytes() {
        return bytes;
    }

    public synchronized int filled() {
        return filled;
    }

    /** Reads the next bytes. Returns false without reading if they would exceed the chunk's length. */
    public boolean receive(DataInputStream in, int length) throws IOException {
        if (length > chunk.length() - filled) {
            return false;
        }
        in.readFully(bytes, filled, length);
        synchronized (this) {
            filled += length;
            notifyAll();
        }
        return true;
    }

    /** Marks the chunk as complete and verified against its digest. */
    public synchronized void verified() {
        verified = true;
        ended = true;
        notifyAll();
    }

    public synchronized boolean isVerified() {
        return verified;
    }

    /**
     * Waits until more than {@code seen} bytes are available, or no more will arrive.
     *
     * @param deadline a {@link System#nanoTime} value
     * @return the number of bytes available
     */
    public synchronized int awaitMore(int seen, long deadline) throws InterruptedIOException {
        boolean inTime = true;
        while (filled == seen && !ended && inTime) {
            inTime = ArrivingChunks.await(this, deadline);
        }
        return filled;
    }

    /** Called once the chunk has been stored or abandoned. */
    @Override
    public void close() {
        closed.accept(this);
        synchronized (this) {
            ended = true;
            notifyAll();
        }
    }
}
