package org.bowline.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;

class RoutingTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private final List<Ingress> ingresses = new ArrayList<>();

    /** Adds an Ingress that is younger than the others. */
    private Ingress add(String name, String host, String... paths) {
        String list = Stream.of(paths).map("{path: %s}"::formatted).collect(Collectors.joining(", "));
        Ingress ingress = YAML.unmarshal("""
                ---
                metadata: {name: %1$s, namespace: shop, uid: %1$s, creationTimestamp: "2026-01-01T00:00:0%2$dZ"}
                spec: {rules: [{host: %3$s, http: {paths: [%4$s]}}]}""".formatted(name, ingresses.size(), host, list), Ingress.class);
        ingresses.add(ingress);
        return ingress;
    }

    private Routing routing(String defaultHost) {
        return new Routing(
                ClusterState.of(ingresses), new IngressSettings.Values(true, "site.internal", false, defaultHost));
    }

    @Test
    void anIngressOfAnotherClassIsLeftAlone() {
        add("none", "none.site.internal", "/");
        add("own", "own.site.internal", "/").getSpec().setIngressClassName("traefik");
        add("other", "other.site.internal", "/").getSpec().setIngressClassName("nginx");
        add("old", "old.site.internal", "/")
                .getMetadata()
                .setAnnotations(Map.of("kubernetes.io/ingress.class", "nginx"));

        assertThat(routing("").hosts()).containsOnlyKeys("none.site.internal", "own.site.internal");
    }

    @Test
    void theOldestNameIsServedAtTheAddressUnlessAnotherIsChosen() {
        add("wiki", "wiki.site.internal", "/");
        add("blog", "blog.site.internal", "/");

        assertThat(routing("").defaultHost()).contains("wiki.site.internal");
        assertThat(routing("blog.site.internal").defaultHost()).contains("blog.site.internal");
        assertThat(routing("blog.site.internal").checkDefaultHost()).isEmpty();
        assertThat(routing("gone.site.internal").defaultHost()).isEmpty();
        assertThat(routing("gone.site.internal").checkDefaultHost()).isPresent();
    }

    @Test
    void anIngressForAnyNameKeepsTheAddress() {
        add("wiki", "wiki.site.internal", "/");
        add("any", "null", "/");

        assertThat(routing("wiki.site.internal").generated()).isEmpty();
        assertThat(routing("gone.site.internal").checkDefaultHost()).isEmpty();
    }

    @Test
    void theCopyOfALongerPathHasTheHigherPriority() {
        add("wiki", "wiki.site.internal", "/api", "/");

        assertThat(routing("").generated())
                .filteredOn(ingress -> ingress.getMetadata().getName().startsWith("by-address"))
                .extracting(RoutingTest::pathAndPriority)
                .containsExactly("/ -21", "/api -20");
    }

    @Test
    void theCopiesGetNoRequestsForTheSitesNames() {
        add("wiki", "wiki.site.internal", "/");
        add("api", "example.com", "/api");

        Ingress notFound = routing("").generated().get(0);

        assertThat(notFound.getSpec().getRules())
                .extracting(IngressRule::getHost)
                .containsExactly("*.site.internal", "example.com", "wiki.site.internal");
        assertThat(pathAndPriority(notFound)).isEqualTo("/ -1");
    }

    private static String pathAndPriority(Ingress copy) {
        String path =
                copy.getSpec().getRules().get(0).getHttp().getPaths().get(0).getPath();
        return path + " " + copy.getMetadata().getAnnotations().get("traefik.ingress.kubernetes.io/router.priority");
    }
}
