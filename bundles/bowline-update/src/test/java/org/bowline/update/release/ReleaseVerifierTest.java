package org.bowline.update.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.base.hash.Sha256;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.trust.Publishers;
import org.bowline.update.release.ReleaseBuilder.Publisher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the verification of valid, tampered and malformed releases. */
class ReleaseVerifierTest {
    @TempDir
    Path base;

    private final Publisher acme = new Publisher();
    private final Map<Digest, byte[]> contents = new HashMap<>();
    private Path keys;
    private List<String> allowed = List.of();
    private ReleaseVerifier verifier;

    @BeforeEach
    void begin() throws IOException {
        keys = base.resolve("publishers");
        acme.install(keys, "acme");
        verifier = new ReleaseVerifier(
                new StoredBytes(contents), keys, new StagingFolder(base.resolve("tmp")), () -> allowed);
    }

    private static ReleaseBuilder builder() {
        return new ReleaseBuilder("0.1.1", 2).module("bowline-content", "0.1.1");
    }

    private VerifiedRelease verify(byte[] release) throws IOException {
        Digest digest = new Digest(Digest.PREFIX + Sha256.hex(release));
        contents.put(digest, release);
        return verifier.verify(digest);
    }

    private void assertRefused(byte[] release, Refusal reason) throws IOException {
        assertThat(verify(release).refused().map(Reason::refusal)).contains(reason);
        try (Stream<Path> left = Files.list(base.resolve("tmp"))) {
            assertThat(left).isEmpty();
        }
    }

    @Test
    void aSignedReleaseIsRead() throws IOException {
        VerifiedRelease verified = verify(builder().signed(acme));

        assertThat(verified.refused()).isEmpty();
        assertThat(verified.manifest().orElseThrow().title()).isEqualTo("bowline 0.1.1");
        assertThat(verified.manifest().orElseThrow().features())
                .extracting(ReleaseManifest.Feature::name)
                .containsExactly("bowline-content");
        assertThat(verified.signers()).extracting(Publishers.Publisher::name).containsExactly("acme");
    }

    @Test
    void oneKnownPublisherOfSeveralIsEnough() throws IOException {
        assertThat(verify(builder().signed(new Publisher(), acme)).refused()).isEmpty();
    }

    @Test
    void anUnsignedReleaseIsRefusedButStillListed() throws IOException {
        VerifiedRelease verified = verify(builder().signed());

        assertThat(verified.refused().map(Reason::refusal)).contains(Refusal.RELEASE_UNSIGNED);
        assertThat(verified.manifest().orElseThrow().version()).isEqualTo("0.1.1");
    }

    @Test
    void onlyASummaryOfAnUntrustedReleaseIsKept() throws IOException {
        String padding = "x".repeat(100_000);
        for (ReleaseBuilder builder : List.of(
                builder().envelope(json -> json.replace("vnd", padding)),
                builder().envelope(json -> json.replace("keyid\":\"", "keyid\":\"" + padding)),
                builder().manifest(json -> json.replace("\"0.1.1\"", "\"0.1.1." + padding + '"')),
                new ReleaseBuilder("0.1.1", 2)
                        .agent("0.1.1", "bowline-content/0.1.1")
                        .manifest(json -> json.replace("repository\":\"", "repository\":\"" + padding)))) {
            VerifiedRelease verified = verify(builder.signed(new Publisher()));

            assertThat(verified.refused()).isPresent();
            assertThat(verified.toString()).hasSizeLessThan(2000);
        }
    }

    @Test
    void anUnknownPublisherIsRefused() throws IOException {
        assertRefused(builder().signed(new Publisher()), Refusal.PUBLISHER_UNKNOWN);
    }

    @Test
    void withoutAnyKeyNothingIsInstalled() throws IOException {
        Files.delete(keys.resolve("acme.pem"));

        assertRefused(builder().signed(acme), Refusal.NO_PUBLISHER_KEY);
    }

    @Test
    void aKeyThatIsInstalledLaterIsTrusted() throws IOException {
        Publisher late = new Publisher();
        byte[] release = builder().signed(late);
        assertRefused(release, Refusal.PUBLISHER_UNKNOWN);

        late.install(keys, "late");

        assertThat(verify(release).refused()).isEmpty();
    }

    @Test
    void theGroupCanExcludeAPublisherAndAllowItAgain() throws IOException {
        byte[] release = builder().signed(acme);
        String key = verifier.publishers().all().get(0).id();

        allowed = List.of("0".repeat(12));
        assertRefused(release, Refusal.PUBLISHER_UNKNOWN);
        assertThat(verify(release).refused().map(Reason::detail).orElse("")).contains("acme");

        allowed = List.of("0".repeat(12), key.substring(0, 12));
        assertThat(verify(release).refused()).isEmpty();
    }

