package org.bowline.itests.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Base64;
import java.util.Map;
import org.bowline.itests.Ports;
import org.bowline.itests.Shell;
import org.bowline.itests.TestAgents;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code bowline pack} with Helm and with Debian's {@code docker-registry}, which requires a password. Needs no
 * agent and no cluster, but only this profile has Helm.
 */
class PackIT {
    /** The bcrypt hash of {@code secret}. */
    private static final String HTPASSWD = "ada:$2b$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW";

    @TempDir
    static Path directory;

    private static Process server;
    private static String registry;
    private static String imageDigest;

    @BeforeAll
    static void startRegistry() throws Exception {
        registry = "127.0.0.1:" + Ports.free("127.0.0.1");
        write("htpasswd", HTPASSWD);
        write("registry.yaml", """
                version: 0.1
                storage: {filesystem: {rootdirectory: storage}}
                http: {addr: "REGISTRY"}
                auth: {htpasswd: {realm: test, path: htpasswd}}
                """);
        Path log = directory.resolve("registry.log");
        server = new ProcessBuilder("docker-registry", "serve", "registry.yaml")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().untilAsserted(() -> assertThat(log).content().contains("listening on"));
        for (String password : new String[] {"secret", "wrong"}) {
            String auth = Base64.getEncoder().encodeToString(("ada:" + password).getBytes(UTF_8));
            write(password + "/config.json", "{\"auths\":{\"REGISTRY\":{\"auth\":\"" + auth + "\"}}}");
        }
        TestImages images = new TestImages();
        images.list("web:1", images.image("amd64", TestImages.gzip(TestImages.tar(Map.of("page", new byte[9000])))));
        Files.write(directory.resolve("web.tar"), images.tar());
        run(0, "skopeo copy --dest-tls-verify=false --digestfile digest oci-archive:web.tar docker://REGISTRY/web:1");
        imageDigest = Files.readString(directory.resolve("digest"));

        write("shop/Chart.yaml", """
                apiVersion: v2
                name: shop
                version: 1.0.0+7
                annotations:
                  helm.sh/images: |
                    - {name: worker, image: "REGISTRY/web@%s"}
                """.formatted(imageDigest));
        write("shop/values.yaml", "{image: 'REGISTRY/web:1', hook: 'REGISTRY/web:1'}");
        write("shop/values.schema.json", "{\"properties\":{\"password\":{\"type\":\"string\",\"x-generate\":true}}}");
        write("shop/templates/pods.yaml", """
                kind: Pod
                metadata: {name: web, annotations: {a: {{ required "no password" .Values.password }} }}
                spec: {containers: [{image: "{{ required "no image" .Values.image }}"}]}
                ---
                kind: Pod
                metadata: {name: hook, annotations: {helm.sh/hook: pre-install}}
                spec: {containers: [{image: "{{ .Values.hook }}"}]}
                ---
                kind: Pod
                metadata: {name: test, annotations: {helm.sh/hook: test}}
                spec: {containers: [{image: only-for-tests}]}
                {{- if .Values.merging }}
                ---
                kind: Pod
                metadata: {name: merging, annotations: {helm.sh/hook: test}}
                spec: {containers: [{<<: {name: check}, image: curl}]}
                {{- end }}
                """);
    }

