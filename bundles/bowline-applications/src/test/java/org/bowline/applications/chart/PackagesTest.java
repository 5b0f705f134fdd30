package org.bowline.applications.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.json.Json;
import org.bowline.base.release.Envelope;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.TrustRule;
import org.bowline.base.trust.Verification.Status;
import org.bowline.testkit.MemorySettings;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestPublisher;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackagesTest {
    private final Map<Digest, byte[]> blobs = new HashMap<>();
    private final List<CatalogItem> archives = new ArrayList<>();
    private boolean memoryBusy;
    private final TestPublisher acme = new TestPublisher("acme");
    private Packages packages;

    @BeforeEach
    void trustAcme(@TempDir Path base) throws Exception {
        acme.install(base.resolve("etc"), CodeKind.APPLICATION);
        Images images = TestServices.proxy(Images.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "archives" -> List.copyOf(archives);
            case "open" -> {
                if (memoryBusy) {
                    throw new RefusedException(MemoryBudget.BUSY, "shop.tar needs memory");
                }
                yield new ByteArrayInputStream(blobs.get(((Images.Blob) arguments[1]).digest()));
            }
            default ->
                blobs.keySet().stream()
                        .collect(Collectors.toMap(
                                digest -> digest, digest -> new Images.Blob(digest, 1, Optional.empty())));
        });
        packages = new Packages(images, new MemorySettings(), TestHost.linkable("edge-1", base.resolve("data")));
    }

    @Test
    void anOlderPackageIsNotChosenWhileMemoryIsBusy() throws Exception {
        upload(chart("shop", "older"));
        packages.all();
        Digest newer = chart("shop", "newer");
        upload(newer);

        memoryBusy = true;
        assertThatThrownBy(() -> packages.find("shop"))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(MemoryBudget.BUSY));

        memoryBusy = false;
        assertThat(packages.all().get(0).id()).isEqualTo(newer);
    }

    @Test
    void aNameWithCapitalsIsAlsoFoundInLowerCaseUnlessAnotherChartHasExactlyThatName() throws Exception {
        upload(chart("EdgeX", "first"));
        assertThat(packages.find("edgex:1.0.0").name()).isEqualTo("EdgeX");

        upload(chart("edgex", "second"));
        upload(chart("EDGEX", "third"));
        assertThat(packages.find("edgex").name()).isEqualTo("edgex");
        assertThat(packages.find("EdgeX").name()).isEqualTo("EdgeX");
    }

    @Test
    void aTrustedSignerIsNamed() throws Exception {
        Digest chart = chart("shop", "original");
        upload(chart, application(manifest(chart), manifest(chart), acme));

        assertThat(packages.row(packages.find("shop:1.0.0")).signature().text()).isEqualTo("Signed by acme");
    }

    @Test
    void anotherKeyIsNotTrusted() throws Exception {
        Digest chart = chart("shop", "original");
        upload(chart, application(manifest(chart), manifest(chart), new TestPublisher("other")));

        assertThat(status("shop")).isEqualTo(Status.UNTRUSTED);
    }

    @Test
    void aManifestThatWasChangedAfterSigningIsInvalid() throws Exception {
        Digest forged = chart("shop", "forged");
        upload(forged, application(manifest(forged), manifest(chart("shop", "original")), acme));

        assertThat(status("shop")).isEqualTo(Status.INVALID);
    }

    @Test
    void laterUploadsCannotTakeThePlaceOfASignedPackage() throws Exception {
        Digest chart = chart("shop", "original");
        Digest signed = application(manifest(chart), manifest(chart), acme);
        upload(chart, signed);

        upload(chart("shop", "forged"), signed);
        upload(chart(signed.value(), "forged"));

        assertThat(status(chart("shop", "forged").value())).isEqualTo(Status.INVALID);
        assertThat(status(signed.value())).isEqualTo(Status.TRUSTED);
        assertThat(packages.archive(packages.find(signed.value()).layer()))
                .asString()
                .isEqualTo("original");
    }

    @Test
    void aVersionWithTwoDifferentPackagesMustBeSelectedById() throws Exception {
        Digest chart = chart("shop", "original");
        Digest signed = application(manifest(chart), manifest(chart), acme);
        Digest unsigned = chart("shop", "forged");
        upload(chart, signed);
        upload(unsigned);

        for (String source : List.of("shop", "shop:1.0.0")) {
            assertThatThrownBy(() -> packages.find(source)).isInstanceOfSatisfying(RefusedException.class, e -> {
                assertThat(e.refusal()).isEqualTo(TrustRule.AMBIGUOUS);
                assertThat(e.detail()).contains(signed.value(), unsigned.value(), "Signed by acme", "Not signed");
            });
        }
        assertThat(status(signed.value())).isEqualTo(Status.TRUSTED);
    }

    private Status status(String source) throws IOException {
        return packages.row(packages.find(source)).signature().status();
    }

    private static ApplicationManifest manifest(Digest chart) {
        return new ApplicationManifest("shop", "1.0.0", chart, List.of());
    }

    private Digest chart(String name, String content) {
        return blob(Json.bytes(Map.of(
                "config",
                Map.of(
                        "mediaType",
                        "application/vnd.cncf.helm.config.v1+json",
                        "digest",
                        blob(Json.bytes(Map.of("name", name, "version", "1.0.0")))),
                "layers",
                List.of(Map.of(
                        "mediaType",
                        "application/vnd.cncf.helm.chart.content.v1.tar+gzip",
                        "digest",
                        blob(content.getBytes(StandardCharsets.UTF_8)))))));
    }

    /** Returns an artifact that contains one manifest, and the signature of another. */
    private Digest application(ApplicationManifest contained, ApplicationManifest signed, TestPublisher publisher)
            throws Exception {
        var signatures = publisher.sign(signed.toEnvelope()).signatures();
        Envelope envelope =
                new Envelope(ApplicationManifest.TYPE, contained.toEnvelope().payload(), signatures);
        return blob(Json.bytes(Map.of(
                "artifactType", ApplicationManifest.TYPE, "layers", List.of(Map.of("digest", blob(envelope.json()))))));
    }

    private Digest blob(byte[] bytes) {
        Digest digest = new Digest(TestImages.digest(bytes));
        blobs.put(digest, bytes);
        return digest;
    }

    private void upload(Digest... artifacts) {
        Digest item = blob(Json.bytes(artifacts));
        List<Image> images = Stream.of(artifacts)
                .map(one -> new Image(List.of("example.com/shop:1"), one, List.of(), 1, false))
                .toList();
        archives.add(
                0,
                new CatalogItem(
                        item,
                        "shop.tar",
                        1,
                        1,
                        Kind.ARTIFACT,
                        item,
                        Actor.SYSTEM,
                        new TestIdentity().id(),
                        Instant.EPOCH,
                        List.of(),
                        images,
                        0,
                        ""));
    }
}
