package org.bowline.transport.ssh;

import java.io.IOException;
import java.time.Duration;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.channel.RemoteWindow;
import org.apache.sshd.common.future.SshFutureListener;
import org.apache.sshd.common.io.IoWriteFuture;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.buffer.Buffer;
import org.bowline.base.io.BulkOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends data as packets as soon as it is written. A write blocks while the peer's window is full, or while too much
 * data is queued for the kernel. The second limit is needed because the peer chooses its window size, so a peer that
 * never reads could otherwise exhaust this host's memory.
 */
final class SendStream extends BulkOutputStream {
    private static final Logger LOG = LoggerFactory.getLogger(SendStream.class);
    private static final Duration NO_TIMEOUT = Duration.ofDays(3650);
    private static final int HEADER = 16; // bytes, rounded up
    private static final int MAX_BYTES_IN_FLIGHT = 256 << 10; // bytes
    private static final int MAX_PACKETS_IN_FLIGHT = 64; // regardless of the packet size that the peer requests

    private final Channel channel;
    private final Session session;
    private final RemoteWindow window;
    private final Runnable closer;
    private final SshFutureListener<IoWriteFuture> written = this::arrived;
    private final Object writing = new Object(); // one writer at a time

    // Guarded by this.
    private int inFlight; // packets
    private boolean closed;

    private int maxPackets = 1; // guarded by writing

    /** @param closer closes the channel, and calls {@link #stop} */
    SendStream(Channel channel, Runnable closer) {
        this.channel = channel;
        this.closer = closer;
        this.session = channel.getSession();
        this.window = channel.getRemoteWindow();
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
        synchronized (writing) {
            int packet = (int) Math.min(SshProfile.PACKET, window.getPacketSize());
            maxPackets = Math.min(MAX_PACKETS_IN_FLIGHT, MAX_BYTES_IN_FLIGHT / packet);
            int done = 0;
            while (done < length) {
                awaitTurn();
                int size = Math.min(length - done, Math.min(packet, space()));
                window.consume(size);
                send(from, offset + done, size);
                done += size;
            }
        }
    }

    private int space() throws IOException {
        try {
            return (int) Math.min(Integer.MAX_VALUE, window.waitForSpace(NO_TIMEOUT));
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (IOException e) {
            throw closed(e);
        }
    }

    private synchronized void awaitTurn() throws IOException {
        try {
            while (!closed && inFlight >= maxPackets) {
                wait();
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
        if (closed) {
            throw closed(null);
        }
    }

    private void send(byte[] from, int offset, int length) throws IOException {
        Buffer packet = session.createBuffer(SshConstants.SSH_MSG_CHANNEL_DATA, length + HEADER);
        packet.putUInt(channel.getRecipient());
        packet.putBytes(from, offset, length);
        synchronized (this) {
            inFlight++;
        }
        boolean sent = false;
        try {
            session.writePacket(packet).addListener(written);
            sent = true;
        } finally {
            if (!sent) {
                stop();
            }
        }
    }

    private synchronized void arrived(IoWriteFuture future) {
        inFlight--;
        notifyAll();
    }

    private static IOException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new IOException("interrupted while writing", e);
    }

    private static IOException closed(@Nullable IOException cause) {
        return new IOException("the channel is closed", cause);
    }

    @Override
    public synchronized void flush() throws IOException {
        if (closed) {
            throw closed(null);
        }
    }

    @Override
    public void close() {
        closer.run();
    }

    /** Causes all current and future writes to fail. */
    void stop() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            window.close();
        } catch (IOException e) {
            LOG.debug("Failed to close a channel window", e);
        }
    }
}
