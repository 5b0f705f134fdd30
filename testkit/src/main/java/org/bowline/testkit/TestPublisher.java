package org.bowline.testkit;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.List;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.PublisherKey;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.SignedArchive;

/** A publisher with a new key. */
public final class TestPublisher {
    private final String name;
    private final KeyPair pair;

    public TestPublisher(String name) {
        this.name = name;
        try {
            pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java platform cannot generate Ed25519 keys", e);
        }
    }

    /** Makes a host trust this publisher for one kind of code, and returns the key file. */
    public Path install(Path etc, CodeKind kind) throws IOException {
        Path directory = Files.createDirectories(etc.resolve("publishers").resolve(kind.directory()));
        return Files.writeString(directory.resolve(name + ".pem"), new PublisherKey(pair.getPublic()).pem());
    }

    /** Returns the envelope with only this publisher's signature. */
    public Envelope sign(Envelope envelope) {
        try {
            Signature signer = Signature.getInstance("Ed25519");
            signer.initSign(pair.getPrivate());
            signer.update(envelope.toSign());
            var signature = new Envelope.Signature(new PublisherKey(pair.getPublic()).id(), signer.sign());
            return new Envelope(envelope.payloadType(), envelope.payload(), List.of(signature));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java platform cannot sign with Ed25519", e);
        }
    }

    /** Returns a signed copy of a Kubernetes bundle or a provider. */
    public byte[] sign(byte[] archive, CodeKind kind) throws IOException {
        ByteArrayOutputStream signed = new ByteArrayOutputStream();
        SignedArchive.sign(() -> new ByteArrayInputStream(archive), kind, this::sign, signed);
        return signed.toByteArray();
    }
}
