package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.model.ApplicationStatus.Link;
import org.bowline.applications.status.Cause.Rank;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;

/** Derives the links and problems of an Ingress. All methods are pure functions. */
public record PublishedIngress(Ingress ingress, ClusterState cluster) {
    private static final int MAX_LINKS = 10;

    /** Returns the Ingresses of a revision that exist. */
    static List<PublishedIngress> of(Rendered chart, ClusterState cluster) {
        return chart.ofKind("Ingress").stream()
                .flatMap(one -> cluster.ingresses().get(one.namespace(), one.name()).stream())
                .map(ingress -> new PublishedIngress(ingress, cluster))
                .toList();
    }

    /** Returns a link for each rule, and one for the address if the application also opens there. */
    List<Link> links() {
        Stream<Ingress> copies = cluster.ingresses().in(ingress.getMetadata().getNamespace()).stream()
                .filter(other -> Traefik.isGenerated(other) && other.hasOwnerReferenceFor(ingress));
        Stream<String> atAddress = copies.flatMap(this::urls).min(Comparator.comparingInt(String::length)).stream();
        Stream<String> urls = Stream.concat(atAddress, urls(ingress));
        return urls.distinct()
                .limit(MAX_LINKS)
                .map(url -> new Link(ingress.getMetadata().getName(), url))
                .toList();
    }

    private Stream<String> urls(Ingress source) {
        if (source.getSpec().getRules().isEmpty()) {
            return address().map(ip -> "http://" + ip + "/").stream();
        }
        return source.getSpec().getRules().stream()
                .filter(rule -> rule.getHttp() != null)
                .flatMap(rule -> origin(rule.getHost()).map(origin -> origin + firstPath(rule)).stream());
    }

    private Optional<String> origin(@Nullable String host) {
        if (host == null) {
            return address().map(ip -> "http://" + ip);
        }
        boolean tls = Traefik.domainOf(cluster, Traefik.classOf(ingress))
                        .filter(domain -> Traefik.isInDomain(host, domain))
                        .isPresent()
                || ingress.getSpec().getTls().stream()
                        .anyMatch(entry -> entry.getHosts().contains(host));
        return host.startsWith("*") ? Optional.empty() : Optional.of((tls ? "https://" : "http://") + host);
    }

    /** A path may be a regular expression. */
    private static String firstPath(IngressRule rule) {
        return rule.getHttp().getPaths().stream()
                .map(HTTPIngressPath::getPath)
                .filter(path -> path != null && path.matches("/[\\w./~-]*"))
                .min(Comparator.comparingInt(String::length))
                .orElse("/");
    }

    private Optional<String> address() {
        return Stream.ofNullable(ingress.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
                .flatMap(balancer -> balancer.getIngress().stream())
                .flatMap(entry -> Stream.ofNullable(entry.getIp()))
                .findFirst();
    }

    /** Returns what a rollout waits for. It does not wait for ports that another Service has; the plan has warned. */
    Optional<String> pending() {
        return Traefik.hasPortConflict(cluster) ? Optional.empty() : whyUnserved();
    }

    /** Returns why Traefik does not serve the Ingress. Nothing is known about other controllers. */
    private Optional<String> whyUnserved() {
        if (Traefik.domainOf(cluster, Traefik.classOf(ingress)).isEmpty()) {
            return Optional.empty();
        }
        if (!Traefik.isReady(cluster)) {
            return Optional.of(subject() + " is waiting for Traefik");
        }
        return address().isEmpty() ? Optional.of(subject() + " has no address") : Optional.empty();
    }

    Optional<Cause> problem() {
        return Traefik.checkClass(cluster, ingress)
                .or(() -> whyUnserved().map(why -> new Reason(why, "Check ingress:status.")))
                .map(reason -> new Cause(Rank.NETWORK, reason.detail(), reason.fix()));
    }

    private String subject() {
        return "The Ingress " + ingress.getMetadata().getName();
    }
}
