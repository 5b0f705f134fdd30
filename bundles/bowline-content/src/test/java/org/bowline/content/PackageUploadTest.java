package org.bowline.content;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Uploads;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.Inventory;
import org.bowline.base.application.LayerPatch;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageHeader.Blob;
import org.bowline.base.application.PackageHeader.Form;
import org.bowline.base.archive.TarHeader;
import org.bowline.content.image.PackageUpdate;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestTar;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Application packages are uploaded like any other file, and an update is completed from the stored content. */
class PackageUploadTest extends ContentSiteFixture {
    private static final byte[] LARGE = TestImages.layer(600_000, 1);
    private static final byte[] SMALL = TestImages.layer(9_000, 2);
    private static final byte[] COMPRESSED = TestImages.layer(30_000, 3);
    static final byte[] OLD =
            new TestTar().file("large", LARGE).file("small", SMALL).end();
    static final byte[] NEW = new TestTar()
            .file("renamed", SMALL)
            .file("added", TestImages.layer(5_000, 4))
            .file("large", LARGE)
            .end();

    @TempDir
    Path directory;

    private CatalogItem upload(byte[] bytes) throws IOException {
        var file = new Uploads.FileMetadata("upload.tar", OptionalLong.of(bytes.length), Optional.empty());
        return a.uploads
                .upload(file, 0, new ByteArrayInputStream(bytes), Site.ADMIN)
                .item();
    }

    @Test
    void storesACompletePackageUnchanged() throws IOException {
        byte[] complete = complete("1.0.0", OLD);

        CatalogItem item = upload(complete);

        assertThat(item.digest()).isEqualTo(digest(complete));
        assertThat(item.images()).flatMap(Image::names).contains(ApplicationManifest.CHARTS + "app:1.0.0");
    }

    @Test
    void rebuildsTheCompletePackageFromASmallUpdate() throws IOException {
        upload(complete("1.0.0", OLD));
        byte[] update = update(UnaryOperator.identity());

        CatalogItem item = upload(update);

        assertThat(update.length).isLessThan(COMPRESSED.length);
        assertThat(item.name()).isEqualTo("app-1.1.0.tar");
        try (InputStream stored = a.store.open(item.digest(), 0)) {
            assertThat(stored).hasBinaryContent(complete("1.1.0", NEW));
        }
    }

    @Test
    void namesTheMissingBase() throws IOException {
        assertThat(refused(update(UnaryOperator.identity()), PackageUpdate.BASE_MISSING))
                .contains("app 1.0.0");
    }

    @Test
    void refusesAnUpdateThatIsCutAnywhere() throws IOException {
        upload(complete("1.0.0", OLD));
        byte[] update = update(UnaryOperator.identity());

        for (int length = 1024; length <= update.length - 1024; length += 768) {
            refused(Arrays.copyOf(update, length), PackageUpdate.TRUNCATED, Refusal.IMAGE_INVALID);
        }
    }

    @Test
    void refusesPartsThatAreMissingOrInTheWrongOrder() throws IOException {
        byte[] complete = complete("1.0.0", OLD);

        refused(parts(complete, 0, 2, 1, 3), Refusal.IMAGE_INVALID);
        refused(parts(complete, 0, 1, 2), Refusal.IMAGE_INVALID);
        refused(parts(complete, 0, 2, 3), Refusal.IMAGE_INVALID);
    }

    @Test
    void refusesAnUpdateWhoseIndexTheEnvelopeDoesNotCover() throws IOException {
        upload(complete("1.0.0", OLD));
        byte[] renamed = new String(update(UnaryOperator.identity()), ISO_8859_1)
                .replace("charts/app:", "charts/ppa:")
                .getBytes(ISO_8859_1);

        refused(renamed, Refusal.IMAGE_INVALID);
    }

    @Test
    void refusesHostilePatches() throws IOException {
        upload(complete("1.0.0", OLD));
        for (byte[] patch : List.of(
                SMALL,
                copy(OLD, 0, 1),
                copy(OLD, -1, 4096),
                copy(OLD, OLD.length - 1, 4096),
                copy(OLD, Long.MAX_VALUE, 4096),
                copy(OLD, 0, Integer.MAX_VALUE),
                copy(SMALL, 0, 4096),
                TestImages.gzip(new byte[5]),
                TestImages.gzip(ByteBuffer.allocate(2 << 20)
                        .putInt(1, Integer.MAX_VALUE)
                        .array()))) {
            refused(update(valid -> patch), PackageUpdate.CORRUPT);
        }
    }

