package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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
import org.bowline.content.image.StoredImages;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.Test;

/** Image archives are recognised on upload, and their blobs are read from the store. */
class ImageUploadTest extends ContentSiteFixture {

    private static final byte[] BASE = TestImages.layer(700_000, 1);
    private static final byte[] APP = TestImages.layer(3000, 2);

    private final TestImages archive = new TestImages();

    private CatalogItem upload(String name, byte[] bytes) throws IOException {
        var file = new Uploads.FileMetadata(name, OptionalLong.of(bytes.length), Optional.empty());
        return a.uploads
                .upload(file, 0, new ByteArrayInputStream(bytes), Site.ADMIN)
                .item();
    }

    private static Images images(Site.Node host) {
        return new StoredImages(host.store, host.contentSlice);
    }

    private static byte[] read(Images images, CatalogItem item, String digest, long offset) throws IOException {
        try (InputStream in = images.open(item, images.blobs(item).get(new Digest(digest)), offset)) {
            return in.readAllBytes();
        }
    }

    private void assertRefused(byte[] bytes, String detail) {
        assertThatThrownBy(() -> upload("app.tar", bytes)).isInstanceOfSatisfying(RefusedException.class, e -> {
            assertThat(e.refusal()).isEqualTo(Refusal.IMAGE_INVALID);
            assertThat(e.detail()).startsWith("app.tar ").contains(detail);
        });
        assertThat(a.catalog.items()).isEmpty();
        assertThat(a.uploads.all()).isEmpty();
        await().until(() -> a.store.space().used() == 0);
    }

    @Test
    void aFollowerReadsTheLayersOfAnOciArchiveAndKnowsWhatIsShared() throws Exception {
        b.follow(a);
        String app = archive.list("quay.io/team/app:1", archive.image("amd64", BASE, APP));
        archive.list("base:1", archive.image("amd64", BASE));

        CatalogItem item = upload("anything.bin", archive.tar());

        assertThat(item.kind()).isEqualTo(Kind.IMAGE);
        assertThat(item.images())
                .flatMap(Image::names)
                .containsExactly("quay.io/team/app:1", "docker.io/library/base:1");
        assertThat(item.images().get(0).digest().value()).isEqualTo(app);
        assertThat(item.images().get(0).platforms()).containsExactly("linux/amd64");
        await().until(() -> b.store.digests().contains(item.digest()));
        Images images = images(b);
        assertThat(images.archives()).containsExactly(item);
        assertThat(read(images, item, TestImages.digest(BASE), 0)).isEqualTo(BASE);
        assertThat(read(images, item, TestImages.digest(APP), 100)).isEqualTo(Arrays.copyOfRange(APP, 100, APP.length));
        assertThat(images.sharing(item)).map(Images.ImageSharing::shared).containsOnly((long) BASE.length);
    }

    /** Builds an archive with one unique image under all of the given names. */
    private static byte[] tagged(int seed, String... names) {
        TestImages images = new TestImages();
        for (String name : names) {
            images.list(name, images.image("amd64", TestImages.layer(100, seed)));
        }
        return images.tar();
    }

    @Test
    void anOlderArchiveThatIsUploadedAgainGetsItsTagsBack() throws Exception {
        CatalogItem old = upload("app.tar", tagged(1, "app:latest"));
        upload("copy.tar", tagged(1, "app:latest"));
        CatalogItem next = upload("app.tar", tagged(2, "app:latest"));

        a.catalog.remove(old.digest(), Optional.of("copy.tar"), Site.ADMIN);
        assertThat(images(a).find("app")).contains(next.images().get(0));

        upload("app.tar", tagged(1, "app:latest"));
        assertThat(images(a).find("app")).contains(old.images().get(0));
    }

