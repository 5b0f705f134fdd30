package org.bowline.transport.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.PublicKey;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.ExpectedPeer;
import org.bowline.base.io.BulkInputStream;
import org.bowline.base.io.BulkOutputStream;

/**
 * One established TLS connection.
 *
 * <p>{@link #close} closes the underlying TCP socket immediately, because closing the TLS socket would block behind a
 * stalled writer. No {@code close_notify} is sent, so the end of the input does not prove that all data arrived, and
 * protocols must send explicit lengths.
 */
final class TlsChannel implements Channel {
    /** The maximum number of bytes per TLS read or write. The platform's cipher is slow with much larger buffers. */
    private static final int MAX_CALL_SIZE = 64 << 10;

    final BufferedSocket raw;
    private final HostId peer;
    private final byte[] peerKey;
    private final String protocol;
    private final Endpoint remote;
    private final Duration connectTime;
    private final InputStream tlsIn;
    private final OutputStream tlsOut;
    private final Input input = new Input();
    private final Output output = new Output();
    private final Consumer<TlsChannel> onClose;
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * Wraps an established connection.
     *
     * @param raw the socket underneath {@code tls}
     * @param tls a socket whose handshake is complete
     * @param connectTime zero for an incoming connection
     * @param onClose called once, on the closing thread
     * @throws IOException if the connection is already closed
     */
    TlsChannel(BufferedSocket raw, SSLSocket tls, Duration connectTime, Consumer<TlsChannel> onClose)
            throws IOException {
        PublicKey key = tls.getSession().getPeerCertificates()[0].getPublicKey();
        this.raw = raw;
        this.connectTime = connectTime;
        this.onClose = onClose;
        peer = HostId.of(key);
        peerKey = key.getEncoded();
        protocol = tls.getApplicationProtocol();
        remote = new Endpoint(TlsTransport.NAME, IpLiteral.of(raw.getInetAddress()), raw.getPort());
        tlsIn = tls.getInputStream();
        tlsOut = tls.getOutputStream();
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
        return connectTime;
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public void readTimeout(Duration timeout) throws IOException {
        long millis = timeout.isZero() ? 0 : Math.max(1, timeout.toMillis());
        raw.setSoTimeout((int) Math.min(Integer.MAX_VALUE, millis));
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            TlsTransport.close(raw);
            onClose.accept(this);
        }
    }

    @Override
    public String toString() {
        return protocol + " with " + peer + " at " + remote;
    }

    private void requireOpen() throws IOException {
        if (closed.get()) {
            throw new IOException("the channel " + this + " is closed");
        }
    }

    private final class Input extends BulkInputStream {
        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            requireOpen();
            try {
                int count = tlsIn.read(into, offset, Math.min(length, MAX_CALL_SIZE));
                if (count < 0) {
                    requireOpen();
                }
                return count;
            } catch (SSLHandshakeException e) {
                throw ExpectedPeer.refused(peer, protocol, e);
            }
        }

        @Override
        public int available() throws IOException {
            requireOpen();
            return tlsIn.available();
        }

        @Override
        public void close() {
            TlsChannel.this.close();
        }
    }

    private final class Output extends BulkOutputStream {
        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
            for (int done = 0; done < length; done += MAX_CALL_SIZE) {
                requireOpen();
                raw.writeThrough(tlsOut, from, offset + done, Math.min(MAX_CALL_SIZE, length - done));
            }
        }

        @Override
        public void flush() throws IOException {
            requireOpen();
            tlsOut.flush();
        }

        @Override
        public void close() {
            TlsChannel.this.close();
        }
    }
}
