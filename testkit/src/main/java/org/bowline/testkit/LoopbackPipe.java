package org.bowline.testkit;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import org.bowline.base.io.BulkInputStream;
import org.bowline.base.io.BulkOutputStream;

/** One direction of a loopback channel, implemented as a bounded, blocking buffer. */
final class LoopbackPipe {
    private static final int CAPACITY = 64 << 10; // bytes

    private final Runnable beforeWriting;

    // Guarded by this.
    private final byte[] ring = new byte[CAPACITY];
    private int start;
    private int held;
    private boolean ended;
    private boolean broken;
    private long timeoutMillis;

    final InputStream input = new BulkInputStream() {

        @Override
        public int read(byte[] into, int off, int len) throws IOException {
            return len == 0 ? 0 : take(into, off, len);
        }

        @Override
        public int available() {
            return waiting();
        }
    };

    final OutputStream output = new BulkOutputStream() {

        @Override
        public void write(byte[] from, int off, int len) throws IOException {
            beforeWriting.run();
            put(from, off, len);
        }
    };

    /** @param beforeWriting called on the writing thread, with no lock held */
    LoopbackPipe(Runnable beforeWriting) {
        this.beforeWriting = beforeWriting;
    }

    /** Marks the end of the output. Buffered bytes can still be read. */
    synchronized void end() {
        ended = true;
        notifyAll();
    }

    /** Breaks the pipe, so that both ends fail. */
    synchronized void abort() {
        broken = true;
        notifyAll();
    }

    synchronized void timeout(long millis) {
        timeoutMillis = millis;
    }

    private synchronized int waiting() {
        return held;
    }

    private synchronized int take(byte[] into, int off, int len) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        while (held == 0) {
            if (broken) {
                throw new IOException("channel closed");
            }
            if (ended) {
                return -1;
            }
            await(timeoutMillis == 0 ? 0 : deadline - System.nanoTime());
        }
        int n = Math.min(len, held);
        int beforeWrap = Math.min(n, CAPACITY - start);
        System.arraycopy(ring, start, into, off, beforeWrap);
        System.arraycopy(ring, 0, into, off + beforeWrap, n - beforeWrap);
        start = (start + n) % CAPACITY;
        held -= n;
        notifyAll();
        return n;
    }

    private synchronized void put(byte[] from, int off, int len) throws IOException {
        for (int done = 0; done < len; ) {
            if (broken || ended) {
                throw new EOFException("channel closed");
            }
            if (held == CAPACITY) {
                await(0);
                continue;
            }
            int n = Math.min(len - done, CAPACITY - held);
            int end = (start + held) % CAPACITY;
            int beforeWrap = Math.min(n, CAPACITY - end);
            System.arraycopy(from, off + done, ring, end, beforeWrap);
            System.arraycopy(from, off + done + beforeWrap, ring, 0, n - beforeWrap);
            held += n;
            done += n;
            notifyAll();
        }
    }

    /** Waits for a change. A timeout of zero waits indefinitely. */
    @SuppressWarnings("WaitNotInLoop") // the loop is in the caller
    private void await(long nanos) throws IOException {
        if (nanos < 0) {
            throw new SocketTimeoutException("read timed out");
        }
        try {
            wait(nanos == 0 ? 0 : nanos / 1_000_000 + 1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