    @Test
    void archivesOfAJoiningHostKeepTheirOrderAndTakeNoTagOfTheGroup() throws Exception {
        upload("old.tar", tagged(1, "app:latest"));
        CatalogItem groups = upload("new.tar", tagged(2, "app:latest"));
        b.upload("also-old.tar", tagged(1, "app:latest"));
        b.upload("z.tar", tagged(3, "app:latest", "db:1"));
        CatalogItem last = b.upload("a.tar", tagged(4, "app:latest", "db:1"));

        b.follow(a);

        assertThat(images(a).find("app")).contains(groups.images().get(0));
        assertThat(images(a).find("db:1")).contains(last.images().get(0));
    }

    @Test
    void aDockerSaveArchiveGetsAStableManifest() throws Exception {
        CatalogItem item = upload("app.tar", archive.save("app:2", APP).tar());

        Image image = item.images().get(0);
        byte[] manifest = read(images(a), item, image.digest().value(), 0);
        assertThat(image.converted()).isTrue();
        assertThat(image.names()).containsExactly("docker.io/library/app:2");
        assertThat(TestImages.digest(manifest)).isEqualTo(image.digest().value());
        assertThat(new String(manifest, StandardCharsets.US_ASCII).replaceAll("[0-9a-f]{64}", ""))
                .isEqualTo("""
                {"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json",\
                "config":{"mediaType":"application/vnd.oci.image.config.v1+json","digest":"sha256:","size":151},\
                "layers":[{"mediaType":"application/vnd.oci.image.layer.v1.tar","digest":"sha256:","size":4608}]}""");
    }

    @Test
    void anIndexNeedsOnlyOneOfItsPlatforms() throws Exception {
        archive.list("app:1", archive.index(archive.image("amd64", BASE), archive.image("arm64", APP)));
        archive.files().remove(TestImages.path(TestImages.digest(BASE)));

        assertThat(upload("app.tar", archive.tar()).images())
                .flatMap(Image::platforms)
                .containsExactly("linux/arm64");
    }

    @Test
    void anUnnamedImageIsNamedAfterItsFile() throws Exception {
        archive.list("", archive.image("amd64", APP));

        assertThat(upload("new/My App.oci.tar", archive.tar()).images())
                .flatMap(Image::names)
                .containsExactly("localhost/my-app:latest");
    }

    @Test
    void aSignatureWithoutAPlatformIsKeptBesideItsImage() throws Exception {
        archive.list("", archive.image("amd64", APP));
        archive.list("", archive.image("", BASE));

        List<Image> images = upload("signed.tar", archive.tar()).images();

        assertThat(images).flatMap(Image::platforms).containsExactly("linux/amd64");
        assertThat(images).flatMap(Image::names).containsOnly("localhost/signed");
    }

    @Test
    void anArchiveThatDecompressesToMoreThanTheStoreIsRefused() throws Exception {
        Site.Node small = site.host("small", 8 << 20);
        byte[] bomb = Zstd.compress(archive.save("app:1", new byte[20 << 20]).tar());
        var file = new Uploads.FileMetadata("app.tar.zst", OptionalLong.of(bomb.length), Optional.empty());

        assertThatThrownBy(() -> small.uploads.upload(file, 0, new ByteArrayInputStream(bomb), Site.ADMIN))
                .hasMessageContaining("decompressed archive is larger");
    }

    @Test
    void aCompressedArchiveIsStoredOnceInDecompressedForm() throws Exception {
        byte[] plain = archive.save("app:2", BASE, APP).tar();

        CatalogItem gzip = upload("app.tgz", TestImages.gzip(plain));
        CatalogItem zstd = upload("k3s.tar.zst", Zstd.compress(plain));

        assertThat(List.of(gzip.name(), zstd.name())).containsExactly("app.tar", "k3s.tar");
        assertThat(a.store.digests()).map(Digest::value).containsExactly(TestImages.digest(plain));
        await().until(() -> a.store.space().used() < plain.length + 10_000);
    }

