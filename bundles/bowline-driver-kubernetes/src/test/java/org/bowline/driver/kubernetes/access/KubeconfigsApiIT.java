package org.bowline.driver.kubernetes.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.bowline.driver.kubernetes.access.TestKubeconfigs.NOW;
import static org.bowline.driver.kubernetes.access.TestKubeconfigs.grant;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.release.Pem;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.Templates;
import org.bowline.driver.kubernetes.pki.CertificateAuthority;
import org.bowline.driver.kubernetes.pki.NodeCredentials;
import org.bowline.kubernetes.client.api.Clients;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.PodSecurity;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class KubeconfigsApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer("clusterrole-aggregation-controller");

    private static final String BACKEND = "{service: {name: web, port: {number: 80}}}";

    private final TestKubeconfigs site = new TestKubeconfigs();
    private final KubernetesClient api = SERVER.client();
    private final KubeconfigBindings bindings = new KubeconfigBindings(api);
    private final List<KubernetesClient> clients = new ArrayList<>();

    @TempDir
    Path directory;

    KubeconfigsApiIT() throws IOException {}

    @AfterEach
    void closeClients() {
        clients.forEach(KubernetesClient::close);
    }

    /** One test, because the server needs a restart to get the authorizers, and loses the default roles afterwards. */
    @Test
    void aKubeconfigHasOnlyItsRoleAndOnlyUntilItEnds() throws IOException {
        Kubectl kubectl = new Kubectl(TestApiServer.program("kubectl"), SERVER.kubeconfig());
        kubectl.apply(Templates.render("editor-policies.yaml", Map.of()));
        kubectl.apply("""
    apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata:
      name: traefik
      labels: {app.kubernetes.io/managed-by: bowline}
      annotations: {bowline.io/domain: site.internal}
    spec: {controller: traefik.io/ingress-controller}
    """);
        Files.writeString(
                directory.resolve("removed-nodes.conf"),
                Files.readString(SERVER.kubeconfig()).replace(":16443", ":1/access-was-revoked"));
        SERVER.stop();
        SERVER.start("--authorization-config=" + writeAuthorization());
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Stream.of("view", "edit", "admin").allMatch(this::isAggregated));

        checkViewer();
        checkNamespaceAdmin();
        checkApiService();
        checkPriorityClasses();
        checkIngresses();
        checkRevocation();
    }

    private boolean isAggregated(String role) {
        return api.rbac().clusterRoles().withName(role).require().getRules().stream()
                .anyMatch(rule -> rule.getResources().contains("pods/log"));
    }

    private void checkViewer() throws IOException {
        IssuedKubeconfig issued = issue(grant("view"));
        KubernetesClient viewer = connect(issued, null);
        awaitStatus(200, () -> viewer.pods().inAnyNamespace().list());
        awaitStatus(403, () -> viewer.secrets().inNamespace("default").list());
        awaitStatus(403, () -> viewer.resource(pod("default", false)).create());

        KubernetesClient expired = connect(issued, Instant.now().minusSeconds(1));
        awaitStatus(401, () -> expired.pods().inAnyNamespace().list());
    }

    private void checkNamespaceAdmin() throws IOException {
        String shop = SERVER.newNamespace();
        KubernetesClient user = connect(issue(grant("admin", shop)), null);
        Secret record = api.resource(secret(shop, "sh.helm.release.v1.shop.v1", Map.of("owner", "helm")))
                .create();

        awaitStatus(200, () -> user.resource(pod(shop, false)).dryRun().create());
        awaitStatus(200, () -> user.resource(secret(shop, "own", Map.of())).create());
        awaitStatus(403, () -> user.resource(pod(shop, true)).dryRun().create());
        awaitStatus(403, () -> user.secrets().inNamespace("kube-system").list());
        awaitStatus(
                403,
                () -> user.resource(secret(shop, "own", Map.of("owner", "helm")))
                        .update());
        awaitStatus(
                403,
                () -> user.resource(secret(shop, "sh.helm.release.v1.shop.v2", Map.of()))
                        .create());
        awaitStatus(403, () -> user.resource(record).delete());
        assertThatThrownBy(() -> new PodSecurity(user).enforce(shop, PodSecurity.PRIVILEGED))
                .hasMessageContaining("403");

        api.resource(new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName("operator")
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "cluster-admin")
                        .addNewSubject("", "ServiceAccount", "operator", shop)
                        .build())
                .create();
        for (String namespace : List.of(shop, "kube-system")) {
            api.resource(new RoleBindingBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName("operator")
                            .endMetadata()
                            .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "edit")
                            .addNewSubject("", "ServiceAccount", "local", null)
                            .addNewSubject("", "ServiceAccount", "operator", shop)
                            .build())
                    .create();
        }
        assertThat(bindings.prepareNamespaces(grant("edit", shop)))
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("cluster-admin"),
                        warning -> assertThat(warning).contains("edit", "kube-system"));

        new PodSecurity(api).enforce(shop, PodSecurity.PRIVILEGED);
        reconcile(site.list());
        awaitStatus(403, () -> user.pods().inNamespace(shop).list());
        checkRefusedNamespaces(shop);
    }

    private void checkRefusedNamespaces(String privileged) {
        String unlabelled = SERVER.newNamespace();
        api.resource(pod(unlabelled, true)).create();
        for (String namespace : List.of(privileged, unlabelled, "kube-system")) {
            assertThatThrownBy(() -> issue(grant("edit", "default", namespace)))
                    .isInstanceOfSatisfying(
                            RefusedException.class,
                            e -> assertThat(e.refusal()).isEqualTo(KubeconfigBindings.NAMESPACE_PRIVILEGED));
        }
        assertThat(PodSecurity.level(api.namespaces().withName("default").require()))
                .isEmpty();
        assertThatThrownBy(() -> issue(grant("view", "missing"))).isInstanceOf(RefusedException.class);
    }

    private void checkApiService() throws IOException {
        String shop = SERVER.newNamespace();
        KubernetesClient editor = connect(issue(grant("edit", "default", shop)), null);
        Service changed = service("default", "kubernetes");
        await().atMost(Duration.ofSeconds(30)).until(() -> api.resource(changed).get() != null);

        awaitStatus(
                200, () -> editor.resource(service("default", "own")).dryRun().create());
        awaitStatus(
                200, () -> editor.resource(service(shop, "kubernetes")).dryRun().create());
        awaitStatus(403, () -> editor.resource(changed).update());
        awaitStatus(403, () -> editor.resource(changed).delete());
        awaitStatus(403, () -> editor.services().inNamespace("default").delete());
        awaitStatus(403, () -> editor.resource(changed).create());

        // An administrator can delete the Service, and the API server can recreate it.
        assertThat(api.resource(changed).delete()).hasSize(1);
        await().atMost(Duration.ofSeconds(30)).until(() -> api.resource(changed).get() != null);
    }

    private void checkPriorityClasses() throws IOException {
        String shop = SERVER.newNamespace();
        Pod critical = pod(shop, false);
        critical.getSpec().setPriorityClassName("system-node-critical");
        api.resource(critical).create();
        assertThatThrownBy(() -> issue(grant("edit", shop))).isInstanceOf(RefusedException.class);

        new PodSecurity(api).enforce(shop, PodSecurity.BASELINE);
        awaitStatus(403, () -> api.resource(critical).dryRun().create());
    }

    private void checkIngresses() throws IOException {
        String shop = SERVER.newNamespace();
        var editor = connect(issue(grant("edit", shop)), null)
                .network()
                .v1()
                .ingresses()
                .inNamespace(shop);
        String rule = "{host: '%s', http: {paths: [{path: /a, pathType: Prefix, backend: " + BACKEND + "}]}}";
        String own = rule.formatted(shop + ".site.internal");
        String priority = "traefik.ingress.kubernetes.io/router.priority: '-2'";
        Ingress allowed = ingress("a: b", "rules: [" + own + ", " + own.replace(shop, "api." + shop) + "]");
        awaitStatus(200, () -> editor.resource(allowed).dryRun().create());
        for (Ingress denied : List.of(
                ingress("", "rules: [" + own.replace(shop, "my" + shop) + "]"),
                ingress("", "rules: [" + own.replace(shop, shop + ".bank") + "]"),
                ingress("", "rules: [" + own.replace(shop, "*." + shop) + "]"),
                ingress("", "rules: [" + own.replace("/a", "/a`") + "]"),
                ingress("", "rules: [" + rule.formatted("") + "]"),
                ingress("", "defaultBackend: " + BACKEND),
                ingress(priority, "rules: [" + own + "]"))) {
            awaitStatus(403, () -> editor.resource(denied).dryRun().create());
        }

        String given = "defaultBackend: %s, rules: [%s, %s]"
                .formatted(BACKEND, rule.formatted("given.example"), rule.formatted(""));
        api.resource(ingress(priority, given)).inNamespace(shop).create();
        awaitStatus(
                200,
                () -> editor.resource(ingress(priority, given.replaceFirst("/a", "/b")))
                        .update());
        awaitStatus(
                403,
                () -> editor.resource(ingress(priority, given.replace("/a", "/b")))
                        .update());
        awaitStatus(403, () -> editor.resource(ingress("", given)).update());
    }

    private Ingress ingress(String annotations, String spec) {
        String yaml = "metadata: {name: web, annotations: {%s}}\nspec: {%s}".formatted(annotations, spec);
        return api.getKubernetesSerialization().unmarshal(yaml, Ingress.class);
    }

    private void checkRevocation() throws IOException {
        KubeconfigList lagging = site.list();
        IssuedKubeconfig kept = issue(grant("admin"));
        IssuedKubeconfig lost = issue(grant("admin"));
        reconcile(lagging);
        KubernetesClient thief = connect(lost, null);
        var binding = api.rbac().clusterRoleBindings().withName(lost.user());
        var copy = binding.require()
                .edit()
                .withNewMetadata()
                .withName("copy")
                .endMetadata()
                .build();
        awaitStatus(200, () -> thief.resource(copy).create());

        // As after an etcd restore, the revoked kubeconfig has its binding, and the valid one has none.
        site.revoke(lost);
        bindings.revoke(kept);
        writeAuthorization();
        awaitStatus(500, () -> thief.nodes().list());
        Kubectl kubectl = new Kubectl(TestApiServer.program("kubectl"), directory.resolve("kubeconfig"));
        assertThatThrownBy(() -> kubectl.drain("a")).hasMessageContaining("access-was-revoked");

        reconcile(site.list());
        assertThat(binding.get()).isNull();
        KubernetesClient admin = connect(kept, null);
        awaitStatus(
                200,
                () -> admin.resource(secret("default", "record", Map.of("owner", "helm")))
                        .create());
    }

    private void reconcile(KubeconfigList list) throws IOException {
        bindings.reconcile(list, ClusterState.of(api.namespaces().list().getItems()));
    }

    private IssuedKubeconfig issue(Grant grant) throws IOException {
        bindings.prepareNamespaces(grant);
        IssuedKubeconfig issued = site.issue(grant);
        bindings.grant(issued);
        return issued;
    }

    private Path writeAuthorization() throws IOException {
        String text = new Authorization(site.cluster.group, new NodePaths(directory))
                .render(site.cluster.spec(FIRST), NOW)
                .replace(NodePaths.CONFIG.toString(), directory.toString());
        Path file = directory.resolve("authorization.yaml");
        AtomicFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
        return file;
    }

    private KubernetesClient connect(IssuedKubeconfig issued, Instant expiry) throws IOException {
        CertificateAuthority ca = new CertificateAuthority(
                Pem.read(SERVER.kubeconfig().resolveSibling("cert.pem"), "CERTIFICATE"),
                Pem.read(SERVER.kubeconfig().resolveSibling("key.pem"), "PRIVATE KEY"));
        KeyPair pair = CertificateAuthority.newKeyPair();
        String text = NodeCredentials.kubeconfig(
                "plant",
                issued.id(),
                "https://" + api.getMasterUrl().getAuthority(),
                ca.pem(),
                ca.issueUntil(pair.getPublic().getEncoded(), issued.user(), expiry),
                Pem.text("PRIVATE KEY", pair.getPrivate().getEncoded()));
        KubernetesClient client = Clients.open(Files.writeString(directory.resolve("kubeconfig"), text));
        clients.add(client);
        return client;
    }

    private static void awaitStatus(int expected, Runnable request) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            try {
                request.run();
                assertThat(expected).as("the request has succeeded").isEqualTo(200);
            } catch (KubernetesClientException e) {
                assertThat(e.getCode()).as(e.getMessage()).isEqualTo(expected);
            }
        });
    }

    private static Secret secret(String namespace, String name, Map<String, String> labels) {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .withLabels(labels)
                .endMetadata()
                .build();
    }

    private static Service service(String namespace, String name) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .addNewPort()
                .withPort(6443)
                .endPort()
                .endSpec()
                .build();
    }

    private static Pod pod(String namespace, boolean hostPid) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .withHostPID(hostPid)
                .addNewContainer()
                .withName("web")
                .withImage("web")
                .endContainer()
                .endSpec()
                .build();
    }
}
