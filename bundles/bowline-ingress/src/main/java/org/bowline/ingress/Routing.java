package org.bowline.ingress;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLSBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.kubernetes.client.api.ClusterState;

/** Decides which names the site serves, and with which certificates. All methods are pure functions. */
record Routing(ClusterState state, IngressSettings.Values settings) {
    private static final int MAX_PRIORITY = 20; // less than the length of any rule with a host name

    /** Returns the Ingresses for Traefik, oldest first. The API server gives the default class only to new ones. */
    List<Ingress> ingresses() {
        return state.ingresses().all().stream()
                .filter(ingress -> settings.enabled()
                        && !Traefik.isGenerated(ingress)
                        && List.of("", Traefik.NAME).contains(Traefik.classOf(ingress)))
                .sorted(Comparator.comparing(ingress -> ingress.getMetadata().getCreationTimestamp()))
                .toList();
    }

    /** Returns the oldest Ingress of each host name, in the same order. */
    Map<String, Ingress> hosts() {
        Map<String, Ingress> hosts = new LinkedHashMap<>();
        for (Ingress ingress : ingresses()) {
            ingress.getSpec().getRules().stream()
                    .filter(rule -> rule.getHost() != null)
                    .forEach(rule -> hosts.putIfAbsent(rule.getHost(), ingress));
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
        boolean taken = ingresses().stream()
                .map(Ingress::getSpec)
                .anyMatch(spec ->
                        spec.getRules().isEmpty() || spec.getRules().stream().anyMatch(rule -> rule.getHost() == null));
        return hosts().keySet().stream()
                .filter(host -> !taken
                        && (settings.defaultHost().isEmpty()
                                || settings.defaultHost().equals(host)))
                .findFirst();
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
        defaultHost().ifPresent(host -> desired.addAll(withoutHost(host)));
        return desired;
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
                .limit(MAX_PRIORITY)
                .toList();
        return IntStream.range(0, routes.size())
                .mapToObj(i -> copy(routes.get(i).original(), routes.get(i).path(), i + 1))
                .toList();
    }

    private static Ingress copy(Ingress original, HTTPIngressPath path, int priority) {
        ObjectMeta source = original.getMetadata();
        Map<String, String> options = new TreeMap<>(source.getAnnotations());
        options.keySet().removeIf(key -> !key.startsWith("traefik."));
        options.put("traefik.ingress.kubernetes.io/router.priority", String.valueOf(priority));
        return generated(source.getNamespace(), "by-address-" + priority + "-" + source.getUid())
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
