package org.bowline.api.transport;

import java.io.IOException;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that an outgoing connection reaches the intended host. A transport calls it during the handshake, before
 * presenting this host's key, and uses it to explain a failed connection.
 *
 * @since 1.2
 */
public final class ExpectedPeer {
    private final HostId expected;
    private final String protocol;
    private volatile @Nullable HostId found;

    public ExpectedPeer(HostId expected, String protocol) {
        this.expected = expected;
        this.protocol = protocol;
    }

    /**
     * Checks the key that the peer presented. At this point, the peer has not yet proven that it owns the key.
     *
     * @throws WrongKeyException if the key belongs to another host; the transport must abort the handshake
     */
    public void check(HostId presented) throws WrongKeyException {
        found = presented;
        if (!presented.equals(expected)) {
            throw new WrongKeyException(expected, presented);
        }
    }

    /**
     * Translates a connection failure into a more specific exception, if possible.
     *
     * @param badSignature text that appears in the exception message when the peer does not own the key that it
     *     presented
     */
    public IOException explain(IOException failure, String badSignature) {
        HostId peer = found;
        if (peer == null) {
            return failure;
        }
        if (peer.equals(expected) && !String.valueOf(failure.getMessage()).contains(badSignature)) {
            return refused(peer, protocol, failure);
        }
        IOException wrongKey =
                peer.equals(expected) ? new WrongKeyException(expected) : new WrongKeyException(expected, peer);
        wrongKey.initCause(failure);
        return wrongKey;
    }

    /** Returns the exception for an authenticated peer that closed the connection after seeing this host's key. */
    public static IOException refused(HostId peer, String protocol, IOException cause) {
        return new IOException(peer + " does not allow this host to open " + protocol, cause);
    }
}
