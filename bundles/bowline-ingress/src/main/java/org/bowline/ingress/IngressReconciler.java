package org.bowline.ingress;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.NetworkAccess;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.ObjectIndex;

/**
 * Keeps Traefik, the certificates and the site's DNS zone in line with the Ingresses and the settings. It decides from
 * the cache, and each step can be repeated. Not thread-safe; calls block on the API server.
 */
final class IngressReconciler {
    static final String DNS_SERVICE = "site-dns";

    private final KubernetesAccess kubernetes;
    private final NetworkAccess network;
    private final Map<String, String> applied = new HashMap<>(); // the last text of each template

    IngressReconciler(KubernetesAccess kubernetes, NetworkAccess network) {
        this.kubernetes = kubernetes;
        this.network = network;
    }

    /** Makes the next round apply everything again, because another node or a restore may have changed it. */
    void forget() {
        applied.clear();
    }

    void reconcile(Routing routing, KubernetesClient api, Instant now) throws IOException {
        Optional<String> image = routing.settings().enabled() ? network.ingressImage() : Optional.empty();
        reconcileCertificates(routing, api, now); // first, so that Traefik never presents its own
        reconcileTraefik(routing, image, api);
        reconcileDns(routing, api);
        reconcileGenerated(routing, api); // last, because a quota or a webhook of an application may refuse a copy
    }

    /** Traefik runs only while it is needed, because it takes memory and the ports 80 and 443. */
    private void reconcileTraefik(Routing routing, Optional<String> image, KubernetesClient api) throws IOException {
        ClusterState state = routing.state();
        Optional<IngressClass> ingressClass = state.ingressClasses().get(Traefik.NAME);
        Optional<DaemonSet> pods = state.daemonSets().get(Traefik.NAMESPACE, Traefik.NAME);
        Optional<Service> service = Traefik.service(state);
        Optional<Service> notFound = state.services().get(Traefik.NAMESPACE, Routing.NOT_FOUND_SERVICE);
        if (image.isPresent()) {
            requireOwn(List.of(ingressClass, pods, service, notFound));
            apply("class.yaml", Map.of("domain", routing.settings().domain()), ingressClass.isPresent());
        } else {
            delete(ingressClass.filter(IngressReconciler::isOwn), api);
        }
        if (image.isPresent() && !routing.ingresses().isEmpty()) {
            boolean present = pods.isPresent() && service.isPresent() && notFound.isPresent();
            apply("traefik.yaml", Map.of("image", image.get()), present);
        } else {
            delete(notFound.filter(IngressReconciler::isOwn), api);
            delete(service.filter(IngressReconciler::isOwn), api);
            delete(pods.filter(IngressReconciler::isOwn), api);
        }
    }

    /** A user's chart may have objects with the same names. */
    private static boolean isOwn(HasMetadata object) {
        return "bowline".equals(object.getMetadata().getLabels().get("app.kubernetes.io/managed-by"));
    }

    private static void requireOwn(List<Optional<? extends HasMetadata>> objects) throws IOException {
        for (Optional<? extends HasMetadata> object : objects) {
            if (object.isPresent() && !isOwn(object.get())) {
                throw new IOException(
                        "the %s %s belongs to another installation. Remove it, or switch Ingress off in the settings"
                                .formatted(
                                        object.get().getKind(),
                                        object.get().getMetadata().getName()));
            }
        }
    }

    private void reconcileCertificates(Routing routing, KubernetesClient api, Instant now) throws IOException {
        Set<String> wanted = new HashSet<>();
        Map<String, List<Ingress>> hosts = routing.hosts();
        List<Certificate> certificates = Certificate.list(routing.state());
        Optional<SiteAuthority> authority = hosts.isEmpty()
                ? Optional.empty()
                : Optional.of(SiteAuthority.of(kubernetes, routing.settings().domain()));
        for (Map.Entry<String, List<Ingress>> entry : hosts.entrySet()) {
            String host = entry.getKey();
            Optional<Certificate> current = Certificate.choose(certificates, host);
            if (!routing.settings().covers(host)
                    || current.filter(Certificate::wasInstalled).isPresent()
                    || hasOwnSecret(host, entry.getValue(), api)) {
                continue;
            }
            wanted.add(host);
            if (current.filter(certificate -> authority.orElseThrow().isCurrent(certificate, now))
                    .isEmpty()) {
                write(authority.orElseThrow().issue(host, now).toSecret(), api);
            }
        }
        for (Certificate certificate : certificates) {
            if (!certificate.wasInstalled() && !wanted.containsAll(certificate.hosts())) {
                // By name, because a cached Secret has the API version of bare metadata.
                ApiCalls.run(() -> api.secrets()
                        .inNamespace(Traefik.NAMESPACE)
                        .withName(certificate.id())
                        .delete());
            }
        }
    }

