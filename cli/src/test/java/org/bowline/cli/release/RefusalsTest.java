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
    void aRelease() throws IOException {
        jar = Jars.bundle(folder, "acme.probe", "1.0.0");
        release = folder.resolve("a.release");
        key = folder.resolve("acme.key");
        assertThat(bundle(jar).code()).isZero();
        assertThat(Cli.run("keygen", folder.resolve("acme")).code()).isZero();
    }

    @Test
    void whatIsMissingOnTheCommandLineIsNamed() {
        refused(Cli.run("bundle", jar), 2, "--name is missing");
        refused(Cli.run("bundle", "--name"), 2, "--name needs a value");
        refused(bundle(), 2, "A release of nothing");
        refused(bundle("--older=yes", jar), 2, "\"yes\" is a value of an option that takes none");
        refused(bundle("--lib", jar), 2, "unknown option --lib");
        refused(bundle("--feature-version", "1", jar), 2, "belongs after --feature");
        refused(bundle(jar, "--feature", "empty"), 2, "The feature empty has no jar");
        refused(Cli.run("sign", release), 2, "--key FILE is missing");
        refused(Cli.run("sign", "--key", key), 2, "RELEASE is missing");
        refused(Cli.run("show"), 2, "RELEASE is missing");
        refused(Cli.run("show", release, release), 2, "one release at a time");
        refused(Cli.run("keygen"), 2, "PUBLISHER is missing");
        refused(Cli.run("frobnicate"), 2, "no command \"frobnicate\"");
    }

    @Test
    void namesAndVersionsThatAreRefusedAreNamed() throws Exception {
        refused(named("-x", "1", "1"), 2, "the release \"-x\" is not a valid name");
        refused(named("a b", "1", "1"), 2, "is not a valid name");
        refused(named("x".repeat(65), "1", "1"), 2, "is not a valid name");
        refused(named("a", "1.x", "1"), 2, "the release's version \"1.x\" is not an OSGi version");
        refused(named("a", "1.2.3.4.5", "1"), 2, "is not an OSGi version");
        refused(named("a", "1", "0"), 2, "--sequence 0 is not a number from 1 on");
        refused(named("a", "1", "9".repeat(19)), 2, "is not a number");
        refused(bundle("--feature", "a/b", jar), 2, "the feature \"a/b\" is not a valid name");
        refused(bundle("--feature=a", "--feature-version=x", jar), 2, "not an OSGi version");
        refused(bundle("--replaces", "acme.probe", jar), 2, "acme.probe replaces itself");
        refused(Cli.run("keygen", folder.resolve("a b")), 2, "the publisher \"a b\" is not a valid name");
        Path odd = Jars.bundle(folder, "acme probe", "1.0.0");
        refused(bundle(odd), 5, "Bundle-SymbolicName \"acme probe\" is not a valid name");
        Path old = Jars.bundle(folder, "acme.old", "1.0-SNAPSHOT");
        refused(bundle(old), 5, "Bundle-Version \"1.0-SNAPSHOT\" is not an OSGi version");
    }

    @Test
    void whatIsNoBundleIsNamed() throws Exception {
        Path text = Files.writeString(folder.resolve("text.jar"), "no zip");
        Path plain = Jars.jar(folder.resolve("plain.jar"));
        Path old = Jars.jar(folder.resolve("old.jar"), "Bundle-SymbolicName", "acme.old");
        Path broken = folder.resolve("broken.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(broken))) {
            zip.putNextEntry(new ZipEntry(JarFile.MANIFEST_NAME));
            zip.write("Manifest-Version: 1.0\nno header\n".getBytes(StandardCharsets.UTF_8));
        }
        Path fragment = Jars.bundle(folder, "acme.part", "1.0.0", "Fragment-Host", "acme.probe");

        refused(bundle(folder.resolve("gone.jar")), 4, "There is no file");
        refused(bundle(text), 5, "text.jar is not a jar");
        refused(bundle(plain), 5, "plain.jar is not an OSGi bundle");
        refused(bundle(old), 5, "old.jar is not an OSGi bundle: it has no Bundle-ManifestVersion");
        refused(bundle(broken), 5, "broken.jar is not a jar that can be read: invalid header");
        refused(bundle(fragment), 5, "is a fragment");
        refused(bundle("--home", folder), 5, "is not the home of an agent");
    }

    @Test
    void whatFitsIntoNoReleaseIsNamed() throws Exception {
        String much = "x".repeat(50);
        Path longName = Jars.bundle(folder, "acme." + much, "1.0.0." + much);

        refused(bundle(longName), 5, longName + " fits into no release: ");
        refused(named("acme." + much, "1.0.0." + much, "1"), 2, "This makes no release: ");
    }

    @Test
    void twoOfOneKindAreRefused() throws Exception {
        Path other = Jars.bundle(folder, "acme.other", "1.0.0");
        Path newer = Jars.bundle(folder, "acme.probe", "1.1.0");
        Path same = Jars.bundle(
                Files.createDirectories(folder.resolve("same")),
                "acme.probe",
                "1.0.0",
                "Bundle-Name",
                "with other bytes");

        refused(bundle(jar, jar), 2, "the feature acme.probe is listed twice");
        refused(bundle(jar, "--feature", "Acme.Probe", other), 2, "is listed twice");
        refused(bundle(jar, "--feature", "x", newer), 2, "acme.probe is included in two versions, 1.0.0 and 1.1.0");
        refused(bundle(jar, "--feature", "x", same), 5, "Two different files would be");
        refused(bundle("--replaces", "x", jar, other), 2, "--replaces is for one feature");
    }

    @Test
    void aHomeThatHasRunIsNotDelivered() throws Exception {
        Path home = Homes.agent(folder.resolve("home"), "1");
        Path link = Files.createSymbolicLink(home.resolve("bin/link"), key);

        refused(bundle("--home", home), 5, "link is a link");
        Files.delete(link);
        Files.createDirectory(home.resolve("data"));
        refused(bundle("--home", home), 5, "it has a folder data");
        Files.delete(home.resolve("data"));
        Files.writeString(home.resolve("etc/org.apache.karaf.features.cfg"), "featuresBoot=scr\n");
        refused(bundle("--home", home), 5, "does not list any Bowline features");
        Files.delete(home.resolve("bin/bowline-jvm"));
        refused(bundle("--home", home), 5, "it has no bin/bowline-jvm");
    }

    @Test
    void keysAreNeverWrittenOverAndAreTheOwnersAlone() throws Exception {
        String before = Files.readString(key);

        refused(Cli.run("keygen", folder.resolve("acme")), 5, "acme.pem is there already");
        Files.delete(folder.resolve("acme.pem"));
        refused(Cli.run("keygen", folder.resolve("acme")), 5, "acme.key is there already");

        assertThat(Files.readString(key)).isEqualTo(before);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
                .isEqualTo("rw-------");
        assertThat(folder.resolve("acme.pem")).doesNotExist();
        refused(Cli.run("keygen", folder.resolve("no/acme")), 4, "There is no folder");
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

        refused(sign(folder.resolve("gone.key")), 4, "There is no file");
        refused(sign(rsa), 5, "is no Ed25519 private key");
        refused(sign(folder.resolve("acme.pem")), 5, "does not contain -----BEGIN PRIVATE KEY-----");

        assertThat(release).hasBinaryContent(before);
    }

    @Test
    void whatIsNoReleaseIsNeitherSignedNorShown() throws Exception {
        Path other = folder.resolve("other");

        refused(Cli.run("show", folder.resolve("gone")), 4, "There is no file");
        Files.write(other, new byte[0]);
        refused(Cli.run("show", other), 5, "is not a release: it does not begin with");
        Files.write(other, new byte[4096]);
        refused(Cli.run("sign", "--key", key, other), 5, "it does not begin with");
        Files.write(other, TarHeader.of(ReleaseReader.ENVELOPE, Envelope.LARGEST + 1L));
        refused(Cli.run("show", other), 5, "it does not begin with");
        Files.write(other, TarHeader.of(ReleaseReader.ENVELOPE, 100));
        refused(Cli.run("show", other), 5, "is truncated");
    }

    @Test
    void aReleaseCutAnywhereIsRefusedAndStaysAsItWas() throws Exception {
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
    void aByteFlippedAnywhereIsFound() throws Exception {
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
    void whatFollowsTheEndIsRefused() throws Exception {
        byte[] whole = Files.readAllBytes(release);
        Files.write(release, Arrays.copyOf(whole, whole.length + 512));

        refused(Cli.run("show", release), 5, "trailing data");
    }

    @Test
    void aReleaseThatNoPublisherSignedIsShownAsThat() throws Exception {
        Path others = Files.createDirectories(folder.resolve("others"));
        assertThat(Cli.run("keygen", others.resolve("other")).code()).isZero();

        refused(Cli.run("show", "--publishers", folder, release), 5, "None of the publishers");
        assertThat(sign(key).code()).isZero();
        Cli show = Cli.run("show", "--publishers", others, release);
        refused(show, 5, "None of the publishers");
        assertThat(show.out()).contains(", no publisher of ", "All digests are right.");
        refused(Cli.run("show", "--publishers", folder.resolve("gone"), release), 4, "There is no folder");
    }

    @Test
    void helpIsThereForEach() {
        for (String command : List.of("keygen", "bundle", "sign", "show", "inspect")) {
            Cli help = Cli.run(command, "--help");

            assertThat(help.code()).isZero();
            assertThat(help.out()).startsWith("Usage: bowline ");
        }
    }

    private static void refused(Cli done, int code, String why) {
        assertThat(done.err()).contains(why);
        assertThat(done.code()).isEqualTo(code);
        assertThat(done.err().lines()).as("what, and what to do").hasSizeBetween(1, 2);
    }

    private Cli bundle(Object... more) {
        List<Object> words = new ArrayList<>(List.of("bundle", "--name", "acme"));
        words.addAll(List.of("--version", "1", "--sequence", "1", "-o", release));
        words.addAll(List.of(more));
        return Cli.run(words.toArray());
    }

    private Cli named(String name, String version, String sequence) {
        return Cli.run("bundle", "--name", name, "--version", version, "--sequence", sequence, "-o", release, jar);
    }

    private Cli sign(Path with) {
        return Cli.run("sign", "--key", with, release);
    }
}
