package org.bowline.cli.release;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.Pem;
import org.bowline.base.release.PublisherKey;
import org.bowline.cli.CliException;

/**
 * A publisher's private key, which should be kept offline.
 *
 * @param publisher the matching public key
 */
public record SigningKey(PrivateKey key, PublisherKey publisher) {
    private static final String LABEL = "PRIVATE KEY";

    /** Generates a new key. */
    public static SigningKey generate() {
        return of(new SecureRandom());
    }

    /** Reads a key file written by {@code keygen} or {@code openssl genpkey -algorithm ed25519}. */
    public static SigningKey read(Path file) throws IOException {
        try {
            PKCS8EncodedKeySpec der = new PKCS8EncodedKeySpec(Pem.read(file, LABEL));
            PrivateKey key = KeyFactory.getInstance("Ed25519").generatePrivate(der);
            return of(new Seed(((EdECPrivateKey) key).getBytes().orElseThrow()));
        } catch (IOException | GeneralSecurityException e) {
            throw CliException.preconditionFailed(
                    file + " is not an Ed25519 private key: " + e.getMessage(),
                    "Create one with bowline keygen PUBLISHER");
        }
    }

    /** Returns the private key in the PEM format that {@link #read} accepts. Keep the result secret. */
    public String pem() {
        return Pem.text(LABEL, key.getEncoded());
    }

    /**
     * Returns the envelope signed with this key. The new signature replaces any earlier signature made with the same
     * key.
     *
     * @throws IllegalArgumentException if the envelope already has too many signatures
     */
    public Envelope sign(Envelope envelope) {
        List<Envelope.Signature> all = new ArrayList<>(envelope.signatures());
        all.removeIf(signed -> signed.keyid().equals(publisher.id()));
        all.add(new Envelope.Signature(publisher.id(), sign(envelope.toSign())));
        return new Envelope(envelope.payloadType(), envelope.payload(), all);
    }

    byte[] sign(byte[] bytes) {
        try {
            Signature signer = Signature.getInstance("Ed25519");
            signer.initSign(key);
            signer.update(bytes);
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java platform cannot sign with Ed25519", e);
        }
    }

    private static SigningKey of(SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
            generator.initialize(NamedParameterSpec.ED25519, random);
            KeyPair pair = generator.generateKeyPair();
            return new SigningKey(pair.getPrivate(), new PublisherKey(pair.getPublic()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java platform cannot generate Ed25519 keys", e);
        }
    }

    /** Feeds an existing private key to the key generator, because there is no other way to derive the public key. */
    private static final class Seed extends SecureRandom {
        private static final long serialVersionUID = 1;
        private final byte[] seed;

        Seed(byte[] seed) {
            this.seed = seed;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            if (bytes.length != seed.length) {
                throw new IllegalStateException("an Ed25519 key must be 32 bytes long");
            }
            System.arraycopy(seed, 0, bytes, 0, bytes.length);
        }
    }
}
