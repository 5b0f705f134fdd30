package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Rest;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Charts that Helm alone reports as installed although they do not work, or that block their own correction. */
class ChartCasesLongIT extends ApplicationScenario {
    private static final String BALANCER =
            "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, ports: [{port: %d}]}}";

    @BeforeAll
    void start() throws IOException {
        site = TestAgents.kubernetesSite(1);
        rest().post("/leader", Map.of());
        String bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        site.createCluster(site.planCluster(bundle, site.agents(), List.of(), Map.of("virtual-ip", site.virtualIp())));
        site.upload(Inputs.busybox());
        uploadChart("1.0.0", "size: {type: integer}");
    }

    private void uploadChart(String version, String fields) throws IOException {
        Path directory = site.lab().directory();
        Path chart = directory.resolve("kinds-" + version);
        Path source = Inputs.checkout("itests/src/test/resources/org/bowline/itests/kubernetes/kinds");
        ExternalProgram.run("cp", "-r", source.toString(), chart.toString());
        Files.writeString(Files.createDirectories(chart.resolve("crds")).resolve("queue.yaml"), """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: queues.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {kind: Queue, plural: queues}
                  versions:
                    - name: v1
                      served: true
                      storage: true
                      schema: {openAPIV3Schema: {type: object, properties: {%s}}}
                """.formatted(fields));
        site.helm("package", chart.toString(), "--version", version, "--destination", directory.toString());
        site.upload(directory.resolve("kinds-" + version + ".tgz"));
    }

    private String install(int exitCode, String name, String values) throws Exception {
        return shell(
                exitCode,
                "app:install kinds:1.0.0 --name " + name + " --timeout 30 --accept unsigned,privileges -y --values -",
                values);
    }

    private String upgrade(int exitCode, String name, String values) throws Exception {
        return shell(exitCode, "app:configure " + name + " --timeout 30 --accept unsigned -y --values -", values);
    }

    private String variable(String namespace, String name) throws IOException {
        return site.kubectl("exec", "-n", namespace, "main-0", "--", "/bin/busybox", "sh", "-c", "echo $" + name)
                .strip();
    }

    @Test
    @Order(1)
    void aDaemonSetThatExitsIsNeitherInstalledNorUpgraded() throws Exception {
        assertThat(install(REFUSED, "daemon", "script: exit 1")).contains("exited with code 1", "removed again");

        install(0, "daemon", "script: null");

        assertThat(upgrade(REFUSED, "daemon", "script: /bin/busybox sleep 2; exit 1"))
                .contains("Rolled back");
        eventually(() -> assertThat(status("daemon").path("health").asString()).isEqualTo("healthy"));
    }

    @Test
    @Order(2)
    void aPodThatChangesOnlyOnDeleteRunsTheNewRevisionWithItsOwnSecret() throws Exception {
        install(0, "set", """
                kind: StatefulSet
                strategy: OnDelete
                env: [{name: A_PASSWORD, value: first-secret}, {name: B_PASSWORD, value: second-secret}]""");

        upgrade(0, "set", "env: [{name: B_PASSWORD, value: '********'}]");

        assertThat(variable("set", "A_PASSWORD")).isEmpty();
        assertThat(variable("set", "B_PASSWORD")).isEqualTo("second-secret");
    }

    @Test
    @Order(3)
    void aFailedHookDoesNotBlockTheCorrectedOne() throws Exception {
        assertThat(upgrade(REFUSED, "set", "hook: 'false'")).contains("migrate", "Rolled back");

        upgrade(0, "set", "hook: 'true'");
    }

    @Test
    @Order(4)
    void aDefinitionIsUpgradedBeforeItsObjects() throws Exception {
        uploadChart("2.0.0", "size: {type: integer}, colour: {type: string}");
        String queue = "objects: [{apiVersion: example.com/v1, kind: Queue, metadata: {name: orders}, colour: red}]";

        assertThat(shell(0, "app:upgrade set --to 2.0.0 --accept unsigned,privileges -y --values -", queue))
                .contains("queues.example.com");

        upgrade(0, "daemon", "hook: ''");
        assertThat(get("queue orders -n set").path("colour").asString()).isEqualTo("red");
    }

