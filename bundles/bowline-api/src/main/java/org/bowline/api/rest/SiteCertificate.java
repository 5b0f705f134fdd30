package org.bowline.api.rest;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Manages the TLS certificate of this host's Local UI and REST API. The host uses the site's certificate if one is
 * installed, and otherwise a certificate for its own key. The caller must verify that the actor is an admin. Every
 * change and every refusal is audited.
 *
 * <p>Thread-safe. A change blocks on disk I/O, and applies to new connections as soon as the call returns. If a change
 * is refused, the previous certificate remains in use.
 *
 * @since 1.1
 */
@ProviderType
public interface SiteCertificate {
    /** The maximum combined length of the certificates and the key, in characters. */
    int MAX_PEM_LENGTH = 48 << 10;

    /**
     * The certificate that is currently in use.
     *
     * @param ofSite true for the site's certificate, false for the host's own
     * @param names the DNS names and IP addresses for which the certificate is valid
     * @param sha256 the hex-encoded fingerprint
     * @param inFiles whether {@code etc/tls} contains certificate files; if so, the certificate can be changed only by
     *     replacing those files
     * @param problem why those files could not be installed
     */
    record View(
            boolean ofSite,
            String subject,
            String issuer,
            List<String> names,
            Instant expiresAt,
            String sha256,
            boolean inFiles,
            Optional<Reason> problem) {
        public View {
            names = List.copyOf(names);
        }
    }

    /** Returns the certificate that is currently in use. */
    View view();

    /**
     * Installs a certificate, which survives a restart. Its validity period is not checked, because clocks may be
     * wrong.
     *
     * @param pem the server certificate, its issuing certificates and its private key
     * @throws org.bowline.api.RefusedException {@code CERTIFICATE_INVALID}, {@code CERTIFICATE_KEY_INVALID} or
     *     {@code CERTIFICATE_IN_FILES}
     */
    void install(String pem, Actor actor) throws IOException;

    /**
     * Removes the site's certificate and reverts to the host's own.
     *
     * @throws org.bowline.api.RefusedException {@code CERTIFICATE_IN_FILES}
     */
    void remove(Actor actor) throws IOException;
}
