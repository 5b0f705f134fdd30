package org.bowline.transport.ssh;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.security.PublicKey;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.sshd.common.session.Session;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.transport.Channel;
import org.bowline.base.connection.ConnectionDeadlines.Deadline;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An SSH connection and its single channel.
 *
 * <p>{@link #close} returns immediately. The TCP connection is closed once the peer has received the pending data or a
 * timeout expires ({@link SshThreads#closeAfterFlush}). Reaching the end of the input therefore does not prove that all
 * data arrived, so protocols must send explicit lengths.
 */
final class SshChannel implements Channel {
    private static final Logger LOG = LoggerFactory.getLogger(SshChannel.class);

    final Session session;
    private final SshThreads threads;
    private final HostId peer;
    private final byte[] peerKey;
    private final String protocol;
    private final Endpoint remote;
    private final ReceiveBuffer input;
    private final SendStream output;
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * Wraps an open channel.
     *
     * @param stream the session's only channel
     * @param key the peer's authenticated key
     */
    SshChannel(org.apache.sshd.common.channel.Channel stream, String protocol, PublicKey key, SshThreads threads) {
        session = stream.getSession();
        this.threads = threads;
        this.protocol = protocol;
        peer = HostId.of(key);
        peerKey = key.getEncoded();
        InetSocketAddress there = (InetSocketAddress) session.getIoSession().getRemoteAddress();
        remote = new Endpoint(SshTransport.NAME, IpLiteral.of(there.getAddress()), there.getPort());
        input = new ReceiveBuffer(stream.getLocalWindow(), this::close);
        output = new SendStream(stream, this::close);
        session.addCloseFutureListener(future -> ended());
    }

    /** Called when the connection has closed. */
    private void ended() {
        input.end();
        output.stop();
    }

    @Override
    public HostId peer() {
        return peer;
    }

    @Override
    public byte[] peerKey() {
        return peerKey.clone();
    }

    @Override
    public String protocol() {
        return protocol;
    }

    @Override
    public Endpoint remote() {
        return remote;
    }

    @Override
    public Duration connectTime() {
        return session instanceof DialledSession dialled ? dialled.connectTime() : Duration.ZERO;
    }

    @Override
    public ReceiveBuffer input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public void readTimeout(Duration timeout) throws IOException {
        input.timeout(timeout);
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        input.stop();
        output.stop();
        try {
            Deadline deadline = threads.closeAfterFlush(session, peer);
            session.addCloseFutureListener(future -> deadline.close());
            session.getIoSession().shutdownOutputStream();
        } catch (IOException e) {
            LOG.debug("{} closed before all data was sent", this, e);
            session.close(true);
        }
    }

    @Override
    public String toString() {
        return protocol + " with " + peer + " at " + remote;
    }
}
