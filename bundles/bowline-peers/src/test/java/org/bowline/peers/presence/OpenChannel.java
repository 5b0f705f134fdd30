package org.bowline.peers.presence;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;

/** A channel whose peer sends nothing and accepts writes only when the test allows it. */
public final class OpenChannel implements Channel {
    final AtomicInteger writes = new AtomicInteger(); // the number of writes started
    final Semaphore allowed = new Semaphore(0); // one permit per write
    private final HostId peer;
    private final int last;
    private final CountDownLatch closed = new CountDownLatch(1);

    public OpenChannel(HostId peer) {
        this(peer, -1);
    }

    /** @param last the value that a read returns once the channel is closed */
    public OpenChannel(HostId peer, int last) {
        this.peer = peer;
        this.last = last;
    }

    @Override
    public HostId peer() {
        return peer;
    }

    @Override
    public byte[] peerKey() {
        return new byte[0];
    }

    @Override
    public String protocol() {
        return HeartbeatPresence.PROTOCOL;
    }

    @Override
    public Endpoint remote() {
        return new Endpoint("test", "192.0.2.1", 1);
    }

    @Override
    public InputStream input() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                try {
                    closed.await();
                    return last;
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
        };
    }

    @Override
    public OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] from, int off, int len) throws IOException {
                writes.incrementAndGet();
                try {
                    allowed.acquire();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
        };
    }

    @Override
    public void readTimeout(Duration timeout) {
        // the peer never sends anything
    }

    @Override
    public void close() {
        closed.countDown();
        allowed.release(1000);
    }
}
