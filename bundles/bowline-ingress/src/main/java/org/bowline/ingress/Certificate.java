package org.bowline.ingress;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.hash.Sha256;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;

/**
 * A server certificate that Traefik presents. It is stored as a TLS Secret, whose annotations repeat these fields,
 * because only the metadata of Secrets is cached.
 *
 * @param id the name of the Secret
 * @param hosts the host names, which may start with {@code *.}
 * @param issuer the fingerprint of the site's CA; empty for a certificate that a user has installed
 */
public record Certificate(String id, List<String> hosts, String issuer, Instant notBefore, Instant notAfter) {
    static final int MAX_HOSTS = 1000; // characters; the cache drops longer annotations

    private static final String LABEL = "bowline.io/certificate";
    private static final String HOSTS = "bowline.io/hosts";
    private static final String ISSUER = "bowline.io/issuer";
    private static final String NOT_BEFORE = "bowline.io/not-before";
    private static final String NOT_AFTER = "bowline.io/not-after";

    /** A certificate with its chain and its private key in PEM format. */
    record WithKey(Certificate certificate, String chain, String key) {
        Secret toSecret() {
            return new SecretBuilder()
                    .withNewMetadata()
                    .withNamespace(Traefik.NAMESPACE)
                    .withName(certificate.id)
                    .withLabels(Map.of("owner", "bowline", LABEL, "true"))
                    .withAnnotations(Map.of(
                            HOSTS,
                            String.join(",", certificate.hosts),
                            ISSUER,
                            certificate.issuer,
                            NOT_BEFORE,
                            certificate.notBefore.toString(),
                            NOT_AFTER,
                            certificate.notAfter.toString()))
                    .endMetadata()
                    .withType("kubernetes.io/tls")
                    .withData(Map.of("tls.crt", base64(chain), "tls.key", base64(key)))
                    .build();
        }

        private static String base64(String text) {
            return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** The id depends on the names, so a newer certificate replaces the older one. */
    static Certificate of(List<String> hosts, String issuer, Instant notBefore, Instant notAfter) {
        String hash = Sha256.hex(String.join(",", hosts).getBytes(StandardCharsets.UTF_8))
                .substring(0, 12);
        return new Certificate((issuer.isEmpty() ? "own-" : "site-") + hash, hosts, issuer, notBefore, notAfter);
    }

    /** Returns the certificates in the cluster. One whose annotations were damaged counts as expired. */
    static List<Certificate> list(ClusterState state) {
        return state.secrets().in(Traefik.NAMESPACE).stream()
                .map(Secret::getMetadata)
                .filter(metadata -> metadata.getLabels().containsKey(LABEL))
                .map(Certificate::parse)
                .toList();
    }

    /** Returns the certificate for a host, and prefers one that a user has installed. */
    static Optional<Certificate> choose(List<Certificate> certificates, String host) {
        return certificates.stream()
                .filter(one -> one.wasInstalled() ? one.covers(host) : one.hosts.contains(host))
                .max(Comparator.comparing(Certificate::wasInstalled).thenComparing(Certificate::notAfter));
    }

    private static Certificate parse(ObjectMeta metadata) {
        Map<String, String> fields = metadata.getAnnotations();
        return new Certificate(
                metadata.getName(),
                List.of(fields.getOrDefault(HOSTS, "").split(",", -1)),
                fields.getOrDefault(ISSUER, ""),
                time(fields.get(NOT_BEFORE)),
                time(fields.get(NOT_AFTER)));
    }

    private static Instant time(@Nullable String text) {
        try {
            return text == null ? Instant.EPOCH : Instant.parse(text);
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    /** Returns whether a user has installed the certificate. */
    boolean wasInstalled() {
        return issuer.isEmpty();
    }

    /** A wildcard stands for exactly one part of a name. */
    boolean covers(String host) {
        return hosts.contains(host) || hosts.contains("*" + host.substring(Math.max(0, host.indexOf('.'))));
    }
}
