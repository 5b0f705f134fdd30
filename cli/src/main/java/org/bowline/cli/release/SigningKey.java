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
 * A publisher's key, which stays offline.
 *
 * @param publisher the half that verifies
 */
public record SigningKey(PrivateKey key, PublisherKey publisher) {
    private static final String LABEL = "PRIVATE KEY";

    /** A new one. */
    public static SigningKey generate() {
        return of(new SecureRandom());
    }

    /** Reads the file that {@code keygen} or {@code openssl genpkey -algorithm ed25519} wrote. */
    static SigningKey read(Path file) throws IOException {
        try {
            PKCS8EncodedKeySpec der = new PKCS8EncodedKeySpec(Pem.read(file, LABEL));
            PrivateKey key = KeyFactory.getInstance("Ed25519").generatePrivate(der);
            return of(new Seed(((EdECPrivateKey) key).getBytes().orElseThrow()));
        } catch (IOException | GeneralSecurityException e) {
            throw CliException.unfit(
                    file + " is no Ed25519 private key: " + e.getMessage(), "Make one by bin/bowline keygen PUBLISHER");
        }
    }

    /** The text of a file as {@link #read} reads it; a secret. */
    public String pem() {
        return Pem.text(LABEL, key.getEncoded());
    }

    /**
     * The envelope with a signature by this key; one that it made before gives way.
     *
     * @throws IllegalArgumentException if there are too many others
     */
    public Envelope sign(Envelope envelope) {
        List<Envelope.Signed> all = new ArrayList<>(envelope.signatures());
        all.removeIf(signed -> signed.keyid().equals(publisher.id()));
        all.add(new Envelope.Signed(publisher.id(), sign(envelope.toSign())));
        return new Envelope(envelope.payload(), all);
    }

    byte[] sign(byte[] bytes) {
        try {
            Signature signer = Signature.getInstance("Ed25519");
            signer.initSign(key);
            signer.update(bytes);
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the platform signs with Ed25519", e);
        }
    }

    private static SigningKey of(SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
            generator.initialize(NamedParameterSpec.ED25519, random);
            KeyPair pair = generator.generateKeyPair();
            return new SigningKey(pair.getPrivate(), new PublisherKey(pair.getPublic()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the platform makes Ed25519 keys", e);
        }
    }

    /** Gives the generator the bytes of an existing key, since only the generator derives the public half. */
    private static final class Seed extends SecureRandom {
        private static final long serialVersionUID = 1;
        private final byte[] seed;

        Seed(byte[] seed) {
            this.seed = seed;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            if (bytes.length != seed.length) {
                throw new IllegalStateException("an Ed25519 key is made of 32 bytes");
            }
            System.arraycopy(seed, 0, bytes, 0, bytes.length);
        }
    }
}
