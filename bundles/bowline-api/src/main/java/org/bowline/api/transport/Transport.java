package org.bowline.api.transport;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Provides encrypted byte streams between hosts. Both sides prove ownership of their keys during the handshake, and the
 * accepting side checks {@link org.bowline.api.identity.Trust#mayOpen}. The peers module uses all registered
 * transports.
 *
 * <p>Thread-safe.
 */
@ConsumerType
public interface Transport {
    /** Returns the name that endpoints use for this transport, such as {@code tls}. */
    String name();

    /** Returns the port that this transport listens on, from 1 to 65535. */
    int port();

    /**
     * Connects to a peer and waits for the handshake to complete. Only the peer's first byte confirms that it has
     * accepted this host, because in TLS 1.3 the client's handshake finishes before the server has checked the client's
     * certificate.
     *
     * @param endpoint an endpoint for this transport
     * @param expected the id that the peer must have
     * @param protocol the protocol name and major version
     * @param timeout the total time allowed for connecting and for the handshake
     * @throws WrongKeyException if the host at the endpoint has a different key
     * @throws IOException if the connection or the handshake fails
     */
    Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException;

    /**
     * Starts accepting channels. Only one acceptor can be active at a time.
     *
     * @return a handle that stops listening and closes all accepted channels
     * @throws IOException if the port cannot be bound
     */
    Closeable listen(Acceptor acceptor) throws IOException;

    /** Receives accepted channels. */
    interface Acceptor {
        /**
         * Called on a transport thread after the handshake. The acceptor takes ownership of the channel, and must not
         * block.
         */
        void accepted(Channel channel);
    }
}
