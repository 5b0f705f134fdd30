package org.bowline.api.rest;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The certificate with which this host serves its Local UI and REST: the site's own, or else the one of the host's key.
 * The caller checks that it acts for an admin. Every change and every refusal is audited.
 *
 * <p>Safe for use by any thread. A change waits for the disk, and holds for new connections when it returns. After a
 * refusal the former certificate still serves.
 *
 * @since 1.1
 */
@ProviderType
public interface SiteCertificate {
    /** Characters that certificates and key may have together. */
    int MOST_PEM = 48 << 10;

    /**
     * The certificate that serves now.
     *
     * @param ofSite false while the host's own key serves
     * @param names the DNS names and IP addresses for which it is valid
     * @param sha256 its fingerprint, as hex
     * @param inFiles whether there are files in {@code etc/tls}; then only they change it
     * @param problem why these files were not installed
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

    /** The certificate that serves now. */
    View view();

    /**
     * Serves this certificate from now on, also after a restart. Its dates are not checked, as clocks may be wrong.
     *
     * @param pem the server's certificate, those that signed it, and its private key
     * @throws org.bowline.api.RefusedException {@code CERTIFICATE_INVALID}, {@code CERTIFICATE_KEY_INVALID},
     *     {@code CERTIFICATE_IN_FILES}
     */
    void install(String pem, Actor actor) throws IOException;

    /**
     * Goes back to the host's own key.
     *
     * @throws org.bowline.api.RefusedException {@code CERTIFICATE_IN_FILES}
     */
    void remove(Actor actor) throws IOException;
}
