package org.bowline.api.transport;

import java.io.IOException;
import org.bowline.api.identity.HostId;

/** At that address another host answered than the one that was asked for. */
public class WrongKeyException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String found; // a host id; empty if the key was not proven

    public WrongKeyException(HostId expected, HostId found) {
        super("expected host " + expected + ", but " + found + " responded");
        this.found = found.value();
    }

    /** The other one shows the certificate of the host that was asked for, which anybody can get. */
    public WrongKeyException(HostId expected) {
        super("the peer presented the certificate of " + expected + ", but does not own its key");
        this.found = "";
    }

    /**
     * Whether that host answered instead. If it is the dialling host, both hosts have the same address, and nobody is
     * intercepting the connection.
     *
     * @since 1.3
     */
    public boolean wasAnsweredBy(HostId host) {
        return found.equals(host.value());
    }
}