    @Test
    void archivesInAFolderAreRecognisedToo() throws Exception {
        archive.list("app:1", archive.image("amd64", BASE));
        byte[] compressed = TestImages.gzip(new TestImages().save("db:3", APP).tar());
        byte[] folder = TestImages.tar(new TreeMap<>(Map.of("a", APP, "b.tar.gz", compressed, "c.tar", archive.tar())));

        List<CatalogItem> items =
                a.uploads.unpack(new ByteArrayInputStream(folder), Site.ADMIN).items();

        assertThat(items)
                .map(item -> item.name() + " " + item.images().size())
                .containsExactly("a 0", "b.tar 1", "c.tar 1");
    }

    @Test
    void otherFileTypesAreDetectedByContentAndStoredUnchanged() throws Exception {
        byte[] yaml = "# web\n---\napiVersion: apps/v1\nkind: Deployment\n".getBytes(StandardCharsets.UTF_8);
        byte[] chart = TestImages.gzip(TestImages.tar(Map.of("web/Chart.yaml", yaml)));
        byte[] site = TestImages.gzip(TestImages.tar(Map.of("manifest.json", "{}".getBytes(StandardCharsets.UTF_8))));
        archive.list("sbom:1", archive.attachment("text/spdx", new TestImages().image("amd64")));

        assertThat(upload("a", yaml).kind()).isEqualTo(Kind.MANIFEST);
        assertThat(upload("b", chart).kind()).isEqualTo(Kind.CHART);
        assertThat(upload("c", archive.tar()).kind()).isEqualTo(Kind.ARTIFACT);
        assertThat(upload("d", site).kind()).isEqualTo(Kind.FILE);
        assertThat(upload("e", Arrays.copyOf(chart, 20)).kind()).isEqualTo(Kind.FILE);
        assertThat(upload("f", TestImages.tar(archive.files())).kind()).isEqualTo(Kind.FILE);
        assertThat(upload("g", TestImages.gzip(Arrays.copyOf(TestImages.layer(1, 1), 300)))
                        .kind())
                .isEqualTo(Kind.FILE);
        assertThat(a.store.digests()).contains(Site.digest(chart), Site.digest(site));
    }

    @Test
    void mismatchedDigestsAreRefused() {
        archive.list("app:1", archive.image("amd64", BASE));
        archive.files().put(TestImages.path(TestImages.digest(BASE)), TestImages.layer(700_000, 3));
        TestImages saved = new TestImages().save("app:1", APP);
        saved.files().replaceAll((path, bytes) -> path.endsWith("layer.tar") ? BASE : bytes);

        assertRefused(archive.tar(), "the digest " + TestImages.digest(BASE));
        assertRefused(saved.tar(), "the digest " + TestImages.digest(APP));
    }

    @Test
    void incompleteArchivesAreRefused() throws Exception {
        archive.list("app:1", archive.image("amd64", BASE, APP));
        byte[] whole = archive.tar();

        assertRefused(Arrays.copyOf(whole, 300_000), "truncated");
        assertRefused(Arrays.copyOf(TestImages.gzip(whole), 300_000), "cannot be decompressed");
        archive.files().remove(TestImages.path(TestImages.digest(APP)));
        assertRefused(archive.tar(), "the blob " + TestImages.digest(APP));
    }

    @Test
    void aNameThatNoEngineCouldPullIsRefused() {
        assertRefused(archive.save("docker.io/x\"\n[[registry]]:1", APP).tar(), "invalid image");
    }

    @Test
    void aManifestThatWouldFillTheHeapIsRefused() {
        byte[] manifest = ("[" + "{},".repeat(1_300_000) + "{}]").getBytes(StandardCharsets.US_ASCII);
        archive.list("app:1", archive.blob(TestImages.MANIFEST, manifest));

        assertRefused(archive.tar(), "oversized JSON");
    }

    @Test
    void aZstandardWindowAbove128MibIsRefused() throws Exception {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (ZstdOutputStream out = new ZstdOutputStream(compressed).setWindowLog(28)) {
            out.write(archive.save("app:1", BASE).tar());
        }

        assertRefused(compressed.toByteArray(), "--long value above 27");
    }
}
