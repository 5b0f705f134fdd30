package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.model.ApplicationStatus.Link;
import org.bowline.applications.status.Cause.Rank;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;

/** Derives the links and problems of an Ingress. All methods are pure functions. */
public record PublishedIngress(Ingress ingress, ClusterState cluster) {
    /** The label of the copy with which the ingress module serves an application at the site's address. */
    public static final String GENERATED = "bowline.io/generated";

    private static final String DOMAIN = "bowline.io/domain"; // the ingress module's annotation of its class
    private static final String ASSIGNED = "bowline.io/AddressAssigned"; // the driver's condition of a load balancer
    private static final int MAX_LINKS = 10;

    /** Returns the Ingresses of a revision that exist. */
    static List<PublishedIngress> of(Rendered chart, ClusterState cluster) {
        return chart.ofKind("Ingress").stream()
                .flatMap(one -> cluster.ingresses().get(one.namespace(), one.name()).stream())
                .map(ingress -> new PublishedIngress(ingress, cluster))
                .toList();
    }

    /**
     * Returns the site's domain if Bowline serves a class.
     *
     * @param ingressClass empty for the default
     */
    public static Optional<String> domainOf(ClusterState cluster, String ingressClass) {
        return cluster.ingressClasses().all().stream()
                .map(IngressClass::getMetadata)
                .filter(metadata -> ingressClass.isEmpty() || ingressClass.equals(metadata.getName()))
                .flatMap(metadata -> Stream.ofNullable(metadata.getAnnotations().get(DOMAIN)))
                .findFirst();
    }

    /** Returns the class of an Ingress, or an empty string if it names none. */
    public static String classOf(Ingress ingress) {
        return Objects.requireNonNullElse(
                ingress.getSpec().getIngressClassName(),
                ingress.getMetadata().getAnnotations().getOrDefault("kubernetes.io/ingress.class", ""));
    }

    /** Returns a link for each rule, followed by the address if the application also opens there. */
    List<Link> links() {
        Stream<Ingress> copies = cluster.ingresses().in(ingress.getMetadata().getNamespace()).stream()
                .filter(other ->
                        other.getMetadata().getLabels().containsKey(GENERATED) && other.hasOwnerReferenceFor(ingress));
        Stream<String> atAddress = copies.flatMap(this::urls).min(Comparator.comparingInt(String::length)).stream();
        Stream<String> urls = Stream.concat(urls(ingress), atAddress);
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
        boolean tls = domainOf(cluster, classOf(ingress))
                        .filter(domain -> ("." + host).endsWith("." + domain))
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
        boolean portsTaken = cluster.services().get("kube-system", "traefik").map(Service::getStatus).stream()
                .flatMap(status -> status.getConditions().stream())
                .anyMatch(condition -> ASSIGNED.equals(condition.getType()) && "False".equals(condition.getStatus()));
        return portsTaken ? Optional.empty() : whyUnserved();
    }

    /** Returns why Traefik does not serve the Ingress. Nothing is known about other controllers. */
    private Optional<String> whyUnserved() {
        if (domainOf(cluster, classOf(ingress)).isEmpty()) {
            return Optional.empty();
        }
        boolean ready = cluster.daemonSets()
                .get("kube-system", "traefik")
                .map(DaemonSet::getStatus)
                .filter(status -> Objects.requireNonNullElse(status.getNumberReady(), 0) > 0)
                .isPresent();
        if (!ready) {
            return Optional.of(subject() + " is waiting for Traefik");
        }
        return address().isEmpty() ? Optional.of(subject() + " has no address") : Optional.empty();
    }

    Optional<Cause> problem() {
        String name = classOf(ingress);
        if (name.isEmpty()
                ? cluster.ingressClasses().all().isEmpty()
                : cluster.ingressClasses().get(name).isEmpty()) {
            return Optional.of(new Cause(
                    Rank.NETWORK,
                    subject() + " gets no traffic, because the cluster has no IngressClass"
                            + (name.isEmpty() ? "" : " " + DisplayName.sanitise(name, 100)),
                    "Leave the class unset in the application's values, and check ingress:status."));
        }
        return whyUnserved().map(reason -> new Cause(Rank.NETWORK, reason, "Check ingress:status."));
    }

    private String subject() {
        return "The Ingress " + ingress.getMetadata().getName();
    }
}
