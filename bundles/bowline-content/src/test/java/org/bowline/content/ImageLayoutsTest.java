package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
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

/** Tests that images are found anywhere in an archive, and that no upload can exceed its resource budgets. */
class ImageLayoutsTest extends ContentSiteFixture {

    private static final byte[] LAYER = TestImages.layer(3000, 2);
    private static final byte[] LARGE = Site.random(400_000, 1); // longer than the prefix used for file type detection

    private final TestImages archive = new TestImages();

    private CatalogItem upload(String name, byte[] bytes) throws IOException {
        var file = new Uploads.FileMetadata(name, OptionalLong.of(bytes.length), Optional.empty());
        return a.uploads
                .upload(file, 0, new ByteArrayInputStream(bytes), Site.ADMIN)
                .item();
    }

    private static byte[] tar(String firstFile, Map<String, byte[]> others) {
        Map<String, byte[]> files = new LinkedHashMap<>(Map.of(firstFile, LARGE));
        files.putAll(others);
        return TestImages.tar(files);
    }

    private static void assertRefused(Refusal refusal, ThrowingCallable upload) {
        assertThatThrownBy(upload)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(refusal));
    }

    @Test
    void anArchiveWithAMisplacedProviderYamlIsAFileWithANote() throws Exception {
        byte[] late = tar("README", Map.of("./provider.yaml", new byte[1]));
        byte[] compressed = TestImages.gzip(tar("provider.yaml", Map.of()));

        for (byte[] bytes : List.of(late, compressed)) {
            CatalogItem item = upload("web", bytes);

            assertThat(item.kind()).isEqualTo(Kind.FILE);
            assertThat(item.note()).contains("provider.yaml");
        }
        assertThat(upload("web", tar("docs/provider.yaml", Map.of())).note()).isEmpty();
    }

    @Test
    void aLayoutAfterAnotherFileIsFoundWithAndWithoutCompression() throws Exception {
        archive.list("app:1", archive.image("amd64", LAYER));
        byte[] plain = tar("README", archive.layout(""));

        for (byte[] bytes : List.of(plain, TestImages.gzip(plain), Zstd.compress(plain))) {
            CatalogItem item = upload("app", bytes);

            assertThat(item.digest()).isEqualTo(Site.digest(plain));
            assertThat(item.images()).flatMap(Image::names).containsExactly("docker.io/library/app:1");
        }
    }

    @Test
    void theImagesOfAZarfPackageAreServed() throws Exception {
        archive.list(Map.of("org.opencontainers.image.base.name", "ghcr.io/team/app:1"), archive.image("amd64", LAYER));
        Map<String, byte[]> files = archive.layout("images/");
        CatalogItem other = upload("other.tar", tar("components/app.tar", files));
        files.put("zarf.yaml", new byte[1]);
        assertRefused(Refusal.IMAGE_INVALID, () -> upload("damaged.tar", tar("components/app.tar", files)));

        CatalogItem item = upload("zarf-package.tar.zst", Zstd.compress(tar("checksums.txt", files)));

        assertThat(item.images()).flatMap(Image::names).containsExactly("ghcr.io/team/app:1");
        assertThat(other.images()).flatMap(Image::names).containsExactly("localhost/other:latest");
        Images images = new StoredImages(a.store, a.contentSlice);
        try (InputStream in = images.open(item, images.blobs(item).get(new Digest(TestImages.digest(LAYER))), 0)) {
            assertThat(in.readAllBytes()).isEqualTo(LAYER);
        }
    }

    @Test
    void aSignatureInAHaulerArchiveDoesNotTakeTheTagOfItsImage() throws Exception {
        String name = "io.containerd.image.name";
        archive.list(Map.of(name, "quay.io/app:1", "kind", "dev.hauler/sigs"), archive.image("", LARGE));
        String image =
                archive.list(Map.of(name, "quay.io/app:1", "kind", "dev.hauler/image"), archive.image("amd64", LAYER));

        CatalogItem item = upload("haul.tar.zst", Zstd.compress(tar("store.json", archive.layout(""))));

        assertThat(item.images())
                .flatMap(Image::names)
                .containsExactly("quay.io/app:" + image.replace(':', '-') + ".sig", "quay.io/app:1");
    }

    @Test
    void allLayoutsInAnArchiveAreServed() throws Exception {
        archive.list("1", archive.image("amd64", LAYER));
        Map<String, byte[]> files = archive.layout("a/web/");
        files.putAll(new TestImages().save("db:2", LARGE).layout("b/"));

        assertThat(upload("site.tar", tar("README", files)).images())
                .flatMap(Image::names)
                .containsExactly("localhost/site/a-web:1", "docker.io/library/db:2");
    }

    @Test
    void registryNamesAreCaseInsensitive() throws Exception {
        archive.list("Example.org/app:V1", archive.image("amd64", LAYER));
        Image image = upload("app.tar", archive.tar()).images().get(0);
        Images images = new StoredImages(a.store, a.contentSlice);

        assertThat(images.find("example.org/app:V1")).contains(image);
        assertThat(images.find("EXAMPLE.org/app:V1")).contains(image);
        assertThat(images.find("example.org/app:v1")).isEmpty();
    }

    @Test
    void aBrokenLayoutIsRefusedNearTheTopAndKeptWithANoteFurtherDown() throws Exception {
        archive.list("app:1", archive.image("amd64", LAYER));
        archive.files().remove(TestImages.path(TestImages.digest(LAYER)));
        byte[] source = TestImages.gzip(tar("src/README", archive.layout("src/testdata/")));

        assertRefused(Refusal.IMAGE_INVALID, () -> upload("zarf.tar", tar("README", archive.layout("images/"))));
        CatalogItem item = upload("src.tar.gz", source);

        assertThat(item.kind()).isEqualTo(Kind.FILE);
        assertThat(item.digest()).isEqualTo(Site.digest(source));
        assertThat(item.note()).contains(TestImages.digest(LAYER));
    }

    @Test
    void blobsWithoutAListGetANoteAndOtherArchivesDoNot() throws Exception {
        archive.image("amd64", LAYER);

        assertThat(upload("a", tar("README", archive.files())).note()).contains("index.json");
        assertThat(upload("b", tar("index.json", Map.of("manifest.json", LAYER)))
                        .note())
                .isEmpty();
    }

    @Test
    void decompressingOneFileOfAFolderDoesNotAffectTheOthers() throws Exception {
        archive.list("app:1", archive.image("amd64", LAYER));
        byte[] images = tar("README", archive.layout(""));
        archive.files().put("padding", Site.random(3 << 20, 6));
        byte[] whole = TestImages.gzip(TestImages.tar(archive.layout("src/testdata/")));
        byte[] cut = Arrays.copyOf(whole, whole.length - 1000);
        byte[] folder = TestImages.tar(new TreeMap<>(Map.of("a", cut, "b", TestImages.gzip(images), "c", LARGE)));

        List<CatalogItem> items =
                a.uploads.unpack(new ByteArrayInputStream(folder), Site.ADMIN).items();

        List<byte[]> expected = List.of(cut, images, LARGE);
        for (int i = 0; i < expected.size(); i++) {
            try (InputStream in = a.store.open(items.get(i).digest(), 0)) {
                assertThat(in.readAllBytes()).isEqualTo(expected.get(i));
            }
        }
        assertThat(items).map(item -> item.note().isEmpty()).containsExactly(false, true, true);
    }

    @Test
    void aDecompressionBombIsRefusedIfItHasImagesAndKeptAsItIsOtherwise() throws Exception {
        byte[] zeros = new byte[40 << 20];
        byte[] other = Zstd.compress(TestImages.tar(Map.of("zeros", zeros)));
        byte[] images = Zstd.compress(archive.save("app:1", zeros).tar());

        assertRefused(Refusal.IMAGE_INVALID, () -> upload("app.tar.zst", images));
        assertThat(upload("zeros.tar.zst", other).digest()).isEqualTo(Site.digest(other));
    }

    @Test
    void aLongRunOfEmptyGzipMembersIsRefused() throws Exception {
        byte[] plain = archive.save("app:1", LARGE).tar();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(TestImages.gzip(Arrays.copyOf(plain, 20_000)));
        byte[] empty = TestImages.gzip(new byte[0]);
        for (int i = 0; i < 200_000; i++) {
            bytes.writeBytes(empty);
        }

        assertRefused(Refusal.IMAGE_INVALID, () -> upload("app.tgz", bytes.toByteArray()));
    }

    @Test
    void theLeastRecentlyUsedArchiveIsEvictedFromTheCacheAndParsedAgain() throws Exception {
        var layer = archive.blob("a/b", LAYER);
        var wide = archive.manifest(
                TestImages.MANIFEST, Map.of("config", layer, "layers", Collections.nCopies(2500, layer)));
        for (int i = 0; i < 10; i++) {
            archive.list("app:" + i, wide);
        }
        CatalogItem first = upload("first.tar", archive.tar());
        CatalogItem second = upload("second.tar", tar("README", archive.layout("")));
        Images images = new StoredImages(a.store, a.contentSlice);
        Digest digest = new Digest(TestImages.digest(LAYER));
        Images.Blob cached = images.blobs(first).get(digest);
        assertThat(images.blobs(first).get(digest)).isSameAs(cached);

        images.blobs(second);

        assertThat(images.blobs(first).get(digest)).isNotSameAs(cached).isEqualTo(cached);
    }

    @Test
    void theImageNamesInTheCatalogAreLimitedAndEachNameOfAnArchiveCounts() throws Exception {
        var image = archive.image("amd64", LAYER);
        for (int i = 0; i < 1000; i++) {
            archive.list("quay.io/app:" + i, image);
        }
        byte[] bytes = archive.tar();
        Map<String, byte[]> copies = new TreeMap<>();
        for (int i = 0; i < 32; i++) {
            copies.put("copy-" + i, bytes);
        }
        a.uploads.unpack(new ByteArrayInputStream(TestImages.tar(copies)), Site.ADMIN);

        assertRefused(Refusal.IMAGES_TOO_MANY, () -> upload("one-more", bytes));
        a.catalog.remove(Site.digest(bytes), Optional.of("copy-0"), Site.ADMIN);
        assertThat(upload("one-more", bytes).images()).hasSize(1);
    }
}
