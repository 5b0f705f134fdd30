package org.bowline.api.identity;

import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import org.osgi.annotation.versioning.ProviderType;

/**
 * This host's identity: an ECDSA P-256 key that is generated on the first start. Unless it is renewed, the key lasts as
 * long as the data directory.
 *
 * <p>Thread-safe. Only {@link #renew} blocks, because it writes to disk.
 */
@ProviderType
public interface Identity {
    /** Returns this host's id, which is derived from its public key. */
    HostId id();

    /** Returns a self-signed certificate for the public key. It is valid from 2000 to 9999, so clocks do not matter. */
    X509Certificate certificate();

    /** Returns the private key, for use in transport handshakes only. It must never leave this process. */
    PrivateKey privateKey();

    /**
     * Replaces this host's key, for example because another machine has a copy of it. All components that depend on the
     * identity restart. The host is then standalone, and keeps its content, settings and users.
     *
     * @throws IOException if the new key cannot be saved; the old key remains in effect
     * @since 1.3
     */
    default void renew() throws IOException {
        throw new IOException("this host's key cannot be renewed");
    }

    /** Returns the DER-encoded SHA256withECDSA signature of the message. */
    byte[] sign(byte[] message);
}
