package org.bowline.content.upload;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.bowline.api.RefusedException;
import org.jspecify.annotations.Nullable;

/**
 * The data of an upload as it arrives from the client. Another thread may abort the stream, even during a blocked read.
 * The reader is interrupted only while it waits for the client, because an interrupt elsewhere would close files.
 */
final class SenderStream extends FilterInputStream {
    /** The minimum number of bytes that a client must send per {@link #WINDOW}, equivalent to 16 KiB/s. */
    static final int MIN_BYTES = 160 << 10; // bytes

    static final Duration WINDOW = Duration.ofSeconds(10);

    private final LongSupplier nanoTime;

    // Guarded by this.
    private @Nullable Thread reader; // set while a thread is waiting for the client
    private @Nullable RefusedException ended;
    private long since; // monotonic time at which the reader began to wait
    private long waited; // nanoseconds spent waiting since the client last reached MIN_BYTES
    private int received; // bytes received during that time
    private long count;

    SenderStream(InputStream in, LongSupplier nanoTime) {
        super(in);
        this.nanoTime = nanoTime;
    }

    /** Makes every read fail with the given exception, including one that is currently blocked. */
    synchronized void end(RefusedException reason) {
        if (ended == null) {
            ended = reason;
            if (reader != null) {
                reader.interrupt();
            }
        }
    }

    synchronized void throwIfAborted() throws RefusedException {
        if (ended != null) {
            throw ended;
        }
    }

    synchronized boolean isEnded() {
        return ended != null;
    }

    /**
     * Returns whether the client is so slow that it should yield its slot. Time spent on local disk I/O is excluded.
     */
    synchronized boolean isSlow() {
        long now = reader == null ? 0 : nanoTime.getAsLong() - since;
        return waited + now >= WINDOW.toNanos();
    }

    /** Returns the number of bytes received. */
    synchronized long count() {
        return count;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int off, int len) throws IOException {
        begin();
        int length = 0;
        try {
            length = in.read(into, off, len);
        } finally {
            done(Math.max(0, length));
        }
        return length;
    }

    private synchronized void begin() throws RefusedException {
        throwIfAborted();
        reader = Thread.currentThread();
        since = nanoTime.getAsLong();
    }

    private synchronized void done(int length) throws RefusedException {
        reader = null;
        count += length;
        received += length;
        waited += nanoTime.getAsLong() - since;
        if (received >= MIN_BYTES) {
            received = 0;
            waited = 0;
        }
        if (ended != null) {
            Thread.interrupted(); // clear the interrupt, which was meant only for this read
            throw ended;
        }
    }
}
