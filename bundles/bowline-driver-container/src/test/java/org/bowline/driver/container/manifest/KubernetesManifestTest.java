package org.bowline.driver.container.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.YamlAmplifier;
import org.junit.jupiter.api.Test;

class KubernetesManifestTest {
    private static final Peer A = node("a", NodeRole.CONTROL_PLANE);
    private static final Peer B = node("b", NodeRole.WORKER);
    private static final Peer C = node("c", NodeRole.WORKER);
    private static final List<Peer> NODES = List.of(A, B, C);

    /** As {@code kubectl create deployment --dry-run=client -o yaml} writes it. */
    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              creationTimestamp: null
              name: shop
            spec:
              replicas: 2
              selector:
                matchLabels: {app: shop}
              strategy: {}
              template:
                metadata:
                  labels: {app: shop}
                spec:
                  containers:
                  - image: hub:5000/shop:1.2
                    name: web
                    resources: {}
            status: {}
            """;

    private static final String CONFIG = """
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {colour: red, size: 7}}
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: db}, data: {password: c2VjcmV0}}
            """;

    private static Peer node(String name, NodeRole role) {
        return new Peer(new HostId(name.repeat(HostId.LENGTH)), name, "192.0.2." + (name.charAt(0) - 'a' + 1), role, 0);
    }

    private static KubernetesManifest read(String yaml) throws RefusedException {
        return KubernetesManifest.read(yaml.getBytes(StandardCharsets.UTF_8), A.name(), A.address(), Map.of());
    }

    private static String refusal(String yaml) {
        return catchThrowableOfType(RefusedException.class, () -> read(yaml)).detail();
    }

    /** The Deployment with more fields of its container, from line 18 on. */
    private static String container(String fields) {
        return DEPLOYMENT.replace("        resources: {}\n", fields.indent(8));
    }

    /** The Deployment with another field of its pod, in line 15. */
    private static String pod(String yaml, String field) {
        return yaml.replace("      containers:", "      " + field + "\n      containers:");
    }

    private static String nodes(String yaml) throws RefusedException {
        KubernetesManifest manifest = read(yaml);
        return NODES.stream()
                .filter(node -> !manifest.pods(node, NODES).isEmpty())
                .map(Peer::name)
                .collect(Collectors.joining());
    }

    @Test
    void podsRunOnTheFirstNodesThatMatch() throws Exception {
        String workers = "nodeSelector: {node-role.kubernetes.io/worker: ''}";

        assertThat(read(DEPLOYMENT).title()).isEqualTo("shop 1.2");
        assertThat(nodes(DEPLOYMENT)).isEqualTo("ab");
        assertThat(nodes(pod(DEPLOYMENT, workers))).isEqualTo("bc");
        assertThat(nodes(DEPLOYMENT.replace("Deployment", "DaemonSet").replace("  replicas: 2\n", "")))
                .isEqualTo("abc");
        assertThat(read(pod(DEPLOYMENT, "nodeName: c")).warnings(NODES))
                .containsExactly("Line 1: shop gets only 1 of its replicas: a node runs one at most");
        assertThat(read(pod(DEPLOYMENT, "nodeName: x")).warnings(NODES))
                .containsExactly("Line 1: shop matches no node");
    }

    @Test
    void allMistakesAreNamedWithTheirLines() {
        String yaml = container("""
                lifecycle: {preStop: {}}
                ports: [{containerPort: 70000}]
                volumeMounts: [{name: data, mountPath: /data, subPath: ../..}]
                envFrom: [{configMapRef: {name: gone}}]
                name: again
                """) + "---\n{apiVersion: apps/v1, kind: StatefulSet, spec: {}}\n";

        assertThat(refusal(yaml).split("\\. (?=Line)"))
                .containsExactly(
                        "Line 18: lifecycle is not supported in containers",
                        "Line 19: containerPort has to be a number from 1 to 65535",
                        "Line 20: name data is no volume of this pod",
                        "Line 20: subPath has to be a relative path without ..",
                        "Line 21: name gone is no ConfigMap of this manifest",
                        "Line 22: name is there twice",
                        "Line 25: kind StatefulSet is not supported, only ConfigMap, DaemonSet, Deployment, Namespace, PersistentVolumeClaim, Pod, Secret, Service");
        assertThat(refusal(DEPLOYMENT.replace("name: web", "name: [web"))).matches("Line 1[78]: this is not YAML.*");
        assertThat(refusal(DEPLOYMENT + "---\n" + DEPLOYMENT))
                .isEqualTo("Line 25: name shop is taken by the Deployment in line 1");
        assertThat(refusal(pod(DEPLOYMENT, "volumes: [{name: x, nfs: {path: /}}]")))
                .isEqualTo("Line 15: nfs is not supported in volumes");
        assertThat(refusal(DEPLOYMENT.replace("hub:5000/shop:1.2", "--privileged")))
                .startsWith("Line 16: image has to be");
        assertThat(refusal(CONFIG)).startsWith("It has 0 Pods");
    }

    @Test
    void aContainerGetsItsValuesFilledIn() throws Exception {
        String yaml = pod(
                container("""
                command: [sh, -c]
                args: ['echo $(URL) $$(URL) $(NONE)']
                envFrom: [{configMapRef: {name: settings}, prefix: my_}]
                env:
                  - {name: PASS, valueFrom: {secretKeyRef: {name: db, key: password}}}
                  - {name: IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
                  - {name: URL, value: '$(PASS)@$(IP)'}
                resources: {limits: {memory: 1.5Ki, cpu: 250m}}
                securityContext: {runAsUser: 7}
                """),
                "volumes: [{name: x, secret: {secretName: db, defaultMode: 0400, items: [{key: password, path: a/b}]}}]");

        Pod pod = read(yaml + CONFIG).pods(A, NODES).get(0);

        Pod.Container web = pod.containers().get(0);
        assertThat(web.env())
                .isEqualTo(Map.of(
                        "my_colour",
                        "red",
                        "my_size",
                        "7",
                        "PASS",
                        "secret",
                        "IP",
                        "192.0.2.1",
                        "URL",
                        "secret@192.0.2.1"));
        assertThat(web.arguments()).containsExactly("echo secret@192.0.2.1 $(URL) $(NONE)");
        assertThat(web.options())
                .containsExactly("--entrypoint=[\"sh\",\"-c\"]", "--memory=1536", "--cpus=0.250", "--user=7");
        assertThat(pod.volumes())
                .containsEntry("x", new Pod.ConfigFiles(new TreeMap<>(Map.of("a/b", "c2VjcmV0")), 256, -1));
    }

    @Test
    void aServiceIsAPortAndAName() throws Exception {
        String yaml = container("ports: [{name: sql, containerPort: 5432}]") + """
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: db}
                spec: {selector: {app: shop}, ports: [{port: 15432, targetPort: sql}]}
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {nodeName: c, containers: [{name: c, image: c}]}}
                """;

        KubernetesManifest manifest = read(yaml);

        assertThat(manifest.pods(B, NODES).get(0).ports()).containsExactly(new Pod.Port(15432, 5432, false, false, 24));
        assertThat(manifest.pods(B, NODES).get(0).hosts()).containsEntry("db", B.address());
        assertThat(manifest.pods(C, NODES).get(0).hosts()).containsEntry("db.default.svc.cluster.local", A.address());
        assertThat(manifest.warnings(NODES)).singleElement().asString().contains("reached from the whole network");
        assertThat(refusal(pod(yaml, "hostNetwork: true"))).contains("15432 and 5432 have to be the same");
    }

    @Test
    void whatHelmAddsIsLeftOut() throws Exception {
        String yaml = pod(DEPLOYMENT, "affinity: {nodeAffinity: }\n      hostIPC: false") + """
                ---
                {apiVersion: v1, kind: ServiceAccount, metadata: {name: shop}, automountServiceAccountToken: true}
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: t, annotations: {helm.sh/hook: test}}, spec: {a: b}}
                """;

        assertThat(read(yaml).warnings(NODES))
                .containsExactly(
                        "Line 23: kind ServiceAccount has no effect here",
                        "Line 25: kind Pod is a test of Helm, and is left out");
    }

    @Test
    void aSmallManifestCannotFillTheHeap() {
        String variable = "env: [{name: A, value: %s}]\n".formatted("a".repeat(90_000));

        assertThat(refusal(container(variable + "args: [" + "$(A),".repeat(10_000) + "]")))
                .startsWith("It is too large");
        assertThat(refusal(container("args: [" + "a,".repeat(400_000) + "]"))).startsWith("It has more than 50000");
        assertThat(refusal("x: " + "[".repeat(200_000))).contains("50 levels");
    }

    @Test
    void aLongKeyThatIsRepeatedWithManyPrefixesIsTooLarge() {
        StringBuilder sources = new StringBuilder();
        for (int i = 0; i < 2500; i++) {
            sources.append("{prefix: p%d, configMapRef: {name: c}},".formatted(i));
        }
        String config = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata:\n  ? %s\n  : x\n---\n";

        assertThat(refusal(config.formatted("k".repeat(100_000)) + container("envFrom: [" + sources + "]")))
                .contains("too large");
    }

    @Test
    void amplifiedManifestsStayWithinTheMemoryBudget() throws IOException {
        String example = Files.readString(Path.of("../../examples/providers/containers/hello.yaml"));

        Fuzz.amplify(
                yaml -> KubernetesManifest.read(yaml, "a", "192.0.2.1", Map.of())
                        .pods(A, NODES)
                        .size(),
                seed -> YamlAmplifier.amplify(seed, example, 100_000),
                96 << 20);
    }

    @Test
    void anyBytesAreReadOrRefused() throws IOException {
        byte[] example = Files.readAllBytes(Path.of("../../examples/providers/containers/hello.yaml"));

        int refused = 0;

        for (int seed = 0; seed < 300; seed++) {
            try {
                KubernetesManifest manifest =
                        KubernetesManifest.read(Fuzz.message(seed, example), "a", "192.0.2.1", Map.of());
                assertThat(manifest.pods(A, NODES))
                        .allMatch(pod -> manifest.title().startsWith(pod.name()));
            } catch (RefusedException e) {
                refused++;
            }
        }

        assertThat(refused).isBetween(30, 297);
    }
}
