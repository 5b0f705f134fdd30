package org.bowline.api.transport;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;

/**
 * Reads a channel with one deadline for all reads together: a peer that sends a byte now and then would keep whoever
 * waits for it as long as it likes otherwise. One thread at a time.
 */
public final class DeadlineInput extends InputStream {
    private final Channel channel;
    private final Duration inAll;
    private final long end; // nanoTime

    /**
     * Begins now.
     *
     * @param inAll for all that will be read
     */
    public DeadlineInput(Channel channel, Duration inAll) {
        this.channel = channel;
        this.inAll = inAll;
        this.end = System.nanoTime() + inAll.toNanos();
    }

    @Override
    public int read(byte[] into, int off, int len) throws IOException {
        long left = end - System.nanoTime();
        if (left <= 0) {
            throw new SocketTimeoutException("timed out reading a complete message after " + inAll);
        }
        channel.readTimeout(Duration.ofMillis(left / 1_000_000 + 1)); // zero would wait for ever
        return channel.input().read(into, off, len);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
