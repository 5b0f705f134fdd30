package org.bowline.cli.pack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.cli.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --from}. The fake programs cannot run, so most tests pack them for the other architecture. */
class PackDirectoryTest extends PackFixture {
    private static final String NATIVE = LocalPrograms.canRun("amd64") ? "amd64" : "arm64";
    private static final String FOREIGN = NATIVE.equals("amd64") ? "arm64" : "amd64";
    private static final Path DYNAMIC_PROGRAM = Path.of("/bin/echo");

    @TempDir
    Path from;

    @BeforeEach
    void writeForeignPrograms() throws IOException {
        writePrograms(FOREIGN);
    }

    private void writePrograms(String architecture) throws IOException {
        for (String name : Stream.concat(KubernetesManifest.REQUIRED.stream(), Stream.of("pause", "coredns", "ctr"))
                .toList()) {
            Files.write(from.resolve(name), program(name, architecture));
        }
    }

    private List<String> foreign() {
        return List.of("v1.34.3", "--from", from.toString(), "--arch", FOREIGN, "--etcd-version=3.5.16");
    }

    @Test
    void packsTheProgramsAndBuildsTheImagesReproducibly() throws IOException {
        Files.createSymbolicLink(from.resolve("pause"), Files.move(from.resolve("pause"), from.resolve("catatonit")));

        byte[] bundle = pack(foreign());

        KubernetesManifest manifest = manifest(bundle);
        assertThat(List.of(manifest.version(), manifest.architecture(), manifest.etcdVersion()))
                .containsExactly("1.34.3", FOREIGN, "3.5.16");
        assertThat(manifest.programs()).containsKey("ctr").doesNotContainKeys("etcdutl", "pause", "catatonit");
        assertThat(entries(bundle).get("bin/kubelet")).isEqualTo(program("kubelet", FOREIGN));
        Image dns = image(bundle, manifest.dnsImage());
        assertThat(dns.config().path("architecture").asString()).isEqualTo(FOREIGN);
        assertThat(dns.config().at("/config/Entrypoint")).hasToString("[\"/coredns\"]");
        assertThat(entries(dns.layer()).get("coredns")).isEqualTo(program("coredns", FOREIGN));
        assertThat(image(bundle, manifest.pauseImage()).config().at("/config/Entrypoint"))
                .hasToString("[\"/pause\",\"-P\"]");

        Files.setLastModifiedTime(from.resolve("coredns"), FileTime.fromMillis(1000));
        assertThat(pack(foreign())).isEqualTo(bundle);
    }

    @Test
    void namesAllMissingPrograms() throws IOException {
        for (String name : List.of("kube-proxy", "runc", "pause")) {
            Files.delete(from.resolve(name));
        }

        assertRefused(foreign(), ExitCode.NOT_FOUND, "kube-proxy, runc, pause");
    }

    @ParameterizedTest
    @CsvSource({"runc", "coredns"})
    void refusesAProgramForAnotherArchitectureAndAScript(String name) throws IOException {
        Files.write(from.resolve(name), program(name, NATIVE));
        assertRefused(foreign(), ExitCode.PRECONDITION, name, NATIVE, FOREIGN);

        Files.writeString(from.resolve(name), "#!/bin/sh\n");
        assertRefused(foreign(), ExitCode.PRECONDITION, name);
    }

    @Test
    void needsTheEtcdVersionIfEtcdCannotRun() throws IOException {
        assertRefused(foreign().subList(0, 5), ExitCode.USAGE, "--etcd-version");
    }

    @Test
    void refusesAKubeletThatDoesNotReportTheVersion() throws IOException {
        writePrograms(NATIVE);
        Files.delete(from.resolve("kubelet"));
        Files.createSymbolicLink(from.resolve("kubelet"), DYNAMIC_PROGRAM);

        assertRefused(
                List.of("1.34.3", "--from", from.toString(), "--arch", NATIVE),
                ExitCode.PRECONDITION,
                "kubelet 1.34.3");
    }

    @Test
    void theImageOfADynamicProgramContainsTheLoaderAndTheLibraries() throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        String name;
        try (Workspace workspace = new Workspace(outputDirectory.resolve("image.tar"))) {
            ImageLayout layout = new ImageLayout(workspace);
            name = new ProgramImage(workspace, layout, NATIVE).add("echo", DYNAMIC_PROGRAM, List.of());
            layout.writeTo(new TarWriter(archive));
        }

        assertThat(entries(image(archive.toByteArray(), name).layer()).keySet())
                .contains("echo")
                .anyMatch(path -> path.matches("lib(64)?"))
                .anyMatch(path -> path.matches("lib(64)?/ld-linux.*"))
                .anyMatch(path -> path.endsWith("/libc.so.6"));
    }

    @ParameterizedTest
    @CsvSource({
        "1.34, 1.34",
        "1.32.9, 1.33",
        "2.34.0, 2.34.0",
        "1.34.3 1.34.4, 1.34.4",
        "1.34.3 --arch s390x, s390x",
        "1.34.3 --helm-version ../4, --helm-version",
        "1.34.3 --mirror ftp://host, --mirror",
        "1.34.3 --from . --runc-version 1.2.3, --from",
        "--arch amd64, VERSION"
    })
    void refusesInvalidArguments(String arguments, String named) throws IOException {
        assertRefused(List.of(arguments.split(" ")), ExitCode.USAGE, named);
    }
}