    @Test
    void anInvalidKeyFileIsReportedAndTheOtherKeysStillWork() throws IOException {
        Files.writeString(keys.resolve("broken.pem"), "not a key");

        assertThat(verify(builder().signed(acme)).refused()).isEmpty();
        assertThat(verifier.publishers().problems()).singleElement().asString().contains("broken.pem");
    }

    @Test
    void aManifestThatWasChangedAfterSigningIsRefused() throws IOException {
        byte[] honest = builder().signed(acme);
        byte[] other = new ReleaseBuilder("0.1.1", 9)
                .module("bowline-content", "0.1.1")
                .signed(acme);
        String payload = field(other, "payload");

        assertRefused(
                builder()
                        .envelope(json -> json.replace(field(honest, "payload"), payload))
                        .signed(acme),
                Refusal.RELEASE_TAMPERED);
    }

    private static String field(byte[] release, String name) {
        String text = new String(release, 512, release.length - 512, StandardCharsets.ISO_8859_1);
        return text.replaceFirst("(?s).*\"" + name + "\":\"([^\"]*)\".*", "$1");
    }

    @Test
    void aFlippedByteInAJarIsDetected() throws IOException {
        byte[] release = builder().signed(acme);
        int jar = indexOf(release, new byte[] {'P', 'K', 3, 4});
        release[jar + 30] ^= 1;

        assertRefused(release, Refusal.RELEASE_TAMPERED);
    }

    @Test
    void trailingBytesAreRefused() throws IOException {
        byte[] release = builder().signed(acme);

        assertRefused(Arrays.copyOf(release, release.length + 1), Refusal.RELEASE_TAMPERED);
    }

    @Test
    void anAppendedArchiveIsRefused() throws IOException {
        byte[] release = builder().signed(acme);
        byte[] two = Arrays.copyOf(release, release.length * 2);
        System.arraycopy(release, 0, two, release.length, release.length);

        assertRefused(two, Refusal.RELEASE_TAMPERED);
    }

    @Test
    void aTruncatedReleaseIsRefused() throws IOException {
        byte[] release = builder().signed(acme);
        for (int missing : new int[] {1, 512, 1024, 1500}) {
            assertRefused(Arrays.copyOf(release, release.length - missing), Refusal.RELEASE_TAMPERED);
        }
    }

    @Test
    void aModifiedTarHeaderIsRefused() throws IOException {
        Map<String, UnaryOperator<byte[]>> changes = Map.of(
                "mode", header -> set(header, 104, '7'),
                "owner", header -> set(header, 114, '1'),
                "time", header -> set(header, 146, '1'),
                "link", header -> set(header, 156, '2'),
                "link name", header -> set(header, 157, 'x'),
                "pax", header -> set(header, 156, 'x'),
                "gnu", header -> set(header, 263, ' '),
                "user", header -> set(header, 265, 'r'),
                "rest", header -> set(header, 511, 'r'));
        for (var change : changes.entrySet()) {
            assertThat(verify(builder().signed(acme, change.getValue())).refused())
                    .as(change.getKey())
                    .map(Reason::refusal)
                    .contains(Refusal.RELEASE_TAMPERED);
        }
    }

    private static byte[] set(byte[] header, int at, char value) {
        byte[] changed = header.clone();
        changed[at] = (byte) value;
        return ReleaseBuilder.checked(changed);
    }

    @Test
    void maliciousJsonIsRefused() throws IOException {
        List<UnaryOperator<String>> manifests = List.of(
                json -> json.replaceFirst("\\{", "{\"x\":" + "[".repeat(100_000)),
                json -> json.replaceFirst("\\{", "{\"version\":\"9.9.9\","),
                json -> json + "{}",
                json -> json.replace("\"format\":1", "\"format\":2"),
                json -> json.replace("\"sequence\":2", "\"sequence\":\"2\""),
                json -> json.replace("\"sequence\":2", "\"sequence\":0"),
                json -> json.replace("\"sequence\":2", "\"sequence\":" + "9".repeat(400)),
                json -> json.replace("\"sequence\":2", "\"sequence\":2.5"),
                json -> json.replaceFirst("\"version\":\"[^\"]*\"", "\"version\":\"1 2\""),
                json -> json.replace("\"features\":[", "\"features\":[null,"),
                json -> "null",
                json -> "",
                json -> "[]");
        for (UnaryOperator<String> change : manifests) {
            byte[] release = builder().manifest(change).signed(acme);
            assertThat(verify(release).refused().map(Reason::refusal))
                    .as(change.apply("{}"))
                    .contains(Refusal.NOT_A_RELEASE);
        }
        assertRefused(
                builder()
                        .envelope(json -> json.replaceFirst("\\{", "{\"payload\":\"\","))
                        .signed(acme),
                Refusal.NOT_A_RELEASE);
        assertRefused(
                builder().envelope(json -> json.replace("payloadType", "type")).signed(acme), Refusal.NOT_A_RELEASE);
        assertRefused(
                builder()
                        .envelope(json -> json.replaceFirst("\"sig\":\"", "\"sig\":\"%"))
                        .signed(acme),
                Refusal.NOT_A_RELEASE);
    }

