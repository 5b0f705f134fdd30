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
 * Sends what is written at once, in packets. A write waits while the peer allows no more, and while too much is on its
 * way to the kernel: the peer alone says how large its window is, and one that reads nothing would else fill this
 * host's memory.
 */
final class SendStream extends BulkOutputStream {
    private static final Logger LOG = LoggerFactory.getLogger(SendStream.class);
    private static final Duration FOR_EVER = Duration.ofDays(3650);
    private static final int HEADER = 16; // bytes, rounded up
    private static final int MOST_ON_ITS_WAY = 256 << 10; // bytes
    private static final int MOST_PACKETS = 64; // whatever size the peer asks for

    private final Channel channel;
    private final Session session;
    private final RemoteWindow window;
    private final Runnable closer;
    private final SshFutureListener<IoWriteFuture> written = this::arrived;
    private final Object writing = new Object(); // one writer at a time

    // Guarded by this.
    private int onItsWay; // packets
    private boolean closed;

    private int mostPackets = 1; // guarded by writing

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
            mostPackets = Math.min(MOST_PACKETS, MOST_ON_ITS_WAY / packet);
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
            return (int) Math.min(Integer.MAX_VALUE, window.waitForSpace(FOR_EVER));
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (IOException e) {
            throw closed(e);
        }
    }

    private synchronized void awaitTurn() throws IOException {
        try {
            while (!closed && onItsWay >= mostPackets) {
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
            onItsWay++;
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
        onItsWay--;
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

    /** Ends every write, now and later. */
    void stop() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            window.close();
        } catch (IOException e) {
            LOG.debug("A window did not close well", e);
        }
    }
}
