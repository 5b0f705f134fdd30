package org.bowline.api.peers;

import java.io.IOException;
import org.bowline.api.transport.Channel;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Serves one protocol to other hosts. A module registers this as a service, and the peers module discovers it through
 * the whiteboard pattern.
 *
 * <p>Each accepted channel is handled on its own thread from a bounded pool, so calls may be concurrent. The channel is
 * closed when {@link #handle} returns.
 */
@ConsumerType
public interface ProtocolHandler {
    /** Returns the protocol name and major version, such as {@code feed/1}. */
    String protocol();

    /**
     * Serves one channel. This method may block indefinitely, but must return when the channel is closed.
     *
     * @throws IOException if the peer disconnects or violates the protocol; the exception is logged at debug level
     */
    void handle(Channel channel) throws IOException;
}
