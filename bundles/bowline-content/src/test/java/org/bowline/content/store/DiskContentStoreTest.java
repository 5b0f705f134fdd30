package org.bowline.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Kind;
import org.bowline.base.hash.Sha256;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkingParameters;
import org.bowline.content.chunk.Digests;
import org.bowline.content.chunk.Manifest;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskContentStoreTest {
    private static final int KIB = 1 << 10;

    @TempDir
    Path base;

    private DiskContentStore store;

    @BeforeEach
    void open() throws IOException {
        Files.createFile(new StoreLayout(base).swept()); // an initial sweep would race with the tests
        store = DiskContentStore.at(base, 0);
    }

    @AfterEach
    void close() throws Exception {
        store.close();
    }

    private void reopen(long quota) throws Exception {
        store.close();
        store = DiskContentStore.at(base, quota);
    }

    private static byte[] random(int length, long seed) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private static Chunk chunk(byte[] bytes) {
        return new Chunk(Digests.digest(bytes, 0, bytes.length), bytes.length);
    }

    /** Stores an item with one chunk per part. */
    private CatalogItem put(byte[]... parts) throws IOException {
        List<Chunk> chunks = new ArrayList<>();
        int size = 0;
        var whole = Sha256.digest();
        try (ChunkBatch batch = store.batch();
                ManifestFiles.Draft draft = store.manifests().draft()) {
            for (byte[] part : parts) {
                chunks.add(chunk(part));
                store.chunks().put(chunk(part), part, batch);
                whole.update(part);
                size += part.length;
            }
            Digest content = Digests.from(whole.digest());
            draft.head(new Manifest(content, size, ChunkingParameters.PLAIN, chunks.size()));
            for (Chunk chunk : chunks) {
                draft.chunk(chunk);
            }
            batch.force(chunks.size());
            Digest manifest = draft.end();
            CatalogItem item = new CatalogItem(
                    content,
                    "a name",
                    1,
                    size,
                    Kind.FILE,
                    manifest,
                    new Actor("admin", "rest"),
                    new TestIdentity().id(),
                    Instant.EPOCH,
                    List.of(),
                    List.of(),
                    0,
                    "");
            draft.keep(manifest, () -> store.refs().put(content, ContentReference.notInCatalog(item)));
            return item;
        }
    }

    private static List<Path> files(Path root) throws IOException {
        try (var all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void readsFromAnyOffset() throws IOException {
        byte[] one = random(70 * KIB, 1);
        byte[] two = random(90 * KIB, 2);
        byte[] all = Arrays.copyOf(one, 160 * KIB);
        System.arraycopy(two, 0, all, 70 * KIB, two.length);
        CatalogItem item = put(one, two);

        for (int offset : new int[] {0, 1, 70 * KIB - 1, 70 * KIB, 100 * KIB, 160 * KIB}) {
            try (InputStream in = store.open(item.digest(), offset)) {
                assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOfRange(all, offset, 160 * KIB));
            }
        }
        assertThatThrownBy(() -> store.open(item.digest(), 160 * KIB + 1)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void returnsNoDataFromACorruptBlock() throws IOException {
        byte[] one = random(70 * KIB, 1);
        byte[] two = random(90 * KIB, 2);
        CatalogItem item = put(one, two);
        PackDamage.flipBit(store, chunk(two), 80 * KIB);

        try (InputStream in = store.open(item.digest(), 0)) {
            assertThat(in.readNBytes(70 * KIB)).isEqualTo(one);
            assertThat(in.readNBytes(64 * KIB)).isEqualTo(Arrays.copyOf(two, 64 * KIB));
            assertThatThrownBy(in::read).hasMessageContaining("corrupt");
            assertThatThrownBy(in::read).isInstanceOf(IOException.class);
        }

        assertThat(store.chunks().has(chunk(two))).isFalse();
        assertThat(store.alarms()).isOne(); // so that it is fetched again
    }

    @Test
    void aMissingChunkTriggersACompletenessCheck() throws IOException {
        byte[] bytes = random(70 * KIB, 1);
        CatalogItem item = put(bytes);
        Files.delete(PackDamage.file(store, chunk(bytes)));

        assertThatThrownBy(() -> store.open(item.digest(), 0)).isInstanceOf(FileNotFoundException.class);
        assertThat(store.alarms()).isPositive();
    }

    @Test
    void identicalChunksAreStoredOnce() throws IOException {
        byte[] same = random(100 * KIB, 3);

        put(same, same, same);

        assertThat(store.space().used()).isBetween(100L * KIB, 101L * KIB);
        assertThat(Files.size(PackDamage.file(store, chunk(same)))).isLessThan(101 * KIB);
    }

    @Test
    void temporaryFilesAreRemovedAtTheNextStart() throws Exception {
        CatalogItem item = put(random(80 * KIB, 4));
        Files.write(base.resolve("tmp").resolve("half"), random(999, 5));
        ManifestFiles.Draft draft = store.manifests().draft();
        draft.raw(new byte[10]);

        reopen(0);

        assertThat(files(base.resolve("tmp"))).isEmpty();
        assertThat(store.digests()).containsExactly(item.digest());
    }

    @Test
    void deletesUnreferencedChunksAndManifests() throws Exception {
        byte[] shared = random(80 * KIB, 6);
        CatalogItem retired = put(shared, random(90 * KIB, 7));
        CatalogItem kept = put(shared, random(95 * KIB, 8));
        byte[] written = random(70 * KIB, 9);
        try (ChunkBatch batch = store.batch()) {
            store.chunks().put(chunk(written), written, batch);
            store.refs().remove(retired.digest());
            store.scheduleSweep();

            await().until(() -> store.space().used() < 250 * KIB);
            assertThat(store.chunks().has(chunk(written))).isTrue();
            try (InputStream in = store.open(kept.digest(), 0)) {
                assertThat(in.readAllBytes()).hasSize(175 * KIB);
            }
            await().ignoreExceptions()
                    .until(() -> files(base.resolve("objects")).size() == 1);
        }
        store.scheduleSweep();
        await().until(() -> !store.chunks().has(chunk(written)));
    }

    @Test
    void keepsTheChunksOfACorruptManifest() throws Exception {
        byte[] bytes = random(80 * KIB, 6);
        CatalogItem item = put(bytes);
        CatalogItem retired = put(random(90 * KIB, 7));
        Path manifest = store.layout().object(item.manifest());
        byte[] list = Files.readAllBytes(manifest);
        list[Manifest.HEAD - 1 - Long.BYTES] ^= 1; // a byte of the content digest
        Files.write(manifest, list);
        assertThat(store.manifests().verify(item.manifest())).isFalse();

        store.refs().remove(retired.digest());
        store.scheduleSweep();

        await().until(() -> store.space().used() < 90 * KIB);
        assertThat(store.chunks().has(chunk(bytes))).isTrue();
    }

    @Test
    void anInvalidManifestDoesNotBlockGarbageCollection() throws Exception {
        byte[] one = random(80 * KIB, 6);
        byte[] two = random(70 * KIB, 8);
        CatalogItem item = put(one, two);
        CatalogItem retired = put(random(90 * KIB, 7));
        Path manifest = store.layout().object(item.manifest());
        byte[] list = Files.readAllBytes(manifest);
        list[Manifest.HEAD + Digests.LENGTH] = -1; // a byte of the first chunk's length
        Files.write(manifest, list);

        store.refs().remove(retired.digest());
        store.scheduleSweep();

        await().until(() -> !store.chunks().has(chunk(random(90 * KIB, 7))));
        assertThat(store.chunks().has(chunk(one))).isTrue();
        assertThat(store.chunks().has(chunk(two))).isTrue();
        assertThat(manifest).doesNotExist(); // so that it is fetched again
    }

    @Test
    void refusesWritesThatExceedTheQuota() throws Exception {
        reopen(100 * KIB);
        byte[] first = random(80 * KIB, 10);
        byte[] second = random(80 * KIB, 11);

        try (ChunkBatch batch = store.batch()) {
            store.chunks().put(chunk(first), first, batch);
            assertThatThrownBy(() -> store.chunks().put(chunk(second), second, batch))
                    .isInstanceOfSatisfying(
                            RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.STORE_FULL))
                    .hasMessageContainingAll("80.0 KiB", "20.0 KiB");
            assertThat(store.space().free()).isEqualTo(20 * KIB); // still in use by the open batch
            assertThat(store.space().quota()).isEqualTo(100 * KIB);
        }
    }

    @Test
    void aFullStoreFreesTheSpaceOfACorruptChunk() throws Exception {
        reopen(1000 * KIB);
        byte[] damaged = random(70 * KIB, 1);
        put(damaged, random(900 * KIB, 2));
        PackDamage.flipBit(store, chunk(damaged), 0);
        assertThat(store.chunks().read(chunk(damaged).digest())).isEmpty();

        await().ignoreException(RefusedException.class).untilAsserted(() -> store.require(damaged.length, 0));
    }

    @Test
    void aBackupFailsIfItFindsACorruptChunk() throws Exception {
        byte[] damaged = random(70 * KIB, 1);
        put(damaged);
        PackDamage.flipBit(store, chunk(damaged), 0);

        assertThatThrownBy(() -> store.forEachChunk((chunk, bytes) -> {})).hasMessageContaining("corrupt");
    }

    @Test
    void aChunkTruncatedByAPowerFailureIsRewritten() throws IOException {
        byte[] bytes = random(80 * KIB, 12);
        CatalogItem item = put(bytes);
        Path file = PackDamage.file(store, chunk(bytes));
        Files.write(file, Arrays.copyOf(bytes, 10));

        put(bytes);

        try (InputStream in = store.open(item.digest(), 0)) {
            assertThat(in.readAllBytes()).isEqualTo(bytes);
        }
    }

    @Test
    void theUsageIsTheSameAfterARestart() throws Exception {
        put(random(80 * KIB, 13));
        long used = store.space().used();

        reopen(0);

        assertThat(store.space().used()).isEqualTo(used);
    }

    private static void assertRefusesAsUpdated(ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.BEING_UPDATED));
    }

    /** A caller may still be using the old store while the module is being replaced. */
    @Test
    void aClosedStoreRefusesWrites() throws Exception {
        DiskContentStore old = store;
        byte[] late = random(80 * KIB, 14);
        reopen(0);

        try (ChunkBatch batch = old.batch()) {
            assertRefusesAsUpdated(() -> old.chunks().put(chunk(late), late, batch));
            batch.add(chunk(late));
            assertRefusesAsUpdated(() -> batch.force(1));
        }

        assertThat(files(base.resolve("packs"))).isEmpty();
        put(late);
        assertThat(store.space().used()).isBetween(80L * KIB, 81L * KIB);
    }
}