    @Test
    void unsafePathsAreRefused() throws IOException {
        for (String path : List.of(
                "repository/../../../etc/passwd",
                "/repository/a",
                "repository//a",
                "repository/./a",
                "repository/a/",
                "repository/a\\\\b",
                "repository/a b",
                "other/a",
                "home/bin/x",
                "repository/" + "a".repeat(250),
                "")) {
            byte[] release = builder()
                    .manifest(json -> json.replaceFirst("repository/org/[^\"]*\\.xml", path))
                    .signed(acme);
            assertThat(verify(release).refused().map(Reason::refusal)).as(path).contains(Refusal.NOT_A_RELEASE);
        }
    }

    @Test
    void pathsThatDifferOnlyInCaseAreRefused() throws IOException {
        assertRefused(
                builder()
                        .module("bowline-shell", "0.1.1")
                        .manifest(json -> json.replace(
                                "\"files\":[",
                                "\"files\":[{\"path\":\"repository/ORG/BOWLINE/org.bowline.content/0.1.1/org.bowline.content-0.1.1.jar\",\"size\":1,\"sha256\":\""
                                        + "0".repeat(64)
                                        + "\"},"))
                        .signed(acme),
                Refusal.NOT_A_RELEASE);
    }

    @Test
    void aJarWithTheWrongNameOrVersionIsRefused() throws IOException {
        byte[] other = ReleaseBuilder.jar("org.bowline.pairing", "0.1.1");
        byte[] older = ReleaseBuilder.jar("org.bowline.content", "0.1.0");
        byte[] none = "no jar at all".getBytes(StandardCharsets.UTF_8);
        for (byte[] jar : List.of(other, older, none)) {
            assertRefused(
                    new ReleaseBuilder("0.1.1", 2)
                            .feature("bowline-content", "0.1.1", "", "org.bowline.content", "0.1.1", jar)
                            .signed(acme),
                    Refusal.RELEASE_MISMATCH);
        }
    }

    @Test
    void aRepositoryThatDoesNotMatchTheManifestIsRefused() throws IOException {
        List<UnaryOperator<String>> changes = List.of(
                xml -> xml.replace("version=\"0.1.1\"", "version=\"0.1.2\""),
                xml -> xml.replaceFirst("<bundle>.*</bundle>", ""),
                xml -> xml.replace("mvn:", "https://elsewhere/"),
                xml -> xml.replace("</feature>", "<config name=\"x\">a=b</config></feature>"),
                xml -> xml.replace("</features>", "<repository>mvn:a/b/1</repository></features>"),
                xml -> xml.replace("</features>", "<feature name=\"more\" version=\"1\"/></features>"),
                xml -> xml.replace("?>", "?><!DOCTYPE features [<!ENTITY a \"b\">]>"),
                xml -> xml.replace("</bundle>", "<a>".repeat(100_000) + "</a>".repeat(100_000) + "</bundle>"),
                xml -> xml + " ".repeat(1 << 20),
                xml -> "<");
        for (UnaryOperator<String> change : changes) {
            assertThat(verify(builder().repository(change).signed(acme)).refused())
                    .as(change.apply("<feature></feature></features>"))
                    .map(Reason::refusal)
                    .contains(Refusal.RELEASE_MISMATCH);
        }
    }

    @Test
    void otherContentIsNotARelease() throws IOException {
        for (byte[] bytes : List.of(
                new byte[0],
                new byte[512],
                ReleaseBuilder.header("bowline-release.json", 5_000_000),
                ReleaseBuilder.header("bowline-release.json", 1),
                ReleaseBuilder.header("index.json", 100))) {
            assertRefused(bytes, Refusal.NOT_A_RELEASE);
        }
    }

    @Test
    void aReleaseIsRecognisedByItsFirstTarEntry() throws IOException {
        byte[] release = builder().signed(acme);
        Digest digest = new Digest(Digest.PREFIX + Sha256.hex(release));
        assertThat(verifier.looksLikeRelease(digest)).isFalse();

        contents.put(digest, release);

        assertThat(verifier.looksLikeRelease(digest)).isTrue();
    }

    private static int indexOf(byte[] all, byte[] desired) {
        for (int at = 0; at + desired.length <= all.length; at++) {
            if (Arrays.equals(all, at, at + desired.length, desired, 0, desired.length)) {
                return at;
            }
        }
        throw new IllegalStateException("not there");
    }
}
