package org.bowline.pairing.state;

import org.bowline.api.identity.HostId;

/**
 * A value in the {@code pairing} slice. The key {@code leader/<host>} means that the host generates tokens; every
 * admission rewrites it, so that a concurrent stop and link cannot both succeed. The key {@code joining/<host>} means
 * that the host was admitted but has not confirmed. The key {@code use/<hash>/<token>/<host>} means that the host has
 * used a reusable token without confirming, so it may retry.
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
