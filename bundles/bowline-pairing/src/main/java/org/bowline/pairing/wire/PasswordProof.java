package org.bowline.pairing.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Proves knowledge of the one-time password without sending it. The proof is bound to all messages exchanged so far.
 *
 * <p>The key for each message is derived from the one-time password using HKDF-SHA256 (RFC 5869), with the group id as
 * salt and {@code bowline pair/1 <message>} as info. The MAC is HMAC-SHA256 over both hosts' public keys (joining host
 * first) and the bodies of all messages up to and including this one, each prefixed with its length.
 */
public final class PasswordProof {
    private static final String ALGORITHM = "HmacSHA256";

    private final byte[] secret;
    private final byte[] joiningKey;
    private final byte[] leaderKey;

    /**
     * @param group the group id from the token
     * @param joiningKey the joining host's public key from the handshake, as a DER SubjectPublicKeyInfo
     * @param leaderKey the leader's public key, in the same form
     */
    public PasswordProof(String group, byte[] password, byte[] joiningKey, byte[] leaderKey) {
        this.secret = hmac(group.getBytes(StandardCharsets.UTF_8), password);
        this.joiningKey = joiningKey.clone();
        this.leaderKey = leaderKey.clone();
    }

    /** Computes the MAC of a message, whose body must be the last of the given bodies. */
    byte[] of(String message, List<byte[]> bodies) {
        byte[] info = ("bowline pair/1 " + message + "\u0001").getBytes(StandardCharsets.UTF_8);
        Mac mac = keyed(hmac(secret, info));
        update(mac, joiningKey);
        update(mac, leaderKey);
        bodies.forEach(body -> update(mac, body));
        return mac.doFinal();
    }

    /** Verifies the MAC of a message in constant time. Its body must be the last of the given bodies. */
    boolean proves(byte[] mac, String message, List<byte[]> bodies) {
        return MessageDigest.isEqual(mac, of(message, bodies));
    }

    private static void update(Mac mac, byte[] part) {
        mac.update(ByteBuffer.allocate(4).putInt(part.length).array());
        mac.update(part);
    }

    private static byte[] hmac(byte[] key, byte[] data) {
        return keyed(key).doFinal(data);
    }

    private static Mac keyed(byte[] key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the Java runtime does not support " + ALGORITHM, e);
        }
    }
}