    @AfterAll
    static void stopRegistry() throws InterruptedException {
        if (server != null) {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void findsImagesInTemplatesHooksAndTheAnnotation() throws Exception {
        assertThat(run(0, "bowline pack shop --list-images --set hook=migrate")
                        .output()
                        .lines())
                .containsExactly(
                        registry + "/web:1", registry + "/web@" + imageDigest, "docker.io/library/migrate:latest");
    }

    /** A plan cannot be sure that Helm reads such a pod as a test, so it requires the image. */
    @Test
    void includesTheImageOfATestWithAMergeKey() throws Exception {
        String images =
                run(0, "bowline pack shop --list-images --set merging=true").output();

        assertThat(images.lines()).contains("docker.io/library/curl:latest");
    }

    @Test
    void listsOrAddsTheImagesThatOtherValuesMayNeed() throws Exception {
        write(
                "optional/Chart.yaml",
                "{apiVersion: v2, name: optional, version: 1.0.0, annotations: {images: '[{image: \"shell:12\"}, {image: {tag: 1}}]'}}");
        write("optional/charts/store/Chart.yaml", "{apiVersion: v2, name: store, version: 1.0.0}");
        write(
                "optional/charts/store/values.yaml",
                "{chown: {enabled: false, image: {repository: busybox, tag: '1.37'}}}");
        String[] images = {"docker.io/library/busybox:1.37", "docker.io/library/shell:12"};

        assertThat(run(0, "bowline pack optional --list-images").errors())
                .contains(images)
                .contains("chown.image");
        assertThat(run(0, "bowline pack optional --list-images --optional-images")
                        .output()
                        .lines())
                .containsExactly(images);
    }

    @Test
    void packsAChartReproduciblyInAFormatThatSkopeoReads() throws Exception {
        run(0, "bowline pack shop");
        Files.setLastModifiedTime(directory.resolve("shop/values.yaml"), FileTime.fromMillis(86_400_000));
        run(0, "bowline pack shop -o again.tar");

        assertThat(directory.resolve("again.tar")).hasSameBinaryContentAs(directory.resolve("shop-1.0.0+7.tar"));
        run(0, "skopeo copy --digestfile copied oci-archive:again.tar:REGISTRY/web:1 dir:copy");
        assertThat(directory.resolve("copied")).hasContent(imageDigest);
    }

    @Test
    void packsTheSameChartFromAnArchiveAndFromARegistry() throws Exception {
        run(
                0,
                "helm package shop && helm push shop-*.tgz oci://REGISTRY/charts --plain-http --registry-config secret/config.json");

        run(
                0,
                "bowline pack oci://REGISTRY/charts/shop:1.0.0+7 -o pulled.tar && bowline pack shop-*.tgz -o archived.tar");

        assertThat(directory.resolve("pulled.tar")).hasSameBinaryContentAs(directory.resolve("archived.tar"));
    }

    @Test
    void wrapsManifestsInAChartWithoutEvaluatingThem() throws Exception {
        write("plain/a.yaml", "---\nkind: ConfigMap\ndata: {alert: '{{ $labels.instance }}'}");
        write("plain/b.json", "{\"kind\":\"Pod\",\"spec\":{\"containers\":[{\"image\":\"REGISTRY/web:1\"}]}}");

        run(0, "bowline pack plain --name plain --version 2.0.0 --uncompressed");

        run(0, "skopeo copy oci-archive:plain-2.0.0.tar:REGISTRY/web:1 dir:uncompressed");
        run(
                0,
                "skopeo copy --dest-tls-verify=false oci-archive:plain-2.0.0.tar:bowline.local/charts/plain:2.0.0 docker://REGISTRY/plain:2.0.0");
        assertThat(run(
                                0,
                                "helm template oci://REGISTRY/plain --version 2.0.0 --plain-http --registry-config secret/config.json")
                        .output())
                .contains("{{ $labels.instance }}", registry + "/web:1");
    }

    @Test
    void failsWithoutWritingAFile() throws Exception {
        assertThat(run(3, "DOCKER_CONFIG=wrong bowline pack shop -o failed.tar").errors())
                .contains("docker login " + registry);
        assertThat(run(4, "bowline pack shop -o failed.tar --set image=REGISTRY/web:2,hook=REGISTRY/absent:1")
                        .errors()
                        .split("bowline: ", 2)[1])
                .contains("/web:2", "/absent:1");
        assertThat(run(5, "bowline pack shop -o failed.tar --set image=").errors())
                .contains("no image", "pods.yaml");

        assertThat(directory).isDirectoryNotContaining("glob:**/{failed.tar,.bowline-pack-*}");
    }

    private static void write(String path, String text) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        Files.writeString(directory.resolve(path), text.replace("REGISTRY", registry));
    }

    private static Shell.Outcome run(int exitCode, String line) throws Exception {
        ProcessBuilder shell =
                new ProcessBuilder("sh", "-c", line.replace("REGISTRY", registry)).directory(directory.toFile());
        String path = TestAgents.home().resolve("bin") + ":"
                + Inputs.program("helm").getParent() + ":" + System.getenv("PATH");
        shell.environment()
                .putAll(Map.of(
                        "PATH",
                        path,
                        "HOME",
                        directory.toString(),
                        "DOCKER_CONFIG",
                        "secret",
                        "REGISTRY_AUTH_FILE",
                        "secret/config.json"));
        Shell.Outcome outcome = Shell.run(shell, "");
        assertThat(outcome.exitCode()).as("%s: %s", line, outcome).isEqualTo(exitCode);
        return outcome;
    }
}
