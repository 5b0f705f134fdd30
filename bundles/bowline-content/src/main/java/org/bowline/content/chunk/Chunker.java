package org.bowline.content.chunk;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Splits a stream into chunks, buffering at most 4 MiB. The chunk boundaries are the same whether the stream arrives
 * whole or in several parts. Not thread-safe.
 */
public final class Chunker {
    private static final int BUFFER = 4 << 20; // bytes
    private static final int READ = 256 << 10; // bytes; small enough to be hashed while still in the CPU cache

    /** Receives the chunker's output. The buffers are valid only during the call. */
    public interface Sink {
        /** Receives the input bytes in order, as they are read. */
        void read(byte[] bytes, int off, int len) throws IOException;

        /** Receives one complete chunk. */
        void chunk(byte[] bytes, int off, int len) throws IOException;
    }

    private final byte[] buffer = new byte[BUFFER];
    private Cutter cutter;
    private int start;
    private int end;

    /** Starts a new content item. Its first bytes determine the chunking parameters. */
    public Chunker() {
        this(new Cutter());
    }

    /** Resumes chunking at the cutter's position. The cutter advances past a chunk even if the sink rejects it. */
    public Chunker(Cutter cutter) {
        this.cutter = cutter;
    }

    /** Returns the chunking parameters that were used. Call this after {@link #finish}. */
    public ChunkingParameters chunking() {
        return cutter.chunking();
    }

    /** Restores the bytes after the last chunk boundary, without passing them to {@link Sink#read}. */
    public void restore(byte[] bytes) {
        System.arraycopy(bytes, 0, buffer, end, bytes.length);
        end += bytes.length;
    }

    /** Reads the stream to its end, and emits every chunk whose boundary no longer depends on further input. */
    public void feed(InputStream in, Sink sink) throws IOException {
        while (true) {
            while (end - start >= ChunkingParameters.MAX_CHUNK) {
                cut(sink);
            }
            if (BUFFER - end < READ) {
                System.arraycopy(buffer, start, buffer, 0, end - start);
                end -= start;
                start = 0;
            }
            int n = in.read(buffer, end, Math.min(READ, BUFFER - end));
            if (n < 0) {
                return;
            }
            sink.read(buffer, end, n);
            end += n;
        }
    }

    /** Emits the remaining chunks at the end of the content. */
    public void finish(Sink sink) throws IOException {
        while (end > start) {
            cut(sink);
        }
    }

    /** Starts a new content item, reusing the buffer. */
    public void reset() {
        cutter = new Cutter();
        start = 0;
        end = 0;
    }

    /** Returns the bytes after the last chunk boundary. */
    public byte[] tail() {
        return Arrays.copyOfRange(buffer, start, end);
    }

    private void cut(Sink sink) throws IOException {
        int length = cutter.cut(buffer, start, end);
        sink.chunk(buffer, start, length);
        start += length;
    }
}
