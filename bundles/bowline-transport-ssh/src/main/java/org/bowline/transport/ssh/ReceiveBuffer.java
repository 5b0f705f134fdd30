package org.bowline.transport.ssh;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.common.channel.LocalWindow;
import org.bowline.base.io.BulkInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ring buffer for the bytes that a channel has received but that have not been read yet. The buffer never grows
 * beyond the window granted to the peer, however small the packets are.
 */
final class ReceiveBuffer extends BulkInputStream {
    private static final Logger LOG = LoggerFactory.getLogger(ReceiveBuffer.class);
    private static final int INITIAL_SIZE = 4 << 10; // bytes

    private final LocalWindow window;
    private final Runnable closer;

    // Guarded by this.
    private byte[] ring = new byte[INITIAL_SIZE];
    private int begin;
    private int count;
    private boolean ended;
    private boolean closed;

    private volatile long timeoutNanos; // 0 means no timeout

    /** @param closer closes the channel, and calls {@link #stop} */
    ReceiveBuffer(LocalWindow window, Runnable closer) {
        this.window = window;
        this.closer = closer;
    }

    void timeout(Duration timeout) {
        timeoutNanos = timeout.toNanos();
    }

    /** Appends received bytes. Never blocks, because the window limits how much can arrive. */
    synchronized void receive(byte[] from, int offset, int length) {
        if (closed) {
            return;
        }
        growBy(length);
        int end = (begin + count) % ring.length;
        int first = Math.min(length, ring.length - end);
        System.arraycopy(from, offset, ring, end, first);
        System.arraycopy(from, offset + first, ring, 0, length - first);
        count += length;
        notifyAll();
    }

    private void growBy(int length) {
        int size = ring.length;
        while (size < count + length) {
            size *= 2;
        }
        if (size > ring.length) {
            byte[] larger = new byte[size];
            take(larger, 0, count, begin);
            ring = larger;
            begin = 0;
        }
    }

    private void take(byte[] into, int offset, int length, int from) {
        int first = Math.min(length, ring.length - from);
        System.arraycopy(ring, from, into, offset, first);
        System.arraycopy(ring, 0, into, offset + first, length - first);
    }

    /** Marks the end of the input. */
    synchronized void end() {
        ended = true;
        notifyAll();
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        int taken;
        synchronized (this) {
            await();
            taken = Math.min(length, count);
            take(into, offset, taken, begin);
            begin = (begin + taken) % ring.length;
            count -= taken;
        }
        if (taken == 0) {
            return -1;
        }
        releaseWindow(taken);
        return taken;
    }

    private void await() throws IOException {
        long timeout = timeoutNanos;
        long deadline = System.nanoTime() + timeout;
        try {
            while (count == 0 && !ended && !closed) {
                long left = deadline - System.nanoTime();
                if (timeout == 0) {
                    wait();
                } else if (left <= 0) {
                    throw new SocketTimeoutException(
                            "no data received for " + TimeUnit.NANOSECONDS.toMillis(timeout) + " ms");
                } else {
                    TimeUnit.NANOSECONDS.timedWait(this, left);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while reading", e);
        }
        requireOpen();
    }

    /** Grows the peer's window by the number of bytes consumed. */
    private void releaseWindow(int bytes) {
        try {
            if (window.isOpen()) {
                window.release(bytes);
            }
        } catch (IOException e) {
            LOG.debug("The peer has disconnected; buffered data can still be read", e);
        }
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the channel is closed");
        }
    }

    @Override
    public synchronized int available() throws IOException {
        requireOpen();
        return count;
    }

    @Override
    public void close() {
        closer.run();
    }

    /** Causes all current and future reads to fail. */
    synchronized void stop() {
        closed = true;
        ring = new byte[0];
        count = 0;
        notifyAll();
    }
}
