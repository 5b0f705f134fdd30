package org.bowline.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.api.content.Uploads;
import org.bowline.base.json.Json;
import org.bowline.content.image.StoredImages;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestTar;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests that Helm charts are served as OCI artifacts, whether they are uploaded alone or in a Zarf package. */
class ChartUploadTest extends ContentSiteFixture {

    private static final String WEB = "name: web\nversion: 1.0.0\n";

    private static byte[] chart(String yaml) throws IOException {
        return TestImages.gzip(TestImages.tar(Map.of("web/Chart.yaml", yaml.getBytes(UTF_8))));
    }

    private static byte[] zarf(Map<String, byte[]> component, Map<String, byte[]> others) {
        Map<String, byte[]> files = new TreeMap<>(others);
        files.put("checksums.txt", new byte[1]);
        files.put("components/app.tar", TestImages.tar(new TreeMap<>(component)));
        files.put("zarf.yaml", new byte[1]);
        return Zstd.compress(TestImages.tar(files));
    }

    private CatalogItem upload(byte[] bytes) throws IOException {
        var file = new Uploads.FileMetadata("upload", OptionalLong.of(bytes.length), Optional.empty());
        return a.uploads
                .upload(file, 0, new ByteArrayInputStream(bytes), Site.ADMIN)
                .item();
    }

    private byte[] blob(CatalogItem item, Digest digest) throws IOException {
        Images images = new StoredImages(a.store, a.contentSlice);
        Images.Blob blob = images.blobs(item).get(digest);
        try (InputStream in = images.open(item, blob, 0)) {
            byte[] bytes = in.readAllBytes();
            assertThat(Site.digest(bytes)).isEqualTo(digest);
            assertThat(blob.size()).isEqualTo(bytes.length);
            return bytes;
        }
    }

    /** Returns the blob that a descriptor in the manifest of the item's last image refers to. */
    private byte[] part(CatalogItem item, String pointer, String type) throws IOException {
        Image image = item.images().get(item.images().size() - 1);
        JsonNode descriptor = Json.MAPPER.readTree(blob(item, image.digest())).at(pointer);
        byte[] bytes = blob(item, new Digest(descriptor.path("digest").asString()));
        assertThat(descriptor.path("mediaType").asString()).isEqualTo("application/vnd.cncf.helm." + type);
        assertThat(descriptor.path("size").asInt()).isEqualTo(bytes.length);
        return bytes;
    }

    private String config(CatalogItem item) throws IOException {
        return new String(part(item, "/config", "config.v1+json"), UTF_8);
    }

    private byte[] layer(CatalogItem item) throws IOException {
        return part(item, "/layers/0", "chart.content.v1.tar+gzip");
    }

