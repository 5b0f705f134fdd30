package org.bowline.cli.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.base.hash.Sha256;
import org.bowline.base.release.ReleaseManifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseTest {
    private static final String CONTENT_PATH =
            "repository/bundle/org.bowline.content/0.1.1/org.bowline.content-0.1.1.jar";
    private static final String XML_PATH = "repository/org/bowline/release/bowline/0.1.1/bowline-0.1.1-features.xml";

    @TempDir
    Path folder;

    private Path content;
    private Path acme;
    private Path library;

    @BeforeEach
    void jars() throws IOException {
        content = Jars.bundle(
                folder,
                "org.bowline.content;singleton:=true",
                "0.1.1",
                "Import-Package",
                "org.bowline.api;version=\"[1.0,2)\",tools.jackson.core");
        acme = Jars.bundle(
                folder,
                "acme.probe",
                "1.2",
                "Import-Package",
                "jakarta.servlet.http,org.bowline.apiary," + "org.bowline.api.peers;resolution:=optional");
        library = Jars.bundle(folder, "acme.library", "3.0.0.GA");
    }

    @Test
    void theManifestListsEverythingInTheArchive() throws Exception {
        Path file = build(content);

        assertThat(manifest(file))
                .isEqualTo("{\"format\":1,\"name\":\"bowline\",\"version\":\"0.1.1\",\"sequence\":2,"
                        + "\"older\":false,\"wayBack\":true,"
                        + "\"repository\":\"mvn:org.bowline.release/bowline/0.1.1/xml/features\","
                        + "\"features\":[{\"name\":\"bowline-content\",\"version\":\"0.1.1\",\"replaces\":\"\","
                        + "\"bundles\":[{\"symbolicName\":\"org.bowline.content\",\"version\":\"0.1.1\",\"path\":\""
                        + CONTENT_PATH
                        + "\"}]}],\"files\":[{\"path\":\""
                        + CONTENT_PATH
                        + "\",\"size\":"
                        + Files.size(content)
                        + ",\"sha256\":\""
                        + Sha256.hex(content)
                        + "\"},{\"path\":\""
                        + XML_PATH
                        + "\",\"size\":366,\"sha256\":\""
                        + Sha256.hex(xml().getBytes(StandardCharsets.UTF_8))
                        + "\"}]}");
    }

    @Test
    void aFeatureDependsOnTheFeaturesWhosePackagesItImports() throws Exception {
        assertThat(text(build(content))).contains(xml());
        assertThat(text(build(acme))).contains("""
                          <feature name="acme.probe" version="1.2.0">
                            <feature dependency="true">bowline-http</feature>
                            <bundle>mvn:bundle/acme.probe/1.2.0</bundle>
                          </feature>
                        """.indent(0));
    }

    @Test
    void aBundleAndItsLibraryMakeOneFeature() throws Exception {
        Path file = build(content, "--feature", "acme", "--feature-version", "7", acme, library);

        ReleaseFile release = ReleaseFile.open(file);
        List<ReleaseManifest.Feature> features = release.manifest().features();
        assertThat(features)
                .extracting(ReleaseManifest.Feature::name, ReleaseManifest.Feature::version)
                .containsExactly(tuple("bowline-content", "0.1.1"), tuple("acme", "7.0.0"));
        assertThat(features.get(1).bundles())
                .extracting(ReleaseManifest.BundleFile::symbolicName)
                .containsExactly("acme.probe", "acme.library");
        release.verify();
    }

    @Test
    void modulesThatEmbedTheSameLibraryGetDifferentPaths() throws Exception {
        Path one = Jars.withLibrary(Jars.bundle(folder, "acme.one", "1.0.0"));
        Path two = Jars.withLibrary(Jars.bundle(folder, "acme.two", "1.0.0"));

        assertThat(manifest(build(one, two)))
                .contains(
                        "\"repository/bundle/acme.one/1.0.0/acme.one-1.0.0.jar\"",
                        "\"repository/bundle/acme.two/1.0.0/acme.two-1.0.0.jar\"");
    }

    @Test
    void theFlagsOfAReleaseArePartOfTheManifest() throws Exception {
        Path file = build("--older", "--irreversible", "--replaces=bowline-content", acme);

        assertThat(manifest(file)).contains("\"older\":true,\"wayBack\":false", "\"replaces\":\"bowline-content\"");
        assertThat(Cli.run("show", file).out())
                .contains("over a newer release", "Rollback    not possible", "replaces bowline-content");
    }

    @Test
    void theOutputIsReproducible() throws Exception {
        byte[] first = Files.readAllBytes(build(content, acme));
        byte[] second = Files.readAllBytes(build(content, acme));

        assertThat(second).isEqualTo(first);
    }

    @Test
    void signingChangesOnlyTheFirstEntry() throws Exception {
        Path file = build(content);
        byte[] unsigned = Files.readAllBytes(file);
        assertThat(Cli.run("keygen", folder.resolve("acme")).code()).isZero();

        Path signed = folder.resolve("signed");
        Cli sign = Cli.run("sign", "--key", folder.resolve("acme.key"), "-o", signed, file);

        assertThat(sign.err()).isEmpty();
        assertThat(Files.readAllBytes(file)).isEqualTo(unsigned);
        assertThat(manifest(signed)).isEqualTo(manifest(file));
        assertThat(text(signed)).endsWith(text(file).substring(text(file).indexOf("repository/")));
        Cli show = Cli.run("show", "--publishers", folder, signed);
        assertThat(show.code()).isZero();
        assertThat(show.out()).contains("valid: acme", "All digests are valid.", CONTENT_PATH);
    }

    @Test
    void aWholeAgentIsStoredUnderHome() throws Exception {
        Path home = Installations.agent(folder.resolve("product"), "0.2.0");
        Files.writeString(home.resolve("LICENSE"), "free");

        Path file = build("--agent-dir", home);

        assertThat(manifest(file))
                .contains(
                        "\"product\":\"0.2.0\",\"repository\":\"\",\"features\":[],",
                        "[{\"path\":\"home/LICENSE\",\"size\":4,",
                        "{\"path\":\"home/bin/bowline-agent\",\"size\":10,",
                        "{\"path\":\"home/bin/bowline-jvm\",\"size\":10,");
        assertThat(Cli.run("show", file).out()).contains("Agent       0.2.0");
    }

    @Test
    void gnuTarProducesAnIdenticalArchive() throws Exception {
        assumeTrue(tar("--version").contains("GNU tar"), "needs GNU tar");
        Path file = build(content, acme, "--feature", "x", library);
        Path unpacked = Files.createDirectories(folder.resolve("unpacked"));

        List<String> names = tar("-tf", file.toString()).lines().toList();
        tar("-xf", file.toString(), "-C", unpacked.toString());
        List<String> pack = new ArrayList<>();
        Path again = folder.resolve("again.tar");
        pack.addAll(List.of("--format=ustar", "--mtime=@0", "--mode=0644", "--numeric-owner"));
        pack.addAll(List.of("--owner=0", "--group=0", "-b1", "-C", unpacked.toString()));
        pack.addAll(List.of("-cf", again.toString()));
        pack.addAll(names);
        tar(pack.toArray(String[]::new));

        assertThat(names)
                .startsWith("bowline-release.json")
                .contains(CONTENT_PATH)
                .hasSize(5);
        assertThat(again).hasSameBinaryContentAs(file);
        assertThat(unpacked.resolve(CONTENT_PATH)).hasSameBinaryContentAs(content);
    }

    private Path build(Object... more) {
        Path file = folder.resolve("release");
        List<Object> words = new ArrayList<>(List.of("release", "--name", "bowline", "--version", "0.1.1"));
        words.addAll(List.of("--sequence", "2", "-o", file));
        words.addAll(List.of(more));
        Cli done = Cli.run(words.toArray());
        assertThat(done.err()).isEmpty();
        assertThat(done.code()).isZero();
        return file;
    }

    private static String manifest(Path file) throws IOException {
        return new String(ReleaseFile.open(file).envelope().payload(), StandardCharsets.UTF_8);
    }

    private static String xml() {
        return """
        <?xml version="1.0" encoding="UTF-8"?>
        <features name="bowline-0.1.1" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
          <feature name="bowline-content" version="0.1.1">
            <feature dependency="true">bowline-json</feature>
            <feature dependency="true">bowline-api</feature>
            <bundle>mvn:bundle/org.bowline.content/0.1.1</bundle>
          </feature>
        </features>
        """;
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    private static String tar(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("tar"));
        command.addAll(List.of(arguments));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            process.waitFor();
            return output;
        } catch (IOException e) {
            return "no tar: " + e.getMessage();
        }
    }
}
