package org.bowline.ingress;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.api.Traefik;

/**
 * How the site's applications are reached by name.
 *
 * @param addresses where Traefik listens; empty while no application has an Ingress
 * @param nameServers where CoreDNS answers for the domain; empty if that is switched off
 * @param caFingerprint the SHA-256 hash of the CA's certificate, in hex
 * @param starting whether Traefik is starting for the first Ingress, which is not a problem yet
 * @param problems why Ingresses are not served; empty if they are, or there are none
 * @param certificates those that users have installed
 */
public record IngressStatus(
        boolean enabled,
        String domain,
        List<String> addresses,
        List<String> nameServers,
        String caFingerprint,
        boolean starting,
        List<Reason> problems,
        List<Host> hosts,
        List<Certificate> certificates) {
    /** How long a new Ingress may wait for Traefik and its certificate. This is Helm's default timeout. */
    private static final Duration STARTUP = Duration.ofMinutes(5);

    /**
     * A host name of an Ingress.
     *
     * @param ingress {@code namespace/name}
     * @param expires empty if the certificate is the application's own, or there is none
     * @param atAddress whether the application also opens at Traefik's address
     */
    public record Host(String name, String ingress, Source certificate, Optional<Instant> expires, boolean atAddress) {}

    /** Where a host's certificate comes from. */
    public enum Source {
        @JsonProperty("site-ca")
        SITE_CA,
        @JsonProperty("installed")
        INSTALLED,
        /** The Ingress names a Secret of its own. */
        @JsonProperty("application")
        APPLICATION,
        /** The Ingress is new, and is about to get one from the site's CA. */
        @JsonProperty("pending")
        PENDING,
        /** Browsers show a warning. */
        @JsonProperty("none")
        NONE
    }

    /** @param hasImage whether the Kubernetes bundle contains Traefik */
    static IngressStatus of(
            Routing routing, String caFingerprint, boolean hasImage, List<Reason> ofController, Instant now) {
        List<Reason> problems = new ArrayList<>();
        Optional<Reason> outage = outage(routing, hasImage);
        boolean starting = outage.isPresent() && hasImage && isFirstStart(routing, now);
        if (!starting) {
            outage.ifPresent(problems::add);
        }
        problems.addAll(ofController);
        Optional<String> atAddress = routing.defaultHost();
        List<Certificate> certificates = Certificate.list(routing.state());
        List<Host> hosts = routing.hosts().entrySet().stream()
                .map(entry -> describe(
                        certificates,
                        entry.getKey(),
                        entry.getValue(),
                        atAddress.equals(Optional.of(entry.getKey())),
                        routing.settings().covers(entry.getKey())
                                && isNew(entry.getValue().get(0), now)))
                .sorted(Comparator.comparing(Host::name))
                .toList();
        return new IngressStatus(
                routing.settings().enabled(),
                routing.settings().domain(),
                Traefik.addressesOf(routing.state(), Traefik.NAME),
                Traefik.addressesOf(routing.state(), IngressReconciler.DNS_SERVICE),
                caFingerprint,
                starting,
                problems,
                hosts,
                certificates.stream().filter(Certificate::wasInstalled).toList());
    }

    /** Traefik runs only while there is an Ingress, so a new one is no reason to wait if an older one exists. */
    private static boolean isFirstStart(Routing routing, Instant now) {
        return routing.ingresses().stream().allMatch(ingress -> isNew(ingress, now))
                && !Traefik.hasPortConflict(routing.state());
    }

    private static boolean isNew(Ingress ingress, Instant now) {
        Instant created = Instant.parse(ingress.getMetadata().getCreationTimestamp());
        return Duration.between(created, now).abs().compareTo(STARTUP) < 0;
    }

    private static Optional<Reason> outage(Routing routing, boolean hasImage) {
        if (routing.settings().enabled() && !hasImage) {
            return Optional.of(new Reason(
                    "The cluster's Kubernetes bundle does not contain Traefik",
                    "Build a bundle with 'bowline pack kubernetes', and upgrade the cluster to it."));
        }
        if (routing.ingresses().isEmpty()) {
            return Optional.empty();
        }
        if (!Traefik.isReady(routing.state())) {
            return Optional.of(
                    new Reason("Traefik is not ready", "If it does not start within a minute, check cluster:status."));
        }
        return Traefik.addressesOf(routing.state(), Traefik.NAME).isEmpty()
                ? Optional.of(new Reason(
                        "Traefik has no address, because another Service has the port 80 or 443",
                        "Give that Service another port, or add an address to the cluster's address pool."))
                : Optional.empty();
    }

    /** @param expected whether the site's CA is about to issue a certificate */
    private static Host describe(
            List<Certificate> certificates, String host, List<Ingress> ingresses, boolean atAddress, boolean expected) {
        boolean hasSecret = ingresses.stream()
                .anyMatch(ingress -> Routing.secretFor(host, ingress).isPresent());
        Optional<Certificate> certificate = Certificate.choose(certificates, host);
        Source missing = expected ? Source.PENDING : Source.NONE;
        Source source = certificate
                .map(found -> found.wasInstalled() ? Source.INSTALLED : Source.SITE_CA)
                .orElse(hasSecret ? Source.APPLICATION : missing);
        ObjectMeta oldest = ingresses.get(0).getMetadata();
        String name = oldest.getNamespace() + "/" + oldest.getName();
        return new Host(host, name, source, certificate.map(Certificate::notAfter), atAddress);
    }
}
