package org.bowline.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.NetworkAccess;
import org.bowline.driver.kubernetes.api.NetworkModule;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class IngressReconcilerApiIT implements NetworkAccess {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private static final String SYSTEM = Traefik.NAMESPACE;

    private final KubernetesClient api = SERVER.client();
    private final String namespace = SERVER.newNamespace();
    private final List<byte[]> secrets = new ArrayList<>(List.of(new byte[32]));
    private final IngressReconciler reconciler = new IngressReconciler(
            TestServices.proxy(KubernetesAccess.class, (self, method, arguments) -> secrets), this);
    private IngressSettings.Values settings = new IngressSettings.Values(true, "site.internal", false, "");
    private Optional<String> image = Optional.of("traefik:1");
    private Instant now = Instant.now();

    @Override
    public Optional<Path> cniPlugin(NetworkModule module) {
        return Optional.empty();
    }

    @Override
    public boolean isActing() {
        return true;
    }

    @Override
    public Map<String, String> gateways() {
        return Map.of();
    }

    @Override
    public void apply(String manifest) throws IOException {
        new Kubectl(TestApiServer.program("kubectl"), SERVER.kubeconfig()).apply(manifest);
    }

    @Override
    public Optional<String> ingressImage() {
        return image;
    }

    @AfterEach
    void removeEverything() throws IOException {
        api.network().v1().ingresses().inNamespace(namespace).delete();
        api.secrets().inNamespace(SYSTEM).delete();
        settle();
    }

    private ClusterState read() {
        List<HasMetadata> objects = new ArrayList<>();
        for (var type : List.of(Ingress.class, Service.class, DaemonSet.class, Secret.class)) {
            objects.addAll(api.resources(type).inAnyNamespace().list().getItems());
        }
        objects.addAll(api.resources(IngressClass.class).list().getItems());
        return ClusterState.of(objects);
    }

    /** Runs the rounds that a change causes, and checks that a further one writes nothing. */
    private Routing settle() throws IOException {
        for (int round = 0; round < 2; round++) {
            reconciler.reconcile(new Routing(read(), settings), api, now);
        }
        ClusterState settled = read();
        reconciler.reconcile(new Routing(settled, settings), api, now);
        assertThat(read().secrets().all()).isEqualTo(settled.secrets().all());
        assertThat(read().ingresses().all()).isEqualTo(settled.ingresses().all());
        return new Routing(settled, settings);
    }

    private Ingress publish(String name, String host, String fields) {
        return api.resource(api.getKubernetesSerialization()
                        .unmarshal("""
                ---
                metadata: {name: %1$s, namespace: %2$s}
                spec:
                  rules: [{host: %3$s, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: %1$s, port: {number: 80}}}}]}}]
                  %4$s""".formatted(name, namespace, host, fields), Ingress.class))
                .create();
    }

    @Test
    void aKeyRotationReplacesTheCertificates() throws IOException {
        String host = "shop.site.internal";
        publish("shop", host, "");
        settle();

        secrets.add(0, "the secret after a key rotation.".getBytes(StandardCharsets.US_ASCII));

        assertThat(certificateFor(settle(), host).orElseThrow().issuer())
                .isEqualTo(new SiteAuthority("site.internal", secrets).fingerprint());
    }

    private static Optional<Certificate> certificateFor(Routing routing, String host) {
        return Certificate.choose(Certificate.list(routing.state()), host);
    }

    private static List<String> certifiedHosts(Routing routing) {
        return Certificate.list(routing.state()).stream()
                .flatMap(certificate -> certificate.hosts().stream())
                .toList();
    }

    private static List<String> servedAtTheAddress(Routing routing) {
        return routing.state().ingresses().all().stream()
                .filter(Traefik::isGenerated)
                .flatMap(ingress -> ingress.getMetadata().getOwnerReferences().stream())
                .map(OwnerReference::getName)
                .toList();
    }

    @Test
    void traefikRunsOnlyWhileThereIsAnIngress() throws IOException {
        assertThat(settle().state().daemonSets().all()).isEmpty();

        Ingress shop = publish("shop", "shop.site.internal", "");
        assertThat(settle().state().daemonSets().all()).hasSize(1);

        api.apps().daemonSets().inNamespace(SYSTEM).delete();
        assertThat(settle().state().daemonSets().all()).hasSize(1);

        api.resource(shop).delete();
        ClusterState state = settle().state();
        assertThat(state.daemonSets().all()).isEmpty();
        assertThat(state.services().in(SYSTEM)).isEmpty();
        assertThat(state.ingresses().all()).isEmpty();
    }

    @Test
    void theSiteCertifiesOnlyTheNamesInItsDomainThatHaveNoOtherCertificate() throws IOException {
        api.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("present")
                        .endMetadata()
                        .build())
                .create();
        publish("plain", "plain.site.internal", "");
        publish("missing", "missing.site.internal", "tls: [{secretName: absent}]");
        publish("older", "own.site.internal", "");
        publish("own", "own.site.internal", "tls: [{secretName: present}]");
        publish("outside", "example.com", "");
        publish("other", "other.site.internal", "ingressClassName: nginx");

        Routing routing = settle();

        assertThat(certifiedHosts(routing)).containsExactlyInAnyOrder("plain.site.internal", "missing.site.internal");
        assertThat(routing.state()
                        .ingresses()
                        .get(SYSTEM, "site-certificates")
                        .orElseThrow()
                        .getSpec()
                        .getTls())
                .hasSize(2);
    }

    @Test
    void aCertificateIsRenewedUntilAnOwnOneReplacesIt() throws IOException {
        publish("shop", "shop.site.internal", "");
        Certificate first = certificateFor(settle(), "shop.site.internal").orElseThrow();

        now = now.plus(Duration.ofDays(300));
        assertThat(certificateFor(settle(), "shop.site.internal").orElseThrow().notAfter())
                .isAfter(first.notAfter());

        Certificate.WithKey own =
                new SiteAuthority("site.internal", List.of(new byte[32])).issue("*.site.internal", now);
        IngressReconciler.write(
                OwnCertificates.parse(own.chain() + own.key(), now).toSecret(), api);
        assertThat(certifiedHosts(settle())).containsExactly("*.site.internal");

        settings = new IngressSettings.Values(false, "site.internal", false, "");
        Routing off = settle();
        assertThat(off.state().ingressClasses().all()).isEmpty();
        assertThat(off.state().daemonSets().all()).isEmpty();
        assertThat(certifiedHosts(off)).as("a user's key is never deleted").hasSize(1);
    }

    @Test
    void oneApplicationIsServedAtTheAddress() throws IOException {
        publish("first", "first.site.internal", "");
        publish("second", "second.site.internal", "");
        assertThat(servedAtTheAddress(settle())).containsExactly("first");

        settings = new IngressSettings.Values(true, "site.internal", false, "second.site.internal");
        assertThat(servedAtTheAddress(settle())).containsExactly("second");

        publish("any", "null", "");
        assertThat(servedAtTheAddress(settle())).isEmpty();
    }

    @Test
    void aBundleWithoutTraefikIsReported() throws IOException {
        image = Optional.empty();
        publish("shop", "shop.site.internal", "");

        Routing routing = settle();

        assertThat(routing.state().ingressClasses().all()).isEmpty();
        assertThat(IngressStatus.of(routing, "", false, List.of(), now).problems())
                .singleElement()
                .asString()
                .contains("bundle");
    }

    @Test
    void aUsersOwnTraefikIsNeitherReplacedNorDeleted() throws IOException {
        settle();
        Service own = api.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace(SYSTEM)
                        .withName(Traefik.NAME)
                        .endMetadata()
                        .withNewSpec()
                        .addNewPort()
                        .withPort(81)
                        .endPort()
                        .endSpec()
                        .build())
                .create();

        assertThatIOException().isThrownBy(this::settle).withMessageContaining("another installation");
        settings = new IngressSettings.Values(false, "site.internal", false, "");
        settle();

        assertThat(api.resource(own).get()).isEqualTo(own);
        api.resource(own).delete();
    }

    @Test
    void aNamespaceThatRefusesItsCopyDoesNotHoldUpTheSite() throws IOException {
        publish("shop", "shop.site.internal", "");
        api.namespaces().withName(namespace).delete(); // without controllers, it keeps its objects

        for (int round = 0; round < 2; round++) {
            assertThatIOException()
                    .isThrownBy(() -> reconciler.reconcile(new Routing(read(), settings), api, now))
                    .withMessageContaining("being terminated");
        }

        assertThat(read().daemonSets().get(SYSTEM, Traefik.NAME)).isPresent();
        assertThat(read().ingresses().get(SYSTEM, "site-certificates")).isPresent();
    }
}
