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
 * A byte stream to one proven peer, labelled with a protocol name. Who opened or accepted it closes it.
 *
 * <p>One thread may read while another writes; {@link #close} may come from any thread and ends both with an
 * {@link IOException}.
 */
@ProviderType
public interface Channel extends Closeable {
    /**
     * Whether that can be the name of a protocol.
     *
     * @since 1.2
     */
    static boolean isProtocol(String name) {
        return name.matches("[a-z][a-z0-9-]{0,30}/[1-9]\\d{0,3}");
    }

    /** The peer, proven by its key in the handshake. */
    HostId peer();

    /** The peer's public key, DER SubjectPublicKeyInfo. */
    byte[] peerKey();

    /** The protocol, with its major version, such as {@code feed/1}. */
    String protocol();

    /** Where the peer is, as seen from here. */
    Endpoint remote();

    /**
     * How long it took to make this channel's TCP connection. That is one round trip, however busy the peer is, because
     * its kernel answers. Zero if this host did not dial, or if the transport does not tell.
     *
     * @since 1.3
     */
    default Duration connectTime() {
        return Duration.ZERO;
    }

    /** Reads wait for the peer, at most as long as {@link #readTimeout} says. */
    InputStream input();

    /** Writes wait while the peer does not read. Not buffered beyond one record: write whole frames. */
    OutputStream output();

    /**
     * Bounds every read from now on; zero waits for ever. A read that takes longer throws
     * {@link java.net.SocketTimeoutException}.
     */
    void readTimeout(Duration timeout) throws IOException;

    /**
     * Says how many bytes of the peer's messages lie in memory now, in place of what was said before. Peers bounds what
     * all hosts together hold, and closes a channel of the one that holds most.
     *
     * @throws IOException if that is this channel, or it is closed
     * @since 1.1
     */
    default void holds(int bytes) throws IOException {
        // a transport counts nothing: Peers does, for all of them
    }

    @Override
    void close();
}
