package org.bowline.api.peers;

import java.io.IOException;
import java.time.Duration;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Opens channels to other hosts over any available transport. A channel is closed automatically when its peer is no
 * longer trusted for that protocol.
 *
 * <p>Thread-safe. Both methods block until the connection and the handshake are complete and the peer has accepted the
 * protocol by sending its first byte.
 */
@ProviderType
public interface Peers {
    /**
     * Opens a channel to a member. The candidates are the member's known endpoints, followed by the same ports at the
     * address it last connected from. The endpoint that last worked is tried first.
     *
     * @throws IOException if no endpoint responds; the message lists each endpoint with its error
     */
    Channel open(HostId member, String protocol) throws IOException;

    /**
     * Opens a channel to the given endpoint, whether or not the host is a member. Pairing uses this to reach a leader.
     *
     * @throws org.bowline.api.transport.WrongKeyException if the host at the endpoint has a different key
     */
    Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException;
}
