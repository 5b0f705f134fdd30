package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.base.file.AtomicFiles;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.store.PackDamage;
import org.junit.jupiter.api.Test;

/** Content that is corrupted or lost on disk is repaired, and no other host is blamed for it. */
class DamageTest extends ContentSiteFixture {
    private static final int MIB = 1 << 20;

    private final byte[] bytes = Site.random(4 * MIB, 1);

    @Test
    void corruptChunksAreFetchedAgainBeforeTheyAreServed() throws Exception {
        CatalogItem item = onBoth();
        a.damageChunks(item);

        assertServesIntactCopy(item);
    }

    @Test
    void aCorruptManifestIsFetchedAgainBeforeItIsServed() throws Exception {
        CatalogItem item = onBoth();
        a.damageManifest(item);

        assertServesIntactCopy(item);
    }

    @Test
    void chunksMissingAfterARestoreAreFetchedWithoutWaitingForARead() throws Exception {
        CatalogItem item = onBoth();
        b.stop();
        AtomicFiles.deleteTree(b.data.resolve("store/packs"));
        Files.createFile(b.data.resolve("store/restored"));

        b.start();

        await().until(() -> b.store.space().used() > bytes.length && b.holds(item));
        assertThat(b.bytes(item.digest())).isEqualTo(bytes);
    }

    private CatalogItem onBoth() throws Exception {
        b.follow(a);
        CatalogItem item = a.upload("bundle", bytes);
        await().until(() -> b.holds(item));
        return item;
    }

    /** Asserts that host a serves the item to a third host that can reach no other source. */
    private void assertServesIntactCopy(CatalogItem item) throws Exception {
        Site.Node c = site.host("c");
        site.network.cut(b.identity.id(), c.identity.id());

        c.follow(a);

        await().until(() -> c.holds(item) && a.holds(item));
        assertThat(c.bytes(item.digest())).isEqualTo(bytes);
        assertThat(a.bytes(item.digest())).isEqualTo(bytes);
        assertThat(c.audit.events()).isEmpty();
    }

    @Test
    void aJoiningHostsContentSyncsEvenIfItSharesCorruptLocalChunks() throws Exception {
        CatalogItem old = a.upload("old", Arrays.copyOf(bytes, 3 * MIB));
        CatalogItem joined = b.upload("bundle", bytes);
        a.damageChunks(old);

        b.follow(a);

        await().until(() -> a.holds(joined));
        assertThat(a.bytes(joined.digest())).isEqualTo(bytes);
    }

    @Test
    void anUploadRewindsToTheFirstLostChunk() throws Exception {
        String id = a.uploads.create("bundle", OptionalLong.empty(), Site.ADMIN).id();
        a.uploads.append(id, 0, new ByteArrayInputStream(bytes));

        loseAChunk(id);
        assertThatThrownBy(() -> a.uploads.finish(id, Optional.empty()))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.UPLOAD_OFFSET));
        send(id);

        loseAChunk(id);
        a.restart();
        send(id);
        CatalogItem item = a.uploads.finish(id, Optional.of(Site.digest(bytes)));
        assertThat(a.bytes(item.digest())).isEqualTo(bytes);
    }

    private void loseAChunk(String id) throws IOException {
        try (ChunkList list = ChunkList.headerless(a.data.resolve("store/uploads/" + id + "/chunks"))) {
            list.next();
            Chunk second = list.next().orElseThrow();
            PackDamage.flipBit(a.store, second, 0);
            assertThat(a.store.chunks().read(second.digest())).isEmpty();
        }
    }

    /** Sends the rest of the upload. */
    private void send(String id) throws IOException {
        int from = (int) a.uploads.find(id).orElseThrow().offset();
        assertThat(from).isLessThan(bytes.length);
        a.uploads.append(id, from, new ByteArrayInputStream(bytes, from, bytes.length - from));
    }
}
