package org.bowline.content.chunk;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Cuts a stream that may come in several parts. Holds at most 4 MiB; whatever the parts, the cuts are the same. Not
 * safe for use by several threads at once.
 */
public final class Chunker {
    private static final int BUFFER = 4 << 20; // bytes
    private static final int READ = 256 << 10; // bytes; what is read is hashed while it is in cache

    /** Takes what the chunker finds. The bytes are only valid during the call. */
    public interface Sink {
        /** Bytes as they came in, in order. */
        void read(byte[] bytes, int off, int len) throws IOException;

        /** One whole chunk. */
        void chunk(byte[] bytes, int off, int len) throws IOException;
    }

    private final byte[] buffer = new byte[BUFFER];
    private Cutter cutter;
    private int start;
    private int end;

    /** Begins a content; its first bytes decide how it is cut. */
    public Chunker() {
        this(new Cutter());
    }

    /** Goes on with a content where that cutter stands. If a sink fails to take a chunk, the cutter has passed it. */
    public Chunker(Cutter cutter) {
        this.cutter = cutter;
    }

    /** How the content was cut; after {@link #finish}. */
    public ChunkingParameters cutting() {
        return cutter.cutting();
    }

    /** Takes in the bytes after the last cut, without telling a sink that they were read. */
    public void restore(byte[] bytes) {
        System.arraycopy(bytes, 0, buffer, end, bytes.length);
        end += bytes.length;
    }

    /** Reads the stream to its end and hands out every chunk that is certain. */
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

    /** Hands out what is left: the content ends here. */
    public void finish(Sink sink) throws IOException {
        while (end > start) {
            cut(sink);
        }
    }

    /** Begins another content, without the cost of another buffer. */
    public void reset() {
        cutter = new Cutter();
        start = 0;
        end = 0;
    }

    /** The bytes after the last cut. */
    public byte[] tail() {
        return Arrays.copyOfRange(buffer, start, end);
    }

    private void cut(Sink sink) throws IOException {
        int length = cutter.cut(buffer, start, end);
        sink.chunk(buffer, start, length);
        start += length;
    }
}
