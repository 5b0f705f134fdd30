package org.bowline.api.transport;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;

/**
 * Reads from a channel with a single deadline for all reads. With only a per-read timeout, a peer could block the
 * reader indefinitely by sending one byte at a time. Not thread-safe.
 */
public final class DeadlineInput extends InputStream {
    private final Channel channel;
    private final Duration timeout;
    private final long deadline; // in System.nanoTime() units

    /**
     * Creates the stream and starts the timer.
     *
     * @param timeout the total time allowed for all reads
     */
    public DeadlineInput(Channel channel, Duration timeout) {
        this.channel = channel;
        this.timeout = timeout;
        this.deadline = System.nanoTime() + timeout.toNanos();
    }

    @Override
    public int read(byte[] buffer, int off, int len) throws IOException {
        long remaining = deadline - System.nanoTime();
        if (remaining <= 0) {
            throw new SocketTimeoutException("timed out reading a complete message after " + timeout);
        }
        channel.readTimeout(Duration.ofMillis(remaining / 1_000_000 + 1)); // zero would disable the timeout
        return channel.input().read(buffer, off, len);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
