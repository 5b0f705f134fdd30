package org.bowline.pairing.token;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;

/**
 * A version 1 pairing token, which a leader issues to an operator. The one-time password is secret: it is never sent
 * over the network, and {@link #toString} omits it. A {@link #isReusable reusable token} holds its secret in the same
 * field.
 *
 * @param addresses one to four IP addresses of the issuer
 * @param ports the issuer's port for each transport, preferred transport first
 * @param group the id of the group to join
 * @param id identifies the token; not secret
 * @param issuer the issuer's host id, which pins its key
 * @param otp the 128-bit one-time password
 */
public record PairingToken(
        List<String> addresses, Map<String, Integer> ports, String group, String id, HostId issuer, byte[] otp) {
    /** The length of a one-time password in bytes. */
    public static final int OTP_LENGTH = 16;

    /** The lifetime of a token in seconds. */
    public static final int LIFETIME_SECONDS = 120;

    /** The placeholder group id of a reusable token. It is never valid in a pasted token. */
    public static final String ANY_GROUP = "any";

    public PairingToken {
        addresses = List.copyOf(addresses);
        ports = Collections.unmodifiableMap(new LinkedHashMap<>(ports));
    }

    /** Creates a reusable token for one leader. It is not bound to a group id, because a takeover changes that id. */
    public static PairingToken reusable(String name, byte[] secret, Endpoint at, HostId pin) {
        return new PairingToken(List.of(at.ip()), Map.of(at.transport(), at.port()), ANY_GROUP, name, pin, secret);
    }

    public boolean isReusable() {
        return group.equals(ANY_GROUP);
    }

    public PairingToken with(List<String> others) {
        return new PairingToken(others, ports, group, id, issuer, otp);
    }

    /** Returns all endpoints of the issuer, ordered by address. */
    public List<Endpoint> endpoints() {
        return addresses.stream()
                .flatMap(ip -> ports.entrySet().stream().map(port -> new Endpoint(port.getKey(), ip, port.getValue())))
                .toList();
    }

    /**
     * Explains the origin of a token that contains this host's key. The token may have been issued by another host
     * whose disk was copied.
     *
     * @param known whether this host remembers issuing the token; the host's address may have changed since then
     */
    public String describeIssuer(HostFacts self, boolean known) {
        boolean here = known || self.addresses().stream().anyMatch(addresses::contains);
        return here
                ? self.name() + " generated this token itself"
                : "The token was generated at "
                        + addresses.get(0)
                        + ". If that is another host, both hosts have the same key because a disk was"
                        + " copied. On the copy (not the original), run"
                        + " bowline link:new-identity";
    }

    @Override
    public String toString() {
        return "token " + id + " of " + issuer;
    }
}
