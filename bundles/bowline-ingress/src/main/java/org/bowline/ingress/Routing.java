package org.bowline.ingress;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressRuleValue;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackend;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackendBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLSBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.kubernetes.client.api.ClusterState;

/** Decides which names the site serves, and with which certificates. All methods are pure functions. */
record Routing(ClusterState state, IngressSettings.Values settings) {
    /** Leads to a port of Traefik that has no routes. */
    static final String NOT_FOUND_SERVICE = "traefik-not-found";

    private static final String PRIORITY = "traefik.ingress.kubernetes.io/router.priority";
    private static final int MAX_COPIES = 20;

    /** Below the priority of any user's rule, and above those of the copies. */
    private static final int NOT_FOUND_PRIORITY = -1;

    /** Returns the Ingresses for Traefik, oldest first. The API server gives the default class only to new ones. */
    List<Ingress> ingresses() {
        return state.ingresses().all().stream()
                .filter(ingress -> settings.enabled()
                        && !Traefik.isGenerated(ingress)
                        && List.of("", Traefik.NAME).contains(Traefik.classOf(ingress)))
                .sorted(Comparator.comparing(ingress -> ingress.getMetadata().getCreationTimestamp()))
                .toList();
    }

    /** Returns the Ingresses of each host name. Both are ordered by age. */
    Map<String, List<Ingress>> hosts() {
        Map<String, List<Ingress>> hosts = new LinkedHashMap<>();
        for (Ingress ingress : ingresses()) {
            ingress.getSpec().getRules().stream()
                    .flatMap(rule -> Stream.ofNullable(rule.getHost()))
                    .distinct()
                    .forEach(host -> hosts.computeIfAbsent(host, key -> new ArrayList<>())
                            .add(ingress));
        }
        return hosts;
    }

    /** Returns the Secret that an Ingress names for a host. Many charts name one that nothing creates. */
    static Optional<String> secretFor(String host, Ingress ingress) {
        return ingress.getSpec().getTls().stream()
                .filter(tls -> tls.getSecretName() != null
                        && (tls.getHosts().isEmpty() || tls.getHosts().contains(host)))
                .map(IngressTLS::getSecretName)
                .findFirst();
    }

    /** Returns the name that is also served at the address, unless an Ingress itself accepts any name. */
    Optional<String> defaultHost() {
        boolean taken = acceptsAnyName();
        return hosts().keySet().stream()
                .filter(host -> !taken
                        && (settings.defaultHost().isEmpty()
                                || settings.defaultHost().equals(host)))
                .findFirst();
    }

    private boolean acceptsAnyName() {
        return ingresses().stream()
                .map(Ingress::getSpec)
                .anyMatch(spec ->
                        spec.getRules().isEmpty() || spec.getRules().stream().anyMatch(rule -> rule.getHost() == null));
    }

    /** Returns the problem if the setting names a host that no Ingress has, so that nothing opens at the address. */
    Optional<Reason> checkDefaultHost() {
        String chosen = settings.defaultHost();
        if (chosen.isEmpty() || hosts().isEmpty() || hosts().containsKey(chosen) || acceptsAnyName()) {
            return Optional.empty();
        }
        return Optional.of(new Reason(
                "No application opens at the address, because no Ingress has the name " + chosen,
                "Change or clear defaultHost in the Ingress settings."));
    }

    /** Returns the Ingresses that this module should have created, with the copies of applications last. */
    List<Ingress> generated() {
        List<Ingress> desired = new ArrayList<>();
        List<IngressTLS> secrets = Certificate.list(state).stream()
                .map(certificate ->
                        new IngressTLSBuilder().withSecretName(certificate.id()).build())
                .toList();
        if (!secrets.isEmpty() && !ingresses().isEmpty()) {
            // Traefik chooses among the certificates of all Ingresses. An Ingress must have a rule, which can be empty.
            desired.add(generated(Traefik.NAMESPACE, "site-certificates")
                    .editSpec()
                    .withTls(secrets)
                    .addNewRule()
                    .withHost("certificates.invalid")
                    .endRule()
                    .endSpec()
                    .build());
        }
        defaultHost().ifPresent(host -> {
            desired.add(notFound());
            desired.addAll(withoutHost(host));
        });
        return desired;
    }

    /**
     * Answers with status 404 for the site's names. An Ingress cannot name an address, so the copies accept any name.
     * They would otherwise get the requests, and the cookies, for the paths that another application does not have.
     */
    private Ingress notFound() {
        Set<String> names = new TreeSet<>(hosts().keySet());
        names.add("*." + settings.domain());
        return generated(Traefik.NAMESPACE, "not-found")
                .editMetadata()
                .withAnnotations(Map.of(PRIORITY, String.valueOf(NOT_FOUND_PRIORITY)))
                .endMetadata()
                .editSpec()
                .withRules(names.stream().map(Routing::notFoundRule).toList())
                .endSpec()
                .build();
    }

    private static IngressRule notFoundRule(String host) {
        IngressBackend backend = new IngressBackendBuilder()
                .withNewService()
                .withName(NOT_FOUND_SERVICE)
                .withNewPort("http", null)
                .endService()
                .build();
        return new IngressRule(host, new HTTPIngressRuleValue(List.of(new HTTPIngressPath(backend, "/", "Prefix"))));
    }

    /**
     * Copies each path of a host into an Ingress for any name. Traefik prefers the longer rule by default, so the
     * copies get low priorities. Otherwise, a long path would take the requests of other applications.
     */
    private List<Ingress> withoutHost(String host) {
        record Route(Ingress original, HTTPIngressPath path) {}
        List<Route> routes = ingresses().stream()
                .flatMap(ingress -> ingress.getSpec().getRules().stream()
                        .filter(rule -> host.equals(rule.getHost()) && rule.getHttp() != null)
                        .flatMap(rule -> rule.getHttp().getPaths().stream())
                        .map(path -> new Route(ingress, path)))
                .sorted(Comparator.comparingInt(route ->
                        Objects.requireNonNullElse(route.path().getPath(), "").length()))
                .limit(MAX_COPIES)
                .toList();
        return IntStream.range(0, routes.size())
                .mapToObj(i -> copy(routes.get(i).original(), routes.get(i).path(), i))
                .toList();
    }

    /** Returns an Ingress for any name. The rank starts at 0, for the shortest path. */
    private static Ingress copy(Ingress original, HTTPIngressPath path, int rank) {
        ObjectMeta source = original.getMetadata();
        Map<String, String> options = new TreeMap<>(source.getAnnotations());
        options.keySet().removeIf(key -> !key.startsWith("traefik."));
        options.put(PRIORITY, String.valueOf(NOT_FOUND_PRIORITY - MAX_COPIES + rank));
        return generated(source.getNamespace(), "by-address-" + rank + "-" + source.getUid())
                .editMetadata()
                .withAnnotations(options)
                .addNewOwnerReference()
                .withApiVersion(original.getApiVersion())
                .withKind(original.getKind())
                .withName(source.getName())
                .withUid(source.getUid())
                .endOwnerReference()
                .endMetadata()
                .editSpec()
                .addNewRule()
                .withNewHttp()
                .withPaths(path)
                .endHttp()
                .endRule()
                .endSpec()
                .build();
    }

    private static IngressBuilder generated(String namespace, String name) {
        return new IngressBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .withLabels(Map.of(Traefik.GENERATED, "true"))
                .endMetadata()
                .withNewSpec()
                .withIngressClassName(Traefik.NAME)
                .endSpec();
    }
}
