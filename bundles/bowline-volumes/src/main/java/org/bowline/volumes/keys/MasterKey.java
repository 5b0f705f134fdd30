package org.bowline.volumes.keys;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;

/**
 * A key from which the keys of all volumes are derived.
 *
 * @param secret 32 bytes in hexadecimal
 */
public record MasterKey(String secret) {
    /** The number of hexadecimal digits in an {@link #id}. */
    public static final int ID_LENGTH = 32;

    private static final int SIZE = 32; // bytes
    private static final String HMAC = "HmacSHA512";

    public MasterKey {
        if (HexFormat.of().parseHex(secret).length != SIZE) {
            throw new IllegalArgumentException("a master key must have " + SIZE + " bytes");
        }
    }

    public static MasterKey of(byte[] secret) {
        return new MasterKey(HexFormat.of().formatHex(secret));
    }

    public static MasterKey random() {
        byte[] secret = new byte[SIZE];
        new SecureRandom().nextBytes(secret);
        return of(secret);
    }

    /** Returns the start of the key's SHA-256, so no host can pass off another key as this one. */
    public String id() {
        return Sha256.hex(HexFormat.of().parseHex(secret)).substring(0, ID_LENGTH);
    }

    public VolumeKey derive(String claim, HostId host) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(HexFormat.of().parseHex(secret), HMAC));
            byte[] derived =
                    mac.doFinal(("bowline-volume " + host.value() + " " + claim).getBytes(StandardCharsets.UTF_8));
            return new VolumeKey(new KeyId(id(), claim, host), HexFormat.of().formatHex(derived));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(HMAC + " is not available in this JVM", e);
        }
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return id();
    }
}