    private static byte[] copy(byte[] layer, long offset, int length) throws IOException {
        byte[] hash = HexFormat.of().parseHex(digest(layer).hex());
        return TestImages.gzip(ByteBuffer.allocate(45)
                .put((byte) 1)
                .putInt(length)
                .put(hash)
                .putLong(offset)
                .array());
    }

    /** Asserts that the file is refused and nothing is stored, and returns the explanation. */
    private String refused(byte[] file, RefusalType... types) {
        int before = a.catalog.items().size();
        RefusedException e = catchThrowableOfType(RefusedException.class, () -> upload(file));
        assertThat(e).as("the refusal of %d bytes", file.length).isNotNull();
        assertThat(e.refusal()).as("%d bytes: %s", file.length, e).isIn((Object[]) types);
        assertThat(a.catalog.items()).hasSize(before);
        assertThat(a.uploads.all()).isEmpty();
        return e.detail();
    }

    private static byte[] parts(byte[] file, int... order) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int part : order) {
            out.write(file, part * (file.length / 4), file.length / 4);
        }
        return out.toByteArray();
    }

    private static Inventory inventory() throws IOException {
        StringWriter file = new StringWriter();
        Inventory.writeBase("app 1.0.0", file);
        for (byte[] layer : List.of(COMPRESSED, OLD)) {
            Inventory.writeBlob(digest(layer), new ByteArrayInputStream(layer), file);
        }
        Inventory inventory = new Inventory();
        inventory.read(new BufferedReader(new StringReader(file.toString())));
        return inventory;
    }

    static byte[] complete(String version, byte[] layer) throws IOException {
        return pack(version, List.of(), Map.of(blob(COMPRESSED), COMPRESSED, blob(layer), layer));
    }

    /** Packs version 1.1.0 for a site that has version 1.0.0. */
    private byte[] update(UnaryOperator<byte[]> editPatch) throws IOException {
        return update(directory, editPatch);
    }

    static byte[] update(Path directory, UnaryOperator<byte[]> editPatch) throws IOException {
        Inventory inventory = inventory();
        ByteArrayOutputStream patch = new ByteArrayOutputStream();
        List<Digest> needed = new ArrayList<>(
                LayerPatch.write(Files.write(directory.resolve("layer"), NEW), inventory.pieces(), patch));
        needed.add(digest(COMPRESSED));
        return pack(
                "1.1.0",
                List.of(new PackageHeader.Base(
                        inventory.baseOf(digest(COMPRESSED)).orElseThrow(), needed)),
                Map.of(
                        blob(COMPRESSED).as(Form.OMITTED),
                        new byte[0],
                        blob(NEW).as(Form.PATCH),
                        editPatch.apply(patch.toByteArray())));
    }

    private static byte[] pack(String version, List<PackageHeader.Base> bases, Map<Blob, byte[]> layers)
            throws IOException {
        byte[] config = ("{\"version\":\"" + version + "\"}").getBytes(UTF_8);
        Blob configBlob = Blob.of("application/vnd.cncf.helm.config.v1+json", config);
        ObjectNode manifest = PackageHeader.document(PackageHeader.MANIFEST);
        manifest.set("config", configBlob.descriptor());
        layers.keySet().stream()
                .sorted(Comparator.comparing(Blob::digest))
                .forEach(layer -> manifest.withArrayProperty("layers").add(layer.descriptor()));
        byte[] chart = manifest.toString().getBytes(UTF_8);
        Map<Blob, byte[]> members = new HashMap<>(layers);
        members.put(configBlob, config);
        members.put(Blob.of(PackageHeader.MANIFEST, chart), chart);
        List<Blob> blobs = members.keySet().stream()
                .sorted(Comparator.comparing(Blob::digest))
                .toList();
        var envelope = new ApplicationManifest("app", version, digest(chart), List.of()).toEnvelope();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(new PackageHeader(envelope, new PackageHeader.Contents(blobs, bases)).toTar());
        for (Blob blob : blobs) {
            if (blob.form() != Form.OMITTED) {
                byte[] content = members.get(blob);
                out.write(TarHeader.of(blob.path(), content.length));
                out.write(Arrays.copyOf(content, content.length + TarHeader.padding(content.length)));
            }
        }
        out.write(new byte[2 * TarHeader.BLOCK]);
        return out.toByteArray();
    }

    private static Blob blob(byte[] content) {
        return Blob.of("application/octet-stream", content);
    }

    static Digest digest(byte[] content) {
        return blob(content).digest();
    }
}
