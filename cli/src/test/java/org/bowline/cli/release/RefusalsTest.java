package org.bowline.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.Pem;
import org.bowline.base.release.ReleaseReader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RefusalsTest {
    @TempDir
    Path folder;

    private Path jar;
    private Path release;
    private Path key;

    @BeforeEach
    void createRelease() throws IOException {
        jar = Jars.bundle(folder, "acme.probe", "1.0.0");
        release = folder.resolve("a.release");
        key = folder.resolve("acme.key");
        assertThat(build(jar).code()).isZero();
        assertThat(Cli.run("keygen", folder.resolve("acme")).code()).isZero();
    }

    @Test
    void missingArgumentsAreReported() {
        refused(Cli.run("release", jar), 2, "--name is missing");
        refused(Cli.run("release", "--name"), 2, "--name needs a value");
        refused(build(), 2, "would be empty");
        refused(build("--older=yes", jar), 2, "unexpected value \"yes\"");
        refused(build("--lib", jar), 2, "unknown option --lib");
        refused(build("--feature-version", "1", jar), 2, "must follow --feature");
        refused(build(jar, "--feature", "empty"), 2, "The feature empty has no jar");
        refused(Cli.run("sign", release), 2, "--key FILE is missing");
        refused(Cli.run("sign", "--key", key), 2, "FILE is missing");
        refused(Cli.run("show"), 2, "FILE is missing");
        refused(Cli.run("show", release, release), 2, "only one file");
        refused(Cli.run("keygen"), 2, "PUBLISHER is missing");
    }

    @Test
    void invalidNamesAndVersionsAreReported() throws Exception {
        refused(named("-x", "1", "1"), 2, "the release \"-x\" is not a valid name");
        refused(named("a b", "1", "1"), 2, "is not a valid name");
        refused(named("x".repeat(65), "1", "1"), 2, "is not a valid name");
        refused(named("a", "1.x", "1"), 2, "the release's version \"1.x\" is not an OSGi version");
        refused(named("a", "1.2.3.4.5", "1"), 2, "is not an OSGi version");
        refused(named("a", "1", "0"), 2, "--sequence 0 is not a positive integer");
        refused(named("a", "1", "9".repeat(19)), 2, "is not a positive integer");
        refused(build("--feature", "a/b", jar), 2, "the feature \"a/b\" is not a valid name");
        refused(build("--feature=a", "--feature-version=x", jar), 2, "not an OSGi version");
        refused(build("--replaces", "acme.probe", jar), 2, "acme.probe replaces itself");
        refused(Cli.run("keygen", folder.resolve("a b")), 2, "the publisher \"a b\" is not a valid name");
        Path odd = Jars.bundle(folder, "acme probe", "1.0.0");
        refused(build(odd), 5, "Bundle-SymbolicName \"acme probe\" is not a valid name");
        Path old = Jars.bundle(folder, "acme.old", "1.0-SNAPSHOT");
        refused(build(old), 5, "Bundle-Version \"1.0-SNAPSHOT\" is not an OSGi version");
    }

    @Test
    void filesThatAreNotOsgiBundlesAreReported() throws Exception {
        Path text = Files.writeString(folder.resolve("text.jar"), "no zip");
        Path plain = Jars.jar(folder.resolve("plain.jar"));
        Path old = Jars.jar(folder.resolve("old.jar"), "Bundle-SymbolicName", "acme.old");
        Path broken = folder.resolve("broken.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(broken))) {
            zip.putNextEntry(new ZipEntry(JarFile.MANIFEST_NAME));
            zip.write("Manifest-Version: 1.0\nno header\n".getBytes(StandardCharsets.UTF_8));
        }
        Path fragment = Jars.bundle(folder, "acme.part", "1.0.0", "Fragment-Host", "acme.probe");

        refused(build(folder.resolve("gone.jar")), 4, "File not found");
        refused(build(text), 5, "text.jar is not a readable jar");
        refused(build(plain), 5, "plain.jar is not an OSGi bundle");
        refused(build(old), 5, "old.jar is not an OSGi bundle: its manifest lacks the header");
        refused(build(broken), 5, "broken.jar is not a readable jar: invalid header");
        refused(build(fragment), 5, "is a fragment");
        refused(build("--agent-dir", folder), 5, "is not an installation directory");
    }

    @Test
    void namesThatAreTooLongForAReleaseAreReported() throws Exception {
        String padding = "x".repeat(50);
        Path longName = Jars.bundle(folder, "acme." + padding, "1.0.0." + padding);

        refused(build(longName), 5, longName + " cannot be included");
        refused(named("acme." + padding, "1.0.0." + padding, "1"), 2, "would be invalid");
    }

    @Test
    void duplicatesAreRefused() throws Exception {
        Path other = Jars.bundle(folder, "acme.other", "1.0.0");
        Path newer = Jars.bundle(folder, "acme.probe", "1.1.0");
        Path same = Jars.bundle(
                Files.createDirectories(folder.resolve("same")),
                "acme.probe",
                "1.0.0",
                "Bundle-Name",
                "with other bytes");

        refused(build(jar, jar), 2, "the feature acme.probe is listed twice");
        refused(build(jar, "--feature", "Acme.Probe", other), 2, "is listed twice");
        refused(build(jar, "--feature", "x", newer), 2, "two versions of acme.probe are included: 1.0.0 and 1.1.0");
        refused(build(jar, "--feature", "x", same), 5, "Two different files");
        refused(build("--replaces", "x", jar, other), 2, "--replaces needs exactly one feature");
    }

    @Test
    void aUsedOrIncompleteInstallationIsRefused() throws Exception {
        Path home = Installations.agent(folder.resolve("home"), "1");
        Path link = Files.createSymbolicLink(home.resolve("bin/link"), key);

        refused(build("--agent-dir", home), 5, "link is a link");
        Files.delete(link);
        Files.createDirectory(home.resolve("data"));
        refused(build("--agent-dir", home), 5, "the directory data");
        Files.delete(home.resolve("data"));
        Files.writeString(home.resolve("etc/org.apache.karaf.features.cfg"), "featuresBoot=scr\n");
        refused(build("--agent-dir", home), 5, "does not list any Bowline features");
        Files.delete(home.resolve("bin/bowline-jvm"));
        refused(build("--agent-dir", home), 5, "it has no bin/bowline-jvm");
    }

    @Test
    void keysAreNeverOverwrittenAndOnlyTheOwnerCanReadThem() throws Exception {
        String before = Files.readString(key);

        refused(Cli.run("keygen", folder.resolve("acme")), 5, "acme.pem already exists");
        Files.delete(folder.resolve("acme.pem"));
        refused(Cli.run("keygen", folder.resolve("acme")), 5, "acme.key already exists");

        assertThat(Files.readString(key)).isEqualTo(before);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
                .isEqualTo("rw-------");
        assertThat(folder.resolve("acme.pem")).doesNotExist();
        refused(Cli.run("keygen", folder.resolve("no/acme")), 4, "does not exist");
    }

    @Test
    void onlyAnEd25519KeySigns() throws Exception {
        Path rsa = folder.resolve("rsa.key");
        byte[] der = KeyPairGenerator.getInstance("EC")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(rsa, Pem.text("PRIVATE KEY", der));
        byte[] before = Files.readAllBytes(release);

        refused(sign(folder.resolve("gone.key")), 4, "File not found");
        refused(sign(rsa), 5, "is not an Ed25519 private key");
        refused(sign(folder.resolve("acme.pem")), 5, "does not contain -----BEGIN PRIVATE KEY-----");

        assertThat(release).hasBinaryContent(before);
    }

    @Test
    void aFileThatIsNotAReleaseCannotBeSignedOrShown() throws Exception {
        Path other = folder.resolve("other");

        refused(Cli.run("show", folder.resolve("gone")), 4, "File not found");
        Files.write(other, new byte[0]);
        refused(Cli.run("show", other), 5, "is not a release: it does not begin with");
        Files.write(other, new byte[4096]);
        refused(Cli.run("sign", "--key", key, other), 5, "it does not begin with");
        Files.write(other, TarHeader.of(ReleaseReader.ENVELOPE, Envelope.MAX_SIZE + 1L));
        refused(Cli.run("show", other), 5, "it does not begin with");
        Files.write(other, TarHeader.of(ReleaseReader.ENVELOPE, 100));
        refused(Cli.run("show", other), 5, "is truncated");
    }

    @Test
    void aTruncatedReleaseIsRefusedAndLeftUnchanged() throws Exception {
        byte[] whole = Files.readAllBytes(release);
        for (int length = 512; length < whole.length; length += 256) {
            byte[] cut = Arrays.copyOf(whole, length);
            Files.write(release, cut);

            assertThat(sign(key).code()).as("cut at " + length).isEqualTo(5);
            assertThat(Cli.run("show", release).err()).contains("is truncated");
            assertThat(release).hasBinaryContent(cut);
        }
        assertThat(folder).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void aFlippedBitAnywhereIsDetected() throws Exception {
        byte[] whole = Files.readAllBytes(release);
        assertThat(sign(key).code()).isZero();
        byte[] signed = Files.readAllBytes(release);
        for (int at = 0; at < signed.length; at += 97) {
            byte[] flipped = signed.clone();
            flipped[at] ^= 1;
            Files.write(release, flipped);

            assertThat(Cli.run("show", "--publishers", folder, release).code())
                    .as("byte " + at)
                    .isEqualTo(5);
        }
        int inJar = new String(whole, StandardCharsets.ISO_8859_1).indexOf("PK");
        whole[inJar + 20] ^= 1;
        Files.write(release, whole);
        refused(sign(key), 5, "was tampered with: repository/bundle/acme.probe");
        assertThat(release).hasBinaryContent(whole);
    }

    @Test
    void trailingDataIsRefused() throws Exception {
        byte[] whole = Files.readAllBytes(release);
        Files.write(release, Arrays.copyOf(whole, whole.length + 512));

        refused(Cli.run("show", release), 5, "trailing data");
    }

    @Test
    void aReleaseWithoutATrustedSignatureIsReported() throws Exception {
        Path others = Files.createDirectories(folder.resolve("others"));
        assertThat(Cli.run("keygen", others.resolve("other")).code()).isZero();

        refused(Cli.run("show", "--publishers", folder, release), 5, "not signed by any publisher");
        assertThat(sign(key).code()).isZero();
        Cli show = Cli.run("show", "--publishers", others, release);
        refused(show, 5, "not signed by any publisher");
        assertThat(show.out()).contains("no matching key", "All digests are valid.");
        refused(Cli.run("show", "--publishers", folder.resolve("gone"), release), 4, "Directory not found");
    }

    @Test
    void otherCommandsAreLeftToTheAgent() {
        for (String line : List.of("status", "app show", "backup create", "help", "help app", "help backup")) {
            assertThat(Offline.run(List.of(line.split(" ")), System.out, System.err, (words, out) -> 0))
                    .as(line)
                    .isEmpty();
        }
    }

    @Test
    void helpDescribesACommandOfTheClient() {
        assertThat(Cli.run("help", "pack")).isEqualTo(Cli.run("pack", "--help"));
    }

    @Test
    void listingBackupsWithoutAFileLeadsToTheirStatus() {
        refused(Cli.run("backup", "list"), 2, "bowline backup status");
    }

    @Test
    void everyCommandHasHelpWithAnExample() {
        for (String command : List.of("keygen", "release", "sign", "show", "deploy", "pack", "backup")) {
            Cli help = Cli.run(command, "--help");

            assertThat(help.code()).isZero();
            assertThat(help.out()).startsWith("Usage: bowline ").containsPattern("Examples?:\n  bowline .*" + command);
        }
    }

    private static void refused(Cli done, int code, String message) {
        assertThat(done.err()).contains(message);
        assertThat(done.code()).isEqualTo(code);
        assertThat(done.err().lines()).as("the problem and its fix").hasSizeBetween(1, 2);
    }

    private Cli build(Object... more) {
        List<Object> words = new ArrayList<>(List.of("release", "--name", "acme"));
        words.addAll(List.of("--version", "1", "--sequence", "1", "-o", release));
        words.addAll(List.of(more));
        return Cli.run(words.toArray());
    }

    private Cli named(String name, String version, String sequence) {
        return Cli.run("release", "--name", name, "--version", version, "--sequence", sequence, "-o", release, jar);
    }

    private Cli sign(Path with) {
        return Cli.run("sign", "--key", with, release);
    }
}
