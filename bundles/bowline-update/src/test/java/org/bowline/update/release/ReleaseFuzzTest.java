package org.bowline.update.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.release.ReleaseReader;
import org.bowline.testkit.Fuzz;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Feeds random and oversized input to each release parser. */
class ReleaseFuzzTest {
    private static final String HEADERS = "Bundle-SymbolicName: a\n";

    private final ReleaseBuilder.Publisher publisher = new ReleaseBuilder.Publisher();

    @TempDir
    private Path folder;

    private static ReleaseBuilder release(int sequence) {
        return new ReleaseBuilder("1.0.0", sequence).module("bowline-content", "1.0.0");
    }

    private Envelope envelope() throws IOException {
        return new ReleaseReader(new ByteArrayInputStream(release(1).signed(publisher))).envelope();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void survivesFuzzedEnvelopes() throws IOException {
        Fuzz.feed(json -> Envelope.parse(json).keys(), envelope().json());
    }

    @Test
    void survivesFuzzedManifests() throws IOException {
        Fuzz.feed(json -> ReleaseManifest.parse(json).summary(), envelope().payload());
    }

    @Test
    void survivesFuzzedJars() {
        Fuzz.feed(
                jar -> BundleIdentity.of(Files.write(folder.resolve("a.jar"), jar)), ReleaseBuilder.jar("a", "1.0.0"));
    }

    @Test
    void survivesFuzzedFeatureRepositories() {
        Fuzz.feed(
                xml -> FeatureXml.read(Files.write(folder.resolve("features.xml"), xml)),
                bytes("<features><feature name=\"a\" version=\"1\"><bundle>mvn:a/b/1</bundle></feature></features>"));
    }

    @Test
    void anEnvelopeWithVeryManyFieldsIsRefused() throws IOException {
        String fields =
                IntStream.range(0, 300_000).mapToObj(i -> "\"" + i + "\":0,").collect(Collectors.joining());
        String json = "{" + fields + new String(envelope().json(), StandardCharsets.UTF_8).substring(1);

        assertThat(json.length()).isLessThan(Envelope.MAX_SIZE);
        assertThatIOException().isThrownBy(() -> Envelope.parse(bytes(json)));
    }

    @Test
    void aRefusalQuotesOnlyAShortExcerptOfTheInput() throws IOException {
        String json =
                new String(envelope().payload(), StandardCharsets.UTF_8).replace("1.0.0", "\\u001b".repeat(50_000));

        assertThatIOException()
                .isThrownBy(() -> ReleaseManifest.parse(bytes(json)))
                .withMessageMatching("[ -~]{1,400}");
    }

    @Test
    void entitiesAreNeverExpanded() throws IOException {
        StringBuilder xml = new StringBuilder("<!DOCTYPE features [<!ENTITY e0 'lol'>");
        for (int i = 1; i < 10; i++) {
            xml.append("<!ENTITY e%d '%s'>".formatted(i, ("&e" + (i - 1) + ";").repeat(10)));
        }
        Path file = Files.writeString(folder.resolve("features.xml"), xml + "]><features>&e9;</features>");

        assertThatIOException().isThrownBy(() -> FeatureXml.read(file)).withMessageContaining("DOCTYPE");
    }

    @Test
    void onlyTheMainSectionOfAJarManifestIsReadAndItIsBounded() throws IOException {
        String more = " x\n".repeat(1 << 20);
        assertThat(BundleIdentity.of(jar(HEADERS + "\nName: b\n" + more, 0, 0)).symbolicName())
                .isEqualTo("a");

        assertThatIOException().isThrownBy(() -> BundleIdentity.of(jar(HEADERS + more, 0, 0)));
    }

    @Test
    void aJarWithAHugeDirectoryIsRefused() throws IOException {
        assertThat(BundleIdentity.of(jar(HEADERS, 10, 60_000)).symbolicName()).isEqualTo("a");

        assertThatIOException().isThrownBy(() -> BundleIdentity.of(jar(HEADERS, 150, 60_000)));
        assertThatIOException().isThrownBy(() -> BundleIdentity.of(jar(HEADERS, 66_000, 0)));
    }

    private Path jar(String manifest, int entries, int nameLength) throws IOException {
        Path file = Files.createTempFile(folder, "", ".jar");
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            zip.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
            zip.write(bytes(manifest));
            for (int i = 0; i < entries; i++) {
                zip.putNextEntry(new ZipEntry(i + "x".repeat(nameLength)));
            }
        }
        return file;
    }

    @Test
    void manifestsAreKeptForOnlyAHundredRefusedReleases() throws IOException {
        ReleaseFixture host = new ReleaseFixture(folder, publisher);
        List<VerifiedRelease> kept = new ArrayList<>();
        for (int sequence = 1; sequence <= 110; sequence++) {
            byte[] unsigned = release(sequence).signed();
            host.verify(unsigned);
            kept.add(host.verify(unsigned));
        }

        assertThat(kept).allMatch(release -> release.refused().isPresent());
        assertThat(kept).filteredOn(release -> release.manifest().isPresent()).hasSize(100);
        assertThat(host.verify(release(111)).refused()).isEmpty();
    }
}
