package org.bowline.cli.pack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.cli.pack.PackFixture.digest;
import static org.bowline.cli.pack.TokenRegistry.gzip;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.bowline.api.MemoryBudget;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageHeader.Form;
import org.bowline.base.application.PackageReader;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.ExitCode;
import org.bowline.cli.release.Offline;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a script in place of Helm, so the images come from {@code --image}. {@code PackIT} uses the real Helm. */
class PackApplicationTest {
    @AutoClose
    private static final MemoryBudget BUDGET = MemoryBudget.open("The input");

    private final Map<String, String> environment = new HashMap<>();
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(log, true, UTF_8);
    private final byte[] base = layer(1);
    private final TokenRegistry registry;

    @TempDir
    Path directory;

    @TempDir
    Path output;

    PackApplicationTest() throws IOException {
        registry = new TokenRegistry();
    }

    @BeforeEach
    void prepare() throws IOException {
        environment.put("PATH", directory + ":" + System.getenv("PATH"));
        environment.put("DOCKER_CONFIG", directory.toString());
        script("helm", "[ $1 = template ] || echo '{name: App, version: 1.0.0}'");
        Files.writeString(directory.resolve("app.yaml"), "kind: ConfigMap");
        configure("{'auths':{'https://HOST/v2/':{'auth':'" + TokenRegistry.AUTH + "'}}}");
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    @Test
    void keepsTheDigestOfTheIndexAndOnlyTheChosenPlatforms() throws IOException {
        String index = registry.put("1", base);
        String arm = "blobs/"
                + digest(TokenRegistry.platform("arm64").getBytes(UTF_8)).replace(':', '/');

        byte[] one = pack("--image web:1 --image web:ignored@" + index);

        assertThat(reader(one).application().images())
                .map(image -> image.reference() + " " + image.digest())
                .containsExactly("docker.io/library/web:1 " + index, "docker.io/library/web@" + index + " " + index);
        assertThat(PackFixture.entries(one)).doesNotContainKey(arm);
        assertThat(pack("--image web@" + index + " --image web:1")).isEqualTo(one);
        assertThat(PackFixture.entries(pack("--image web:1 --platform linux/arm64/v8 --platform linux/amd64")))
                .containsKey(arm);
    }

    @Test
    void reportsWhatTheChartNeedsFromTheSite() throws IOException {
        Path rendered = Files.writeString(directory.resolve("rendered"), """
                {kind: Ingress, apiVersion: networking.k8s.io/v1, spec: {ingressClassName: nginx}}
                --- {kind: ServiceMonitor, apiVersion: monitoring.coreos.com/v1}
                --- {kind: Queue, apiVersion: example.com/v1}
                --- {kind: CustomResourceDefinition, spec: {group: example.com}}
                --- {kind: ServiceAccount, metadata: {name: own}}
                --- {kind: Pod, spec: {serviceAccountName: own, containers: [{resources: {limits: {cpu: 1}}}]}}
                """);
        script("helm", "[ $1 = template ] && cat " + rendered + " || echo '{name: App, version: 1.0.0}'");

        assertThat(run("--list-images")).isZero();

        assertThat(log.toString(UTF_8).lines().skip(1))
                .satisfiesExactly(
                        line -> assertThat(line).contains("IngressClass nginx", "not included"),
                        line -> assertThat(line).contains("monitoring.coreos.com"));
    }

    @Test
    void reportsAllMissingImagesBeforeDownloadingALayer() throws IOException {
        registry.put("1", base);

        assertRefused("--image a:1 --image b:2 --image c:3", ExitCode.NOT_FOUND, "library/b:2", "library/c:3");
        assertRefused("--image a:1 --platform linux/s390x", ExitCode.NOT_FOUND, "linux/s390x");
        assertRefused("--image a:", ExitCode.PRECONDITION, "a:");
        assertThat(registry.served).doesNotContain(digest(gzip(base)));
    }

    @Test
    void prefersTheRegistrysCredentialHelperToTheDefaultOne() throws IOException {
        registry.put("1", base);
        script(
                "docker-credential-good",
                "[ \"$1 $(cat)\" = 'get " + registry.host()
                        + "' ] && echo '{\"Username\":\"ada\",\"Secret\":\"secret\"}'");
        script("docker-credential-empty", "cat >/dev/null; echo credentials not found in native keychain; exit 1");

        configure("{'credsStore':'empty'}");
        assertRefused("--image web:1", ExitCode.NOT_ALLOWED, "docker login " + registry.host());
        configure("{'credsStore':'absent'}");
        assertRefused("--image web:1", ExitCode.NOT_FOUND, "docker-credential-absent");
        configure("{'credsStore':'empty','credHelpers':{'HOST':'good'}}");
        assertThat(reader(pack("--image web:1")).application().images()).hasSize(1);
    }

    @Test
    void anUpdateNeitherDownloadsNorContainsTheLayersOfTheInventory() throws IOException {
        registry.put("2", base, layer(2));
        String inventory = "base app 0.9.0\nblob " + digest(gzip(base)) + "\n";
        Path file = Files.writeString(directory.resolve("inventory"), inventory);
        assertRefused("--image web:2 --have " + file, ExitCode.PRECONDITION, file.toString());
        new TestReceipt("aurora").withInventory(inventory).write(file);

        byte[] update = pack("--image web:2 --have " + file);

        assertThat(registry.served).contains(digest(gzip(layer(2)))).doesNotContain(digest(gzip(base)));
        assertThat(forms(update)).containsEntry(digest(gzip(base)), Form.OMITTED);
        assertThat(offline("show " + Files.write(directory.resolve("update"), update)))
                .isZero();
        assertThat(log.toString(UTF_8)).contains("app 0.9.0");
    }

    @Test
    void anUncompressedUpdateContainsOnlyTheChangedFiles() throws IOException {
        registry.put("1", base, layer(2, 3, 4));
        registry.put("2", base, layer(5, 4, 2));
        String pinned = registry.put("3", layer(6));
        Path old = Files.write(directory.resolve("old"), pack("--image web:1 --uncompressed"));

        byte[] update = pack("--image web:2 --image other@" + pinned + " --uncompressed --have " + old);

        assertThat(log.toString(UTF_8)).contains("Warning: docker.io/library/other@");
        assertThat(forms(update))
                .containsEntry(digest(base), Form.OMITTED)
                .containsEntry(digest(layer(5, 4, 2)), Form.PATCH)
                .containsEntry(digest(gzip(layer(6))), Form.INCLUDED)
                .containsKey(pinned);
        assertThat(PackFixture.entries(update)
                        .get("patches/" + digest(layer(5, 4, 2)).substring(7)))
                .hasSizeLessThan(base.length);
        assertThat(offline("show " + Files.write(old, update))).isZero();
    }

    @Test
    void signingLaterGivesTheSameFileAndShowDetectsTampering() throws IOException {
        registry.put("1", base);
        Path file = Files.write(directory.resolve("app.tar"), pack("--image web:1"));
        String show = "show --publishers " + directory + " " + file;
        assertThat(offline("keygen " + directory + "/acme")).isZero();
        assertThat(offline(show)).isEqualTo(ExitCode.PRECONDITION);

        assertThat(offline("sign --key " + directory + "/acme.key " + file)).isZero();

        byte[] signed = pack("--image web:1 --key " + directory + "/acme.key");
        assertThat(file).hasBinaryContent(signed);
        assertThat(offline(show)).isZero();
        signed[signed.length / 2] ^= 1;
        Files.write(file, signed);
        assertThat(offline(show)).isEqualTo(ExitCode.PRECONDITION);
        assertThat(offline("sign --key " + directory + "/acme.key " + file)).isEqualTo(ExitCode.PRECONDITION);
    }

    @Test
    void theConcatenatedPartsAreThePackage() throws IOException {
        registry.put("1", base);
        byte[] whole = pack("--split --image web:1");

        assertThat(run("--image web:1 --split 20K")).isZero();

        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (int i = 1; i <= 3; i++) {
            assertThat(Files.copy(output.resolve("app.tar.part" + i + "of3"), joined))
                    .isLessThanOrEqualTo(20 << 10);
        }
        assertThat(joined.toByteArray()).isEqualTo(whole);
        assertThat(offline("show " + output + "/app.tar.part1of3")).isZero();
        Files.delete(output.resolve("app.tar.part2of3"));
        assertThat(offline("show " + output + "/app.tar.part1of3")).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void refusesKustomizeAndFilesThatAreNotManifests() throws IOException {
        assertRefused(directory.toString(), ExitCode.PRECONDITION, "config.json");
        Files.createFile(directory.resolve("kustomization.yaml"));
        assertRefused(directory.toString(), ExitCode.USAGE, "kubectl kustomize");
    }

    @Test
    void stopsAProgramThatRunsTooLongOrWritesTooMuch() {
        assertThatThrownBy(() -> new Program("sh", "", environment, Duration.ofMillis(50))
                        .run(List.of("-c", "exec sleep 600"), ""))
                .isInstanceOf(CliException.class);
        assertThatThrownBy(() -> new Program("yes", "", environment, Program.TIMEOUT).run(List.of(), ""))
                .hasMessageContaining("64 MiB");
    }

    /** Returns a tar archive with one incompressible file for each seed. */
    private static byte[] layer(int... seeds) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        TarWriter tar = new TarWriter(bytes);
        for (int seed : seeds) {
            byte[] content = new byte[32 << 10];
            new Random(seed).nextBytes(content);
            tar.addFile("file" + seed, content);
        }
        tar.finish();
        return bytes.toByteArray();
    }

    private void script(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private void configure(String json) throws IOException {
        Files.writeString(
                directory.resolve("config.json"), json.replace('\'', '"').replace("HOST", registry.host()));
    }

    private int run(String arguments) throws IOException {
        String line = "%s/app.yaml --name app --version 1.0.0 --mirror docker.io=%s -o %s/app.tar %s"
                .formatted(directory, registry.host(), output, arguments);
        log.reset();
        try {
            new Pack(stream, environment).run(new CommandLine("pack", List.of(line.split(" "))), stream);
            return 0;
        } catch (CliException e) {
            return e.report(stream);
        }
    }

    private int offline(String line) {
        log.reset();
        return Offline.run(List.of(line.split(" ")), stream, stream, (words, out) -> ExitCode.NO_AGENT)
                .orElseThrow();
    }

    private byte[] pack(String arguments) throws IOException {
        assertThat(run(arguments)).as("%s", log).isZero();
        byte[] bytes = Files.readAllBytes(output.resolve("app.tar"));
        Files.delete(output.resolve("app.tar"));
        assertThat(output).isEmptyDirectory();
        return bytes;
    }

    private void assertRefused(String arguments, int code, String... values) throws IOException {
        assertThat(run(arguments)).as("%s", log).isEqualTo(code);
        assertThat(log.toString(UTF_8).replaceFirst("(?s).*?bowline: ", "")).contains(values);
        assertThat(output).isEmptyDirectory();
    }

    private static PackageReader reader(byte[] file) throws IOException {
        return new PackageReader(new ByteArrayInputStream(file), BUDGET);
    }

    private static Map<String, Form> forms(byte[] file) throws IOException {
        Map<String, Form> forms = new HashMap<>();
        for (PackageHeader.Blob blob : reader(file).header().contents().blobs()) {
            forms.put(blob.digest().value(), blob.form());
        }
        return forms;
    }
}
