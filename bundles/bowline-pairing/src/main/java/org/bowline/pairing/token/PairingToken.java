package org.bowline.pairing.token;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;

/**
 * What a leader hands to an operator, version 1. The one-time password is a secret: it never crosses the wire, and
 * {@link #toString} hides it. A {@link #isReusable reusable token} has its secret in that place.
 *
 * @param addresses 1 to 4 IP literals of the issuer
 * @param ports its port by transport, the preferred one first
 * @param group the group that is joined
 * @param id names the token; no secret
 * @param issuer pins the issuer's key
 * @param otp the one-time password, 128 bits
 */
public record PairingToken(
        List<String> addresses, Map<String, Integer> ports, String group, String id, HostId issuer, byte[] otp) {
    /** Bytes of a one-time password. */
    public static final int OTP_LENGTH = 16;

    /** Seconds a token lives. */
    public static final int LIFE = 120;

    /** What a reusable token has in place of a group id. No pasted token can have it. */
    public static final String ANY_GROUP = "any";

    public PairingToken {
        addresses = List.copyOf(addresses);
        ports = Collections.unmodifiableMap(new LinkedHashMap<>(ports));
    }

    /** A reusable token, for one of its leaders. It is not bound to a group id, because a takeover changes that. */
    public static PairingToken reusable(String name, byte[] secret, Endpoint at, HostId pin) {
        return new PairingToken(List.of(at.ip()), Map.of(at.transport(), at.port()), ANY_GROUP, name, pin, secret);
    }

    public boolean isReusable() {
        return group.equals(ANY_GROUP);
    }

    public PairingToken with(List<String> others) {
        return new PairingToken(others, ports, group, id, issuer, otp);
    }

    /** Every way to the issuer, in the order of its addresses. */
    public List<Endpoint> endpoints() {
        return addresses.stream()
                .flatMap(ip -> ports.entrySet().stream().map(port -> new Endpoint(port.getKey(), ip, port.getValue())))
                .toList();
    }

    /**
     * Who made a token that is of this host's key: another host, if its disk was copied.
     *
     * @param known whether this host remembers that it made it: its address may have changed since
     */
    public String whoMade(HostFacts self, boolean known) {
        boolean here = known || self.addresses().stream().anyMatch(addresses::contains);
        return here
                ? self.name() + " made this token itself"
                : "It was made at "
                        + addresses.get(0)
                        + ". If that is another host, it has the same key: the disk of one was"
                        + " copied to the other. On the copy, never on the original, run"
                        + " bin/bowline link:new-identity";
    }

    @Override
    public String toString() {
        return "token " + id + " of " + issuer;
    }
}