    @Test
    @Order(5)
    void aPlanReportsWhatCannotWork() throws Exception {
        upgrade(0, "daemon", "objects: [" + BALANCER.formatted(80) + "]");
        upgrade(0, "daemon", "hook: ''");

        assertThat(install(REFUSED, "other", "objects: [" + BALANCER.formatted(80) + "]"))
                .contains("daemon/web");
        assertThat(install(REFUSED, "other", "objects: [" + BALANCER.formatted(6443) + "]"))
                .contains("the hosts");
        assertThat(install(REFUSED, "other", "strategy: Sometimes")).contains("Kubernetes rejects", "updateStrategy");
        assertThat(get("namespaces").findValuesAsString("name")).doesNotContain("other");

        String ingress = """
                objects:
                  - apiVersion: networking.k8s.io/v1
                    kind: Ingress
                    metadata: {name: site}
                    spec: {ingressClassName: nginx, defaultBackend: {service: {name: web, port: {number: 80}}}}""";
        assertThat(shell(0, "app:configure daemon --dry-run --values -", ingress))
                .contains("IngressClass nginx");
    }

    @Test
    @Order(6)
    void aPrivilegedPodNeedsConsentAndANamespaceWithoutEditors() throws Exception {
        Path editor = save(
                "editor.conf",
                shell(edge(1), "kubeconfig:create vendor --role edit --namespace daemon --expires-in 1h"));
        String listPods = read(editor, edge(1), "namespaces/daemon/pods");
        eventually(() -> assertThat(kubectl(listPods)).contains("PodList"));
        awaitFailure("--kubeconfig=" + editor + " -n daemon run root --image=none --privileged", "PodSecurity");
        awaitFailure("--kubeconfig=" + editor + " -n daemon delete secrets -l owner=helm", "Helm release");
        String pod = """
                objects:
                  - apiVersion: v1
                    kind: Pod
                    metadata: {name: root}
                    spec:
                      hostPID: true
                      terminationGracePeriodSeconds: 1
                      containers: [{name: main, image: '%s', command: [/bin/busybox, sleep, '600']}]""".formatted(
                get("daemonsets -n daemon").findValue("image").asString().replaceFirst("@.*", ""));

        assertThat(upgrade(REFUSED, "daemon", pod)).contains("kubeconfig:revoke");
        String label = "label namespace daemon --overwrite pod-security.kubernetes.io/enforce=";
        kubectl(label + "privileged");
        awaitFailure(listPods, "Forbidden");
        assertThat(shell(0, "kubeconfig:list")).contains("No access to daemon");
        kubectl(label + "baseline");
        eventually(() -> assertThat(kubectl(listPods)).contains("PodList"));

        shell(0, "kubeconfig:revoke vendor");
        assertThat(upgrade(REFUSED, "daemon", pod)).contains("hostPID=true");
        shell(0, "app:configure daemon --accept unsigned,privileges -y --values -", pod);
        upgrade(0, "daemon", "objects: []");
    }

    @Test
    @Order(7)
    void aKubeconfigEndsWithItsTokenDespiteABindingOfItsOwn() throws Exception {
        JsonNode token = rest().post("/tokens", Map.of("name", "ci", "role", "deployer"));
        Rest deployer = new Rest(
                "https://" + site.virtualIp() + ":" + edge(1).files().ui(),
                token.path("token").asString());
        JsonNode issued = deployer.post("/cluster/kubeconfigs", Map.of("name", "pipeline"));
        Path admin = save("admin.conf", issued.path("kubeconfig").asString());
        kubectl("--kubeconfig=%s create clusterrolebinding own --clusterrole=cluster-admin --user=bowline:kubeconfig:%s"
                .formatted(admin, issued.path("id").asString()));

        rest().delete("/tokens/" + token.path("id").asString());

        awaitFailure(read(admin, edge(1), "secrets"), "access-was-revoked");
        assertThat(rest().get("/cluster/kubeconfigs").findValuesAsString("name"))
                .containsExactly("laptop");
    }
}