    @Test
    void anArchiveThatNeedsTooMuchMemoryIsInvalidAndItsUploadIsDiscarded() throws Exception {
        // Each part is just within its own limit: references, manifest size, files, and the charts' metadata.
        TestImages images = new TestImages();
        var blob = images.blob("application/octet-stream", new byte[1]);
        for (int i = 0; i < 30; i++) {
            Map<String, Object> fields = Map.of(
                    "config",
                    blob,
                    "layers",
                    Collections.nCopies(990, blob),
                    "padding",
                    Collections.nCopies(500 + i, "x".repeat(1000)));
            images.list("app:" + i, images.manifest(TestImages.MANIFEST, fields));
        }
        Map<String, byte[]> files = new TreeMap<>(images.layout("images/"));
        for (int i = 0; i < 49_900; i++) {
            files.put("z%078d".formatted(i), "{".repeat(20).getBytes(UTF_8));
        }
        byte[] expanding = chart(WEB + "a: &a %s\nb: [%s]".formatted("\u00fc".repeat(1000), "*a,".repeat(500)));
        byte[] lengthy = chart(WEB + "# comment\n".repeat(52_000));
        byte[] archive = zarf(Map.of("app/charts/a.tgz", expanding, "app/charts/b.tgz", lengthy), files);

        assertThatThrownBy(() -> upload(archive))
                .hasMessageContaining("MiB of memory")
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.IMAGE_INVALID));
        assertThat(a.uploads.all()).isEmpty();
    }

    @Test
    void aChartIsStoredUnchangedAndServedAsAHelmArtifact() throws Exception {
        byte[] chart = chart("""
                name: Web
                version: 1.0.0+build.7
                appVersion: 1.10
                description: Gr\u00fc\u00dfe
                home:
                deprecated: yes
                annotations: {deprecated: true}
                dependencies: [{name: db, enabled: false}]
                """);

        CatalogItem item = upload(chart);

        assertThat(item.kind()).isEqualTo(Kind.CHART);
        assertThat(item.digest()).isEqualTo(Site.digest(chart));
        assertThat(item.note()).isEmpty();
        assertThat(item.images()).singleElement().satisfies(image -> {
            assertThat(image.names()).containsExactly("bowline.local/charts/web:1.0.0_build.7");
            assertThat(image.converted()).isFalse();
        });
        assertThat(layer(item)).isEqualTo(chart);
        assertThat(config(item))
                .as("the exact bytes, which all hosts must agree on")
                .isEqualTo("""
                {"name":"Web","version":"1.0.0+build.7","appVersion":"1.10","description":"Gr\\u00FC\\u00DFe",\
                "deprecated":true,"annotations":{"deprecated":"true"},"dependencies":[{"name":"db","enabled":false}]}""");
    }

    /** Packs a chart as tar does: with directories, and here with a large subchart before {@code Chart.yaml}. */
    private static byte[] packedByTar(String prefix) {
        return new TestTar()
                .member("./", '5', new byte[0])
                .member(prefix + "charts/", '5', new byte[0])
                .file(prefix + "charts/cache.tgz", Site.random(1 << 20, 1))
                .file(prefix + "charts/db/Chart.yaml", "name: db\nversion: 2.0.0".getBytes(UTF_8))
                .file(prefix + "Chart.yaml", WEB.getBytes(UTF_8))
                .end();
    }

    @Test
    void aChartIsRecognisedWhereverHelmFindsItsChartYaml() throws Exception {
        for (String prefix : List.of("web/", "./", "web/./", "web\\")) {
            byte[] chart = TestImages.gzip(packedByTar(prefix));

            CatalogItem item = upload(chart);

            assertThat(item.kind()).as(prefix).isEqualTo(Kind.CHART);
            assertThat(item.images()).flatMap(Image::names).containsExactly("bowline.local/charts/web:1.0.0");
            assertThat(layer(item)).isEqualTo(chart);
        }
    }

    @Test
    void anArchiveThatHelmRejectsGetsTheCommandToPackIt() throws Exception {
        for (byte[] archive : List.of(
                TestImages.gzip(packedByTar("./web/")), TestImages.gzip(packedByTar("")), packedByTar("web/"))) {
            CatalogItem item = upload(archive);

            assertThat(item.kind()).isEqualTo(Kind.FILE);
            assertThat(item.note()).contains("helm package");
        }
    }

    @Test
    void aChartYamlDoesNotHideTheImagesOfAnArchive() throws Exception {
        TestImages images = new TestImages();
        images.list("quay.io/app:1", images.image("amd64", TestImages.layer(10, 1)));
        Map<String, byte[]> files = new TreeMap<>(images.layout("images/"));
        files.put("README", new byte[1]);
        files.put("chart/Chart.yaml", WEB.getBytes(UTF_8));

        assertThat(upload(TestImages.gzip(TestImages.tar(files))).kind()).isEqualTo(Kind.IMAGE);
    }

    @Test
    void surrogatePairsSurviveAtAnyOffset() throws Exception {
        String text = "\ud83d\ude00".repeat(1000) + "x" + "\ud83d\ude00".repeat(1000);

        JsonNode config = Json.MAPPER.readTree(config(upload(chart(WEB + "description: " + text))));

        assertThat(config.path("description").asString()).isEqualTo(text);
    }

    @Test
    void aChartThatCannotBeServedIsKeptWithANote() throws Exception {
        for (byte[] chart : List.of(
                chart(""),
                chart("name: web"),
                chart("name: ../applications/web\nversion: 1.0.0"),
                chart(WEB + "a: ["),
                chart(WEB + "a: \"\\UFFFFFFFF\""),
                chart(WEB + "? [a]\n: b"),
                chart(WEB + "a: &a [*a]"),
                chart(WEB + "a: " + "[".repeat(2000) + "]".repeat(2000)),
                chart(WEB + "#".repeat(600_000)),
                Zstd.compress(TestImages.tar(Map.of("web/Chart.yaml", WEB.getBytes(UTF_8)))))) {
            CatalogItem item = upload(chart);

            assertThat(item.kind()).isEqualTo(Kind.CHART);
            assertThat(item.digest()).isEqualTo(Site.digest(chart));
            assertThat(item.images()).isEmpty();
            assertThat(item.note()).isNotEmpty();
        }
    }

    @Test
    void theChartsOfAZarfPackageAreServedWithItsImages() throws Exception {
        TestImages images = new TestImages();
        images.list("quay.io/app:1", images.image("amd64", TestImages.layer(10, 1)));
        byte[] chart = TestImages.gzip(TestImages.tar(new TreeMap<>(Map.of(
                "web/A/db/Chart.yaml", "name: db\nversion: 2.0.0".getBytes(UTF_8),
                "web/Chart.yaml", WEB.getBytes(UTF_8)))));
        Map<String, byte[]> component = Map.of(
                "app/charts/broken.tgz",
                new byte[] {0x1f, (byte) 0x8b, 0, 0},
                "app/charts/web-1.0.0.tgz",
                chart,
                "app/files/0/other.tgz",
                chart("name: other\nversion: 1.0.0"));

        CatalogItem item = upload(zarf(component, images.layout("images/")));

        assertThat(item.kind()).isEqualTo(Kind.IMAGE);
        assertThat(item.images())
                .flatMap(Image::names)
                .containsExactly("quay.io/app:1", "bowline.local/charts/web:1.0.0");
        assertThat(layer(item)).isEqualTo(chart);
        assertThat(item.note()).contains("app/charts/broken.tgz");
    }

    @Test
    void aZarfPackageNeedsNoImagesAndItsChartHasTheSameDigestAsAlone() throws Exception {
        CatalogItem item = upload(zarf(Map.of("app/charts/web.tgz", chart(WEB)), Map.of()));

        assertThat(item.kind()).isEqualTo(Kind.ARTIFACT);
        assertThat(item.images()).hasSize(1).isEqualTo(upload(chart(WEB)).images());
        assertThat(upload(zarf(Map.of(), Map.of())).kind()).isEqualTo(Kind.FILE);
    }

    @Test
    void theNumberOfChartsAndTheSizeOfTheirMetadataAreLimited() throws Exception {
        Map<String, byte[]> many = new TreeMap<>();
        for (int i = 0; i <= Image.MAX_PER_ARCHIVE; i++) {
            many.put("app/charts/" + i + ".tgz", new byte[0]);
        }
        Map<String, byte[]> large = new TreeMap<>();
        for (int i = 0; i < 3; i++) { // each expands to 1.5 MB of JSON
            String yaml = "name: web\nversion: %d.0.0\na: &a %s\nb: [%s]";
            large.put("app/charts/" + i + ".tgz", chart(yaml.formatted(i, "\u00fc".repeat(1000), "*a,".repeat(250))));
        }

        assertThatThrownBy(() -> upload(zarf(many, Map.of())))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.IMAGE_INVALID));
        assertThat(upload(zarf(large, Map.of())).images()).hasSize(2);
    }
}
