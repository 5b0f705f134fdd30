package org.bowline.base.release;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import org.bowline.base.hash.Sha256;

/**
 * A publisher's public key.
 *
 * @param key the Ed25519 key
 * @param id the hex-encoded SHA-256 hash of the key's DER SubjectPublicKeyInfo
 */
public record PublisherKey(PublicKey key, String id) {
    private static final String LABEL = "PUBLIC KEY";

    public PublisherKey(PublicKey key) {
        this(key, Sha256.hex(key.getEncoded()));
    }

    /** Reads a PEM key file, such as those in {@code etc/publishers/}. */
    public static PublisherKey read(Path file) throws IOException {
        byte[] der = Pem.read(file, LABEL);
        try {
            return new PublisherKey(KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(der)));
        } catch (GeneralSecurityException e) {
            throw new IOException(file.getFileName() + " is not an Ed25519 public key", e);
        }
    }

    /** Returns the key in PEM format. */
    public String pem() {
        return Pem.text(LABEL, key.getEncoded());
    }

    /** Returns whether the given bytes were signed with this publisher's key. */
    public boolean verify(byte[] bytes, byte[] signature) {
        try {
            Signature verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(key);
            verifier.update(bytes);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false; // for example, the signature has the wrong length
        }
    }
}
