package org.bowline.applications.plan;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.DisplayName;
import org.bowline.api.plan.Plan;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.application.Requirement;
import org.bowline.driver.kubernetes.api.NetworkOffer;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.kubernetes.client.api.ClusterState;

/** Compares the addresses, ports and URLs that a revision needs with those that are free. Does not block. */
final class NetworkCheck {
    private static final int MAX_FINDINGS = 20;

    private final PlanBuilder plan;
    private final Rendered next;
    private final ClusterState cluster;
    private final NetworkOffer offer;
    private final Set<String> warnings = new HashSet<>();
    private int refusals;

    NetworkCheck(PlanBuilder plan, Rendered next, ClusterState cluster, NetworkOffer offer) {
        this.plan = plan;
        this.next = next;
        this.cluster = cluster;
        this.offer = offer;
    }

    void run() {
        List<Resource> resources = next.resources().stream()
                .filter(resource -> !resource.hook() || resource.isHookOf(plan.action()))
                .toList();
        checkLoadBalancers(resources);
        checkRoutes(resources);
        checkSharedHosts();
        for (Resource resource : resources) {
            for (String port : values(resource, Requirement.Type.HOST_PORT)) {
                if (offer.reservedPorts().stream().map(String::valueOf).anyMatch(port::equals)) {
                    report(
                            resource,
                            Requirement.Type.HOST_PORT,
                            "needs the hostPort " + port + ", which the hosts use themselves");
                }
            }
        }
        if (!offer.enforcesPolicies() && !next.ofKind("NetworkPolicy").isEmpty()) {
            plan.warn(
                    "The chart's NetworkPolicies are not enforced, because the module bowline-network-policy is not running");
        }
    }

    private void checkLoadBalancers(List<Resource> resources) {
        Map<String, Resource> own = new LinkedHashMap<>();
        List<Service> services = new ArrayList<>(
                cluster.services().all().stream().filter(this::isForeign).toList());
        Optional<Resource> ingress = resources.stream()
                .filter(resource -> domainOf(resource).isPresent())
                .findFirst();
        if (ingress.isPresent() && Traefik.service(cluster).isEmpty()) { // it starts on demand
            services.add(loadBalancer(Traefik.NAMESPACE, Traefik.NAME, List.of("80/TCP", "443/TCP"), List.of()));
        }
        if (ingress.isEmpty()
                && !plan.from().rendered().ofKind("Ingress").isEmpty()
                && otherIngresses().isEmpty()) { // it stops
            Traefik.service(cluster).ifPresent(services::remove);
        }
        for (Resource resource : resources) {
            List<String> ports = values(resource, Requirement.Type.LOAD_BALANCER_PORT);
            if (!ports.isEmpty()) {
                own.put(resource.namespace() + "/" + resource.name(), resource);
                services.add(loadBalancer(
                        resource.namespace(),
                        resource.name(),
                        ports,
                        values(resource, Requirement.Type.LOAD_BALANCER_ADDRESS)));
            }
        }
        Map<String, NetworkOffer.Outcome> outcomes = offer.loadBalancers().preview(services);
        own.forEach((name, resource) -> checkOutcome(resource, Objects.requireNonNull(outcomes.get(name))));
        Optional<String> ofTraefik =
                Optional.ofNullable(outcomes.get(Traefik.SERVICE)).flatMap(NetworkOffer.Outcome::conflict);
        if (ingress.isPresent() && ofTraefik.isPresent()) {
            report(
                    ingress.get(),
                    Requirement.Type.INGRESS_CLASS,
                    "needs the ports 80 and 443 for Traefik. " + ofTraefik.get()
                            + ". Give that Service another port, or add an address to the cluster's address pool");
        }
    }

    private void checkOutcome(Resource service, NetworkOffer.Outcome outcome) {
        outcome.conflict()
                .ifPresent(
                        why -> report(
                                service,
                                Requirement.Type.LOAD_BALANCER_PORT,
                                "would get no address. " + why
                                        + ". Change the Service's port or address, or add an address to the cluster's address pool"));
        outcome.movesTo()
                .ifPresent(address -> plan.warn("The Service %s moves to %s, so its clients must use that address"
                        .formatted(service.name(), address)));
    }

    /** @param ports such as {@code 80/TCP}. The dry run reports those that are not numbers */
    private Service loadBalancer(String namespace, String name, List<String> ports, List<String> requested) {
        // The age and the status of an existing Service decide which ports it keeps.
        ServiceBuilder service = cluster.services()
                .get(namespace, name)
                .map(ServiceBuilder::new)
                .orElseGet(ServiceBuilder::new)
                .editOrNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withType("LoadBalancer")
                .withLoadBalancerIP(String.join("", requested))
                .endSpec();
        for (String port : ports) {
            String[] parts = port.split("/", 2);
            if (parts[0].matches("\\d{1,5}")) {
                service.editSpec()
                        .addNewPort()
                        .withPort(Integer.valueOf(parts[0]))
                        .withProtocol(parts[1])
                        .endPort()
                        .endSpec();
            }
        }
        return service.build();
    }

