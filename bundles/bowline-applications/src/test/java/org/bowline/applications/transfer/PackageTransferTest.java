package org.bowline.applications.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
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
import java.util.Set;
import java.util.function.UnaryOperator;
import org.bowline.api.Actor;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.Inventory;
import org.bowline.base.application.LayerPatch;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageHeader.Blob;
import org.bowline.base.application.PackageHeader.Form;
import org.bowline.base.archive.TarHeader;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestTar;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageTransferTest {
    private static final byte[] LARGE = TestImages.layer(600_000, 1);
    private static final byte[] SMALL = TestImages.layer(9_000, 2);
    private static final byte[] COMPRESSED = TestImages.layer(30_000, 3);
    private static final byte[] OLD =
            new TestTar().file("large", LARGE).file("small", SMALL).end();
    private static final byte[] NEW = new TestTar()
            .file("renamed", SMALL)
            .file("added", TestImages.layer(5_000, 4))
            .file("large", LARGE)
            .end();

    private final MemorySite site = new MemorySite();
    private final MemoryGroup group = new MemoryGroup(
            new MemoryGroup.World(),
            new Member(
                    new TestIdentity().id(),
                    "key",
                    TestHost.linkable("a", Path.of("a"), new Endpoint("tls", "192.0.2.1", 5082))
                            .facts(),
                    1));
    private final PackageTransfer transfer = new PackageTransfer(site, site.uploads(), group);

    @TempDir
    Path directory;

    @AfterEach
    void closesTheStoredBlobs() {
        assertThat(site.openStreams).isZero();
    }

    @Test
    void storesACompletePackageUnchanged() throws IOException {
        byte[] complete = complete("1.0.0", OLD);

        assertThat(transfer.add(new ByteArrayInputStream(complete), Actor.SYSTEM)
                        .name())
                .isEqualTo("app-1.0.0.tar");
        assertThat(site.files.get("app-1.0.0.tar")).isEqualTo(complete);
    }

    @Test
    void rebuildsTheCompletePackageFromASmallUpdate() throws IOException {
        byte[] update = update(UnaryOperator.identity());

        transfer.add(new ByteArrayInputStream(update), Actor.SYSTEM);

        assertThat(update.length).isLessThan(COMPRESSED.length);
        assertThat(site.files.get("app-1.1.0.tar")).isEqualTo(complete("1.1.0", NEW));
    }

    @Test
    void namesTheMissingBaseBeforeReadingAnyLayer() throws IOException {
        byte[] update = update(UnaryOperator.identity());
        site.synced = false;

        assertThat(refused(Arrays.copyOf(update, update.length - 4096), PackageTransfer.BASE_MISSING))
                .contains("app 1.0.0");
        assertThat(inventory().baseOf(digest(OLD))).isEmpty();
    }

    @Test
    void refusesAPaddedHeaderWithoutReadingAllOfIt() {
        byte[] padding = new byte[4_000_000];
        var file = new ByteArrayInputStream(new TestTar()
                .file("oci-layout", new byte[1])
                .file("index.json", padding)
                .file("envelope", padding)
                .end());

        assertThatThrownBy(() -> transfer.add(file, Actor.SYSTEM)).isInstanceOf(RefusedException.class);
        assertThat(file.available()).isGreaterThan(3_000_000);
    }

    @Test
    void refusesOtherFiles() throws IOException {
        TestImages images = new TestImages();
        images.list("example.com/web:1", images.image("amd64", SMALL));

        for (byte[] file : List.of(new byte[0], SMALL, OLD, images.tar())) {
            refused(file, PackageTransfer.NOT_A_PACKAGE);
        }
    }

    @Test
    void refusesAPackageThatIsCutAnywhere() throws IOException {
        byte[] update = update(UnaryOperator.identity());

        for (int length = 512; length <= update.length - 1024; length += 256) {
            refused(Arrays.copyOf(update, length), PackageTransfer.TRUNCATED);
        }
    }

    @Test
    void refusesPartsThatAreMissingOrInTheWrongOrder() throws IOException {
        byte[] complete = complete("1.0.0", OLD);

        refused(parts(complete, 1, 0, 2, 3), PackageTransfer.NOT_A_PACKAGE);
        refused(parts(complete, 0, 2, 1, 3), PackageTransfer.CORRUPT);
        refused(parts(complete, 0, 1, 2, 3, 3), PackageTransfer.CORRUPT);
        refused(parts(complete, 0, 1, 2), PackageTransfer.TRUNCATED);
        refused(parts(complete, 0, 2, 3), PackageTransfer.TRUNCATED);
    }

    @Test
    void refusesACorruptBlobAndAnIndexThatTheEnvelopeDoesNotCover() throws IOException {
        byte[] complete = complete("1.0.0", OLD);
        byte[] renamed = new String(complete, ISO_8859_1)
                .replace("charts/app:", "charts/ppa:")
                .getBytes(ISO_8859_1);
        complete[complete.length / 2] ^= 1;

        assertThat(refused(complete, PackageTransfer.CORRUPT))
                .contains(digest(OLD).value());
        refused(renamed, PackageTransfer.CORRUPT);
    }

    @Test
    void refusesHostilePatches() throws IOException {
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
            refused(update(valid -> patch), PackageTransfer.CORRUPT);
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
    private String refused(byte[] file, RefusalType type) {
        Set<String> before = Set.copyOf(site.files.keySet());
        RefusedException e = catchThrowableOfType(
                RefusedException.class, () -> transfer.add(new ByteArrayInputStream(file), Actor.SYSTEM));
        assertThat(e).as("the refusal of %d bytes", file.length).isNotNull();
        assertThat(e.refusal()).as("%d bytes: %s", file.length, e).isEqualTo(type);
        assertThat(site.files.keySet()).isEqualTo(before);
        return e.detail();
    }

    private static byte[] parts(byte[] file, int... order) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int part : order) {
            out.write(file, part * (file.length / 4), file.length / 4);
        }
        return out.toByteArray();
    }

    private Inventory inventory() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        transfer.writeInventory(file);
        Inventory inventory = new Inventory();
        inventory.read(new BufferedReader(new StringReader(file.toString(UTF_8))));
        return inventory;
    }

    private static byte[] complete(String version, byte[] layer) throws IOException {
        return pack(version, List.of(), Map.of(blob(COMPRESSED), COMPRESSED, blob(layer), layer));
    }

    /** Stores version 1.0.0, and packs version 1.1.0 against the site's inventory. */
    private byte[] update(UnaryOperator<byte[]> editPatch) throws IOException {
        if (site.files.isEmpty()) {
            transfer.add(new ByteArrayInputStream(complete("1.0.0", OLD)), Actor.SYSTEM);
        }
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
        byte[] chart = version.getBytes(UTF_8);
        Map<Blob, byte[]> members = new HashMap<>(layers);
        members.put(blob(chart), chart);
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

    private static Digest digest(byte[] content) {
        return blob(content).digest();
    }
}
