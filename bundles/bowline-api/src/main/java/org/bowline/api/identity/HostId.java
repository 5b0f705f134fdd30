package org.bowline.api.identity;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;

/**
 * Identifies a host for the lifetime of its data directory. The id is the first 130 bits of the SHA-256 hash of the
 * host's public key (DER SubjectPublicKeyInfo, RFC 5280), encoded as 26 characters of unpadded lower-case base32 (RFC
 * 4648).
 *
 * <p>The id uniquely identifies the key. Tokens pin the id, and peers prove ownership of the key in every handshake.
 */
public record HostId(@JsonValue String value) implements Comparable<HostId> {
    /** The length of an id in characters. */
    public static final int LENGTH = 26;

    private static final int P256_BITS = 256;
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public HostId {
        if (!isId(value)) {
            throw new IllegalArgumentException("invalid host id: " + value);
        }
    }

    /**
     * Returns whether the text is a well-formed host id.
     *
     * @since 1.3
     */
    public static boolean isId(String text) {
        return text.length() == LENGTH && text.chars().allMatch(c -> ALPHABET.indexOf(c) >= 0);
    }

    /**
     * Returns the id for a key that a peer presented, or empty if it is not a valid host key (P-256).
     *
     * @since 1.4
     */
    public static Optional<HostId> ofPeerKey(PublicKey key) {
        boolean p256 = key instanceof ECPublicKey ec
                && ec.getParams().getCurve().getField().getFieldSize() == P256_BITS;
        return p256 ? Optional.of(of(key)) : Optional.empty();
    }

    /** Returns the id of the host that owns the given key. */
    public static HostId of(PublicKey key) {
        return of(key.getEncoded());
    }

    /**
     * Returns the id of the host that owns the given key.
     *
     * @param spki the key as a DER SubjectPublicKeyInfo
     */
    public static HostId of(byte[] spki) {
        byte[] hash;
        try {
            hash = MessageDigest.getInstance("SHA-256").digest(spki);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
        StringBuilder letters = new StringBuilder(LENGTH);
        for (int bit = 0; bit < LENGTH * 5; bit += 5) {
            int window = (hash[bit / 8] & 0xff) << 8 | (hash[bit / 8 + 1] & 0xff);
            letters.append(ALPHABET.charAt(window >> (11 - bit % 8) & 31));
        }
        return new HostId(letters.toString());
    }

    /**
     * Returns whether the signature was created by the host with this id, using {@link Identity#sign}.
     *
     * @param key the host's base64-encoded public key from the member list; the result is false for any other key
     */
    public boolean hasSigned(String key, byte[] message, byte[] signature) {
        try {
            byte[] spki = Base64.getDecoder().decode(key);
            Signature verifier = Signature.getInstance("SHA256withECDSA");
            verifier.initVerify(KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(spki)));
            verifier.update(message);
            return equals(of(spki)) && verifier.verify(signature);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return false; // malformed key or signature
        }
    }

    @Override
    public int compareTo(HostId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