    private void checkRoutes(List<Resource> resources) {
        Map<String, Ingress> taken = new HashMap<>();
        otherIngresses().forEach(other -> routes(other).forEach(route -> taken.put(route, other)));
        for (Resource resource : resources) {
            Optional<String> domain = domainOf(resource);
            for (String route :
                    domain.isPresent() ? values(resource, Requirement.Type.INGRESS_ROUTE) : List.<String>of()) {
                String needs = "needs " + new Requirement(Requirement.Type.INGRESS_ROUTE, route).describe();
                String host = hostOf(route);
                Ingress other = taken.get(route);
                if (other != null) {
                    report(
                            resource,
                            Requirement.Type.INGRESS_ROUTE,
                            "%s, which the Ingress %s/%s already has. Choose another host name or path"
                                    .formatted(
                                            needs,
                                            other.getMetadata().getNamespace(),
                                            other.getMetadata().getName()));
                } else if (!host.isEmpty() && !Traefik.isInDomain(host, domain.get())) {
                    warn("%s is outside the site's domain %s, so HTTPS needs a certificate of your own"
                            .formatted(DisplayName.sanitise(host, 100), domain.get()));
                }
            }
        }
    }

    /** Traefik prefers the longer rule, so a new route can take requests without being equal to another. */
    private void checkSharedHosts() {
        Set<String> installed = Set.copyOf(plan.from().rendered().routes());
        List<String> added = next.routes().stream()
                .filter(route -> !installed.contains(route))
                .toList();
        Set<String> risks = new TreeSet<>();
        for (Ingress other : otherIngresses()) {
            String namespace = other.getMetadata().getNamespace();
            if (namespace.equals(plan.release().namespace())) {
                continue;
            }
            for (String host :
                    routes(other).stream().map(NetworkCheck::hostOf).distinct().toList()) {
                if (added.stream().anyMatch(route -> competes(route, host))) {
                    risks.add("An Ingress can take requests for %s from the namespace %s"
                            .formatted(host.isEmpty() ? "any host name" : host, namespace));
                }
            }
        }
        Plan.Builder findings = Plan.titled("Shared host names");
        risks.forEach(risk -> findings.consent(PrivilegeCheck.CONSENT, risk));
        plan.include(findings.build());
    }

    /** A route with neither a host name nor a path has the shortest rule, so it only gets what no other one takes. */
    private static boolean competes(String route, String otherHost) {
        String host = hostOf(route);
        if (host.isEmpty()) {
            return !route.equals("/");
        }
        return host.equals(otherHost) || host.equals(wildcardFor(otherHost)) || otherHost.equals(wildcardFor(host));
    }

    private static String wildcardFor(String host) {
        return host.replaceFirst("^[^.]+", "*");
    }

    private static String hostOf(String route) {
        return route.substring(0, Math.max(0, route.indexOf('/')));
    }

    /** Returns the Ingresses of other applications that Bowline serves. */
    private List<Ingress> otherIngresses() {
        return cluster.ingresses().all().stream()
                .filter(other -> isForeign(other) && !Traefik.isGenerated(other))
                .filter(other -> domainOf(Traefik.classOf(other)).isPresent())
                .toList();
    }

    private static List<String> routes(Ingress ingress) {
        if (ingress.getSpec().getRules().isEmpty()) {
            return List.of("/"); // for its default backend
        }
        return ingress.getSpec().getRules().stream()
                .filter(rule -> rule.getHttp() != null)
                .flatMap(rule -> rule.getHttp().getPaths().stream()
                        .map(path -> Requirement.route(
                                Objects.requireNonNullElse(rule.getHost(), ""),
                                Objects.requireNonNullElse(path.getPath(), ""))))
                .toList();
    }

    /** Returns the site's domain if the resource is an Ingress that Bowline serves. */
    private Optional<String> domainOf(Resource resource) {
        return values(resource, Requirement.Type.INGRESS_CLASS).stream()
                .findFirst()
                .flatMap(this::domainOf);
    }

    private Optional<String> domainOf(String ingressClass) {
        return Traefik.domainOf(cluster, ingressClass);
    }

    private boolean isForeign(HasMetadata object) {
        ObjectKey key = new ObjectKey(
                object.getKind(),
                object.getMetadata().getNamespace(),
                object.getMetadata().getName());
        return !next.declares(key) && !plan.from().rendered().declares(key);
    }

    private static List<String> values(Resource resource, Requirement.Type type) {
        return resource.requirements().stream()
                .filter(one -> one.type() == type)
                .map(Requirement::value)
                .toList();
    }

    /** Only warns if the installed revision has the same need, so that it can still be upgraded or rolled back. */
    private void report(Resource resource, Requirement.Type type, String problem) {
        String text = "The " + DisplayName.sanitise(resource.kind() + " " + resource.name(), 300) + " " + problem;
        boolean unchanged = plan.from().rendered().resources().stream()
                .anyMatch(old -> old.key().equals(resource.key())
                        && values(old, type).equals(values(resource, type))
                        && values(old, Requirement.Type.LOAD_BALANCER_ADDRESS)
                                .equals(values(resource, Requirement.Type.LOAD_BALANCER_ADDRESS)));
        if (unchanged) {
            warn(text);
        } else if (refusals++ < MAX_FINDINGS) {
            plan.refuse(ApplicationRefusals.UNSUPPORTED, text);
        }
    }

    private void warn(String text) {
        if (warnings.size() < MAX_FINDINGS && warnings.add(text)) {
            plan.warn(text);
        }
    }
}
