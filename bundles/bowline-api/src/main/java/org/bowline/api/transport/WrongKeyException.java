package org.bowline.api.transport;

import java.io.IOException;
import org.bowline.api.identity.HostId;

/** Thrown when the host at an address is not the expected host. */
public class WrongKeyException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String found; // a host id; empty if the peer failed to prove that it owns its key

    public WrongKeyException(HostId expected, HostId found) {
        super("expected host " + expected + ", but " + found + " responded");
        this.found = found.value();
    }

    /** Creates an exception for a peer that presented the expected host's public certificate without owning its key. */
    public WrongKeyException(HostId expected) {
        super("the peer presented the certificate of " + expected + ", but does not own its key");
        this.found = "";
    }

    /**
     * Returns whether the given host responded instead of the expected one. If the connecting host reached itself, the
     * cause is a duplicate address, not an intercepted connection.
     *
     * @since 1.3
     */
    public boolean wasAnsweredBy(HostId host) {
        return found.equals(host.value());
    }
}
