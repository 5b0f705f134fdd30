package org.bowline.pairing.state;

import org.bowline.api.identity.HostId;

/**
 * A value of the slice {@code pairing}. Key {@code leader/<host>}: that host generates tokens; every admission writes
 * it anew, so that "stop" and "link" cannot both succeed. Key {@code joining/<host>}: admitted, not confirmed yet. Key
 * {@code use/<hash>/<token>/<host>}: that host has had a use of the reusable token and has not confirmed, so it may try
 * again.
 */
public record PairingSliceValue(HostId host) {
    public static final String SLICE = "pairing";
    public static final String LEADER = "leader/";
    public static final String JOINING = "joining/";
    public static final String USE = "use/";

    public static String leader(HostId host) {
        return LEADER + host;
    }

    public static String joining(HostId host) {
        return JOINING + host;
    }
}
