package org.bowline.rest.http;

import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The private key and certificate chain of the HTTPS listener.
 *
 * @param chain the server certificate, followed by its issuers
 */
public record ServerKey(PrivateKey key, List<X509Certificate> chain) {
    /** The subject alternative name types that browsers use: DNS name and IP address (RFC 5280). */
    private static final Set<Object> NAME_KINDS = Set.of(2, 7);

    public ServerKey {
        chain = List.copyOf(chain);
    }

    /** Returns the server certificate. */
    public X509Certificate certificate() {
        return chain.get(0);
    }

    /** Returns the DNS names and IP addresses in the certificate. A DNS name may be a wildcard. */
    public List<String> names() {
        try {
            return Stream.ofNullable(certificate().getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> NAME_KINDS.contains(name.get(0)))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
        } catch (CertificateParsingException e) {
            throw new IllegalArgumentException("cannot parse the certificate's subject alternative names", e);
        }
    }

    /** Omits the private key. */
    @Override
    public String toString() {
        return "key of " + certificate().getSubjectX500Principal();
    }
}
