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
 * The public half of a publisher's key.
 *
 * @param key of Ed25519
 * @param id SHA-256 of the key's DER SubjectPublicKeyInfo, hex
 */
public record PublisherKey(PublicKey key, String id) {
    private static final String LABEL = "PUBLIC KEY";

    public PublisherKey(PublicKey key) {
        this(key, Sha256.hex(key.getEncoded()));
    }

    /** Reads a file as it is in {@code etc/publishers/} of a host. */
    public static PublisherKey read(Path file) throws IOException {
        byte[] der = Pem.read(file, LABEL);
        try {
            return new PublisherKey(KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(der)));
        } catch (GeneralSecurityException e) {
            throw new IOException(file.getFileName() + " is not an Ed25519 public key", e);
        }
    }

    /** The text of such a file. */
    public String pem() {
        return Pem.text(LABEL, key.getEncoded());
    }

    /** Whether that is this key's signature of those bytes. */
    public boolean signed(byte[] bytes, byte[] signature) {
        try {
            Signature verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(key);
            verifier.update(bytes);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false; // also a signature of another length
        }
    }
}
