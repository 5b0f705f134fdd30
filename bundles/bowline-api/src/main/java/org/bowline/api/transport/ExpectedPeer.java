package org.bowline.api.transport;

import java.io.IOException;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * The one peer that will do for a dial. A transport asks it in the handshake, before this host shows its own key, and
 * learns from it what the failure of the dial means.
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
     * Takes the host whose key the peer shows; that the peer owns the key is not proven yet.
     *
     * @throws WrongKeyException if it is another host; the handshake has to end
     */
    public void check(HostId shown) throws WrongKeyException {
        found = shown;
        if (!shown.equals(expected)) {
            throw new WrongKeyException(expected, shown);
        }
    }

    /**
     * What the failure of the dial means.
     *
     * @param badSignature what the failure's message contains if the peer does not own the key that it showed
     */
    public IOException explain(IOException failure, String badSignature) {
        HostId peer = found;
        if (peer == null) {
            return failure;
        }
        if (peer.equals(expected) && !String.valueOf(failure.getMessage()).contains(badSignature)) {
            return refused(peer, protocol, failure);
        }
        IOException wrong =
                peer.equals(expected) ? new WrongKeyException(expected) : new WrongKeyException(expected, peer);
        wrong.initCause(failure);
        return wrong;
    }

    /** Says that the peer has proven its key, and ended the connection when it saw the key of this host. */
    public static IOException refused(HostId peer, String protocol, IOException cause) {
        return new IOException(peer + " does not allow this host to open " + protocol, cause);
    }
}
