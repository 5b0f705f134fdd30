package org.bowline.content.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestTar;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests malformed archives, and small archives crafted to consume excessive memory or time. */
class ImageArchiveFuzzTest {

    private static final byte[] LAYER = TestImages.layer(10, 1);

    private final TestImages archive = new TestImages();

    private static ImageArchive.Source source(byte[] tar) {
        return offset -> new ByteArrayInputStream(tar, (int) offset, tar.length - (int) offset);
    }

    private static List<Image> verify(byte[] tar) throws IOException {
        return ImageArchive.verify("app.tar", tar.length, source(tar), reason -> {});
    }

    private static void assertExceeds(byte[] tar, String limit) {
        assertThatThrownBy(() -> verify(tar)).isInstanceOfSatisfying(RefusedException.class, e -> {
            assertThat(e.refusal()).isEqualTo(Refusal.IMAGE_INVALID);
            assertThat(e.detail()).contains(limit);
        });
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private ObjectNode repeated(ObjectNode descriptor, int times) {
        return archive.index(Collections.nCopies(times, descriptor).toArray(ObjectNode[]::new));
    }

    private ObjectNode artifact(Map<String, Object> fields) {
        Map<String, Object> all = new HashMap<>(fields);
        all.put("config", archive.blob("application/x.config", utf8("{}")));
        return archive.manifest(TestImages.MANIFEST, all);
    }

    @Test
    void mutatedManifestsAndConfigurationsAreReadOrRefused() {
        ObjectNode image = archive.image("amd64", LAYER);
        byte[][] valid = List.of(image, archive.index(image), archive.attachment("application/x.sig", image)).stream()
                .map(descriptor -> archive.files()
                        .get(TestImages.path(descriptor.path("digest").asString())))
                .toArray(byte[][]::new);

        Fuzz.feed(
                manifest -> {
                    TestImages changed = new TestImages();
                    changed.files().putAll(archive.files());
                    changed.list("app:1", changed.blob(TestImages.MANIFEST, manifest));
                    return verify(changed.tar());
                },
                valid);
    }

    @Test
    void mutatedListsAreReadOrRefused() {
        archive.list(Map.of(ImageNames.CONTAINERD, "app:1", "kind", "dev.hauler/sigs"), archive.image("", LAYER));
        archive.list("app:1", archive.image("amd64", LAYER));
        Map<String, byte[]> docker = new TestImages().save("db:1", LAYER).layout("");

        for (var list : Map.of(OciLayout.LIST, archive.layout(""), DockerArchive.LIST, docker)
                .entrySet()) {
            Map<String, byte[]> files = list.getValue();
            Fuzz.feed(
                    json -> {
                        files.put(list.getKey(), json);
                        return verify(TestImages.tar(files));
                    },
                    files.get(list.getKey()));
        }
    }

    @Test
    void mutatedArchivesAreReadOrRefused() {
        archive.list("app:1", archive.image("amd64", LAYER));

        Fuzz.feed(
                tar -> verify(TestTar.withValidChecksums(tar)),
                archive.tar(),
                new TestImages().save("db:1", LAYER).tar());
    }

    @Test
    void mutatedChartsAreReadOrSkipped() throws Exception {
        byte[] chart = TestImages.tar(Map.of("web/Chart.yaml", utf8("name: web\nversion: 1.0.0")));

        Fuzz.feed(ImageArchiveFuzzTest::verify, TestImages.gzip(chart));
    }

    @Test
    void annotationsAreLocatedButNeverLoaded() throws Exception {
        String annotations = "{\"a\":\"\u00fc}" + "x".repeat(3_900_000) + "\"}";
        ObjectNode config = archive.blob("application/x.config", utf8("{}"));
        String manifest = "{\"\u00fc\":1, \"annotations\" : %s ,\"config\":%s,\"subject\":%s}"
                .formatted(annotations, config, config);
        Digest digest = new Digest(archive.list("app:1", archive.blob(TestImages.MANIFEST, utf8(manifest))));
        byte[] tar = archive.tar();
        ImageArchive.open("app.tar", tar.length, source(tar)); // loads the classes
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        ImageArchive parsed = ImageArchive.open("app.tar", tar.length, source(tar));

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1 << 20);
        Images.Referrer referrer = parsed.blobs().get(digest).referrer().orElseThrow();
        assertThat(referrer.artifactType()).isEqualTo("application/x.config");
        try (InputStream in = parsed.open(digest, referrer.annotationsOffset())) {
            assertThat(in.readNBytes((int) referrer.annotationsLength())).isEqualTo(utf8(annotations));
        }
    }

    @Test
    void exponentiallyExpandingIndexesAreRefused() {
        ObjectNode descriptor = archive.image("", LAYER);
        for (int depth = 0; depth < 4; depth++) {
            descriptor = repeated(descriptor, 100);
        }
        archive.list("app:1", descriptor);

        assertExceeds(archive.tar(), "10000");
    }

    @Test
    void smallManifestsAreReadWithoutSeekingAndOtherSeeksAreLimited() throws Exception {
        archive.list("app:1", repeated(archive.image("amd64", LAYER), 2000));
        byte[] tar = archive.tar();
        AtomicInteger seeks = new AtomicInteger();

        ImageArchive.verify(
                "app.tar",
                tar.length,
                offset -> {
                    seeks.incrementAndGet();
                    return source(tar).open(offset);
                },
                reason -> {});

        assertThat(seeks).hasValueLessThan(5);
        archive.list("app:2", repeated(repeated(artifact(Map.of("comment", "x".repeat(40_000))), 100), 100));
        assertExceeds(archive.tar(), "4000 seeks");
    }

    @Test
    void deeplyNestedIndexesAreRefused() {
        ObjectNode descriptor = archive.image("amd64", LAYER);
        for (int depth = 0; depth < 100; depth++) {
            descriptor = archive.index(descriptor);
        }
        archive.list("app:1", descriptor);

        assertExceeds(archive.tar(), "4 levels deep");
    }

    @Test
    void aLargeManifestThatIsReferencedRepeatedlyIsRefused() {
        archive.list("app:1", repeated(artifact(Map.of("comment", "x".repeat(4_000_000))), 2000));

        assertExceeds(archive.tar(), "256 MiB");
    }

    @Test
    void layersThatAreReferencedRepeatedlyAreRefused() {
        ObjectNode wide = artifact(Map.of("layers", Collections.nCopies(2000, archive.blob("a/b", LAYER))));
        archive.list("app:1", repeated(wide, 2000));

        assertExceeds(archive.tar(), "30000");
    }

    @Test
    void tooManyImagesAreRefused() {
        for (int i = 0; i <= Image.MAX_PER_ARCHIVE; i++) {
            archive.list("app:" + i, artifact(Map.of("comment", i)));
        }

        assertExceeds(archive.tar(), "200");
    }

    @Test
    void longPlatformsThatAreRepeatedAreRefused() {
        archive.list("app:1", repeated(archive.image("x".repeat(1000), LAYER), 2000));

        assertExceeds(archive.tar(), "platforms");
    }

    @Test
    void tooManyMembersOrLongPathsAreRefused() {
        TestTar many = new TestTar();
        TestTar longPaths = new TestTar();
        for (int i = 0; i <= 50_000; i++) {
            many.file("f", new byte[0]);
        }
        for (int i = 0; i < 70; i++) {
            longPaths.pax("path", "a/".repeat(30_000)).file("f", new byte[0]);
        }

        assertExceeds(many.end(), "50000");
        assertExceeds(longPaths.end(), "4000000");
    }
}