    private static boolean hasOwnSecret(String host, List<Ingress> ingresses, KubernetesClient api) throws IOException {
        for (Ingress ingress : ingresses) {
            String namespace = ingress.getMetadata().getNamespace();
            Optional<String> name = Routing.secretFor(host, ingress);
            if (name.isPresent()
                    && ApiCalls.get(() -> api.secrets()
                                    .inNamespace(namespace)
                                    .withName(name.get())
                                    .get())
                            != null) {
                return true;
            }
        }
        return false;
    }

    private static void reconcileGenerated(Routing routing, KubernetesClient api) throws IOException {
        ObjectIndex<Ingress> cached = routing.state().ingresses();
        Set<Ingress> kept = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Ingress desired : routing.generated()) {
            ObjectMeta metadata = desired.getMetadata();
            Optional<Ingress> current = cached.get(metadata.getNamespace(), metadata.getName());
            current.ifPresent(kept::add);
            if (current.filter(one -> one.getSpec().equals(desired.getSpec())
                            && one.getMetadata().getAnnotations().equals(metadata.getAnnotations()))
                    .isEmpty()) {
                write(desired, api);
            }
        }
        for (Ingress ingress : cached.all()) {
            if (Traefik.isGenerated(ingress) && !kept.contains(ingress)) {
                delete(Optional.of(ingress), api);
            }
        }
    }

    private void reconcileDns(Routing routing, KubernetesClient api) throws IOException {
        Optional<Service> service = routing.state().services().get(Traefik.NAMESPACE, DNS_SERVICE);
        if (!routing.settings().enabled() || !routing.settings().dns()) {
            if (service.filter(IngressReconciler::isOwn)
                    .isPresent()) { // which is deleted last, because it shows that work remains
                ApiCalls.run(() -> api.configMaps()
                        .inNamespace(Traefik.NAMESPACE)
                        .withName("coredns-site")
                        .delete());
                applied.remove("dns-zone.yaml");
                reloadDns(routing, api);
                delete(service, api);
            }
            return;
        }
        requireOwn(List.of(service));
        apply("dns-service.yaml", Map.of(), service.isPresent());
        List<String> ofTraefik = Traefik.addressesOf(routing.state(), Traefik.NAME);
        String answers = (ofTraefik.isEmpty() ? Traefik.addressesOf(routing.state(), DNS_SERVICE) : ofTraefik)
                .stream()
                        .map(address -> "answer \"{{ .Name }} 60 IN A " + address + "\"")
                        .collect(Collectors.joining("\n        "));
        if (!answers.isEmpty()
                && apply("dns-zone.yaml", Map.of("domain", routing.settings().domain(), "answers", answers), true)) {
            reloadDns(routing, api);
        }
    }

    /** A kubelet updates a mounted ConfigMap when the pod changes, and otherwise only after a minute or more. */
    private static void reloadDns(Routing routing, KubernetesClient api) throws IOException {
        String patch = "{\"metadata\":{\"annotations\":{\"bowline.io/zone-changed\":\"" + Instant.now() + "\"}}}";
        for (Pod pod : routing.state().pods().in(Traefik.NAMESPACE)) {
            if ("kube-dns".equals(pod.getMetadata().getLabels().get("k8s-app"))) {
                ApiCalls.run(() -> api.pods()
                        .inNamespace(Traefik.NAMESPACE)
                        .withName(pod.getMetadata().getName())
                        .patch(PatchContext.of(PatchType.JSON_MERGE), patch));
            }
        }
    }

    /** Applies a template if it has changed or its objects are missing, and returns whether it did. */
    private boolean apply(String template, Map<String, String> values, boolean present) throws IOException {
        String text;
        try (InputStream in = Objects.requireNonNull(IngressReconciler.class.getResourceAsStream(template))) {
            text = new String(in.readNBytes(64 << 10), StandardCharsets.UTF_8);
        }
        for (Map.Entry<String, String> value : values.entrySet()) {
            text = text.replace("${" + value.getKey() + "}", value.getValue());
        }
        if (present && text.equals(applied.get(template))) {
            return false;
        }
        network.apply(text);
        applied.put(template, text);
        return true;
    }

    static void write(HasMetadata object, KubernetesClient api) throws IOException {
        ApiCalls.run(() ->
                api.resource(object).fieldManager("bowline").forceConflicts().serverSideApply());
    }

    private static void delete(Optional<? extends HasMetadata> object, KubernetesClient api) throws IOException {
        if (object.isPresent()) {
            ApiCalls.run(() -> api.resource(object.get()).delete());
        }
    }
}
