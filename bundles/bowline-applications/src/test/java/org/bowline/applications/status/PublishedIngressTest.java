package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import org.bowline.applications.Fixtures;
import org.bowline.applications.model.ApplicationStatus.Link;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;

class PublishedIngressTest {
    private final IngressClass traefik = Fixtures.object(
            IngressClass.class, "metadata: {name: traefik, annotations: {bowline.io/domain: site.internal}}");
    private final DaemonSet ready = Fixtures.object(
            DaemonSet.class, "{metadata: {name: traefik, namespace: kube-system}, status: {numberReady: 1}}");
    private final Ingress ingress = Fixtures.object(Ingress.class, """
            metadata: {name: web, namespace: shop, uid: u1}
            spec:
              rules:
                - {host: shop.site.internal, http: {paths: [{path: /api}, {path: /}]}}
                - {host: shop.example.com, http: {paths: [{path: "/(.*)"}]}}
                - {host: "*.site.internal", http: {paths: [{path: /}]}}
            status: {loadBalancer: {ingress: [{ip: 192.0.2.100}]}}""");

    @Test
    void linksUseHttpsWhereTheSiteHasACertificate() {
        Ingress copy = Fixtures.object(Ingress.class, """
                metadata: {name: copy, namespace: shop, labels: {bowline.io/generated: "true"}, ownerReferences: [{uid: u1}]}
                spec: {rules: [{http: {paths: [{path: /}]}}]}""");

        assertThat(new PublishedIngress(ingress, ClusterState.of(traefik, copy)).links())
                .extracting(Link::url, Link::needsDns)
                .containsExactly(
                        tuple("http://192.0.2.100/", false),
                        tuple("https://shop.site.internal/", true),
                        tuple("http://shop.example.com/", true));
    }

    @Test
    void anIngressServesOnlyWithItsClassAReadyTraefikAndAnAddress() {
        assertThat(new PublishedIngress(ingress, ClusterState.of(traefik, ready)).problem())
                .isEmpty();
        assertThat(new PublishedIngress(ingress, ClusterState.of(traefik))
                        .pending()
                        .orElseThrow())
                .contains("Traefik");

        PublishedIngress unserved = new PublishedIngress(ingress, ClusterState.of());
        assertThat(unserved.problem().orElseThrow().reason()).contains("IngressClass");
        assertThat(unserved.pending()).as("the plan has warned").isEmpty();

        ingress.setStatus(null);
        assertThat(new PublishedIngress(ingress, ClusterState.of(traefik, ready))
                        .pending()
                        .orElseThrow())
                .contains("no address");
    }

    @Test
    void portsThatAnotherServiceHasAreReportedButDoNotBlockARollout() {
        Service refused = Fixtures.object(Service.class, """
                metadata: {name: traefik, namespace: kube-system}
                spec: {type: LoadBalancer}
                status: {conditions: [{type: bowline.io/AddressAssigned, status: "False", message: Port 80 is in use}]}""");
        ingress.setStatus(null);

        PublishedIngress published = new PublishedIngress(ingress, ClusterState.of(traefik, ready, refused));

        assertThat(published.pending()).isEmpty();
        assertThat(published.problem().orElseThrow().reason()).contains("no address");
    }
}
