package org.bowline.testkit;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;

/** An identity that presents one host's certificate but signs with another host's key. */
public record BorrowedIdentity(X509Certificate certificate, Identity signer) implements Identity {
    @Override
    public HostId id() {
        return HostId.of(certificate.getPublicKey());
    }

    @Override
    public PrivateKey privateKey() {
        return signer.privateKey();
    }

    @Override
    public byte[] sign(byte[] message) {
        return signer.sign(message);
    }
}
