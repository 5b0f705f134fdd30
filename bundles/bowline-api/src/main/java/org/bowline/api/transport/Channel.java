package org.bowline.api.transport;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A byte stream to an authenticated peer, labelled with a protocol name. The code that opens or accepts a channel must
 * close it.
 *
 * <p>One thread may read while another writes. Any thread may call {@link #close}, which makes pending reads and writes
 * fail with an {@link IOException}.
 */
@ProviderType
public interface Channel extends Closeable {
    /**
     * Returns whether the text is a valid protocol name.
     *
     * @since 1.2
     */
    static boolean isProtocol(String name) {
        return name.matches("[a-z][a-z0-9-]{0,30}/[1-9]\\d{0,3}");
    }

    /** Returns the id of the peer, which was authenticated by its key during the handshake. */
    HostId peer();

    /** Returns the peer's public key as a DER SubjectPublicKeyInfo. */
    byte[] peerKey();

    /** Returns the protocol name and major version, such as {@code feed/1}. */
    String protocol();

    /** Returns the peer's address, as seen from this host. */
    Endpoint remote();

    /**
     * Returns how long it took to establish the TCP connection. This measures one round trip regardless of the peer's
     * load, because the peer's kernel handles the TCP handshake. Returns zero for an incoming connection, or if the
     * transport does not measure it.
     *
     * @since 1.3
     */
    default Duration connectTime() {
        return Duration.ZERO;
    }

    /** Returns the input stream. Reads block until data arrives or the {@link #readTimeout} expires. */
    InputStream input();

    /**
     * Returns the output stream. Writes block while the peer is not reading. The stream buffers at most one record, so
     * write whole frames.
     */
    OutputStream output();

    /**
     * Sets the timeout for subsequent reads; zero means no timeout. A read that times out throws
     * {@link java.net.SocketTimeoutException}.
     */
    void readTimeout(Duration timeout) throws IOException;

    /**
     * Reports how many bytes of the peer's messages are currently held in memory, replacing the previous value. The
     * peers module limits the total across all hosts. When the limit is exceeded, it closes one of the channels to the
     * host that is using the most memory.
     *
     * @throws IOException if this channel is evicted or already closed
     * @since 1.1
     */
    default void reportBufferedBytes(int bytes) throws IOException {
        // Transports do no accounting; the peers module does it for all of them.
    }

    @Override
    void close();
}
