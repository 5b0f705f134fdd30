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
 * Names a host for the life of its data directory: the first 130 bits of the SHA-256 of its public key (DER
 * SubjectPublicKeyInfo, RFC 5280), as 26 letters of lower-case base32 (RFC 4648, without padding).
 *
 * <p>It is all that is needed to recognise the key, so tokens pin it and peers prove it in every handshake.
 */
public record HostId(@JsonValue String value) implements Comparable<HostId> {
    /** Letters in an id. */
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
     * Whether the text has the form of an id.
     *
     * @since 1.3
     */
    public static boolean isId(String text) {
        return text.length() == LENGTH && text.chars().allMatch(c -> ALPHABET.indexOf(c) >= 0);
    }

    /**
     * The id of the host that owns this key; empty if it is no key on the curve P-256, which no host has.
     *
     * @since 1.4
     */
    public static Optional<HostId> ofShownKey(PublicKey key) {
        boolean p256 = key instanceof ECPublicKey ec
                && ec.getParams().getCurve().getField().getFieldSize() == P256_BITS;
        return p256 ? Optional.of(of(key)) : Optional.empty();
    }

    /** The id of the host that owns this key. */
    public static HostId of(PublicKey key) {
        return of(key.getEncoded());
    }

    /**
     * The id of the host that owns this key.
     *
     * @param spki the key as DER SubjectPublicKeyInfo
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
            int two = (hash[bit / 8] & 0xff) << 8 | hash[bit / 8 + 1] & 0xff;
            letters.append(ALPHABET.charAt(two >> 11 - bit % 8 & 31));
        }
        return new HostId(letters.toString());
    }

    /**
     * Whether this host made that signature with {@link Identity#sign}.
     *
     * @param key its public key in base64, as the member list has it; false for the key of another host
     */
    public boolean hasSigned(String key, byte[] message, byte[] signature) {
        try {
            byte[] spki = Base64.getDecoder().decode(key);
            Signature check = Signature.getInstance("SHA256withECDSA");
            check.initVerify(KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(spki)));
            check.update(message);
            return equals(of(spki)) && check.verify(signature);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return false; // no key, or no signature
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
