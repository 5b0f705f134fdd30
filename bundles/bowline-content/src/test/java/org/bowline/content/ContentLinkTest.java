package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Kind;
import org.bowline.api.group.Member;
import org.bowline.base.json.Json;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentLinkTest {
    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final String ITEM = """
            {"digest":"%s","name":"os.tar","revision":1,"size":70000,"kind":"file","manifest":"%s",
             "addedBy":{"name":"anna","via":"rest"},"addedOn":"%s","addedAt":"2026-01-01T00:00:00Z"}
            """;

    private final TestIdentity self = new TestIdentity();

    private static byte[] gzip(byte[] json) throws Exception {
        ByteArrayOutputStream offer = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(offer)) {
            gzip.write(json);
        }
        return offer.toByteArray();
    }

    private ContentSlice newCatalog() {
        return new ContentSlice(new MemoryGroup(
                new MemoryGroup.World(), new Member(self.id(), self.key(), TestHost.linkableFacts("a"), 0)));
    }

    /** Creates a store with the given number of references, which is all that an offer needs. */
    private DiskContentStore storeWith(int count, Path data) throws IOException {
        Path references = Files.createDirectories(data.resolve("refs"));
        for (int i = 0; i < count; i++) {
            Digest digest = Site.digest(Site.random(8, i));
            CatalogItem item = new CatalogItem(
                    digest,
                    "maps/north/" + i + ".png",
                    1,
                    10_000 + i,
                    Kind.FILE,
                    Site.digest(Site.random(9, i)),
                    Site.ADMIN,
                    self.id(),
                    Instant.EPOCH.plusNanos(i * 7_919L),
                    List.of(),
                    List.of(),
                    0,
                    "");
            Files.write(
                    references.resolve(digest.hex()),
                    Json.MAPPER.writeValueAsBytes(ContentReference.notInCatalog(item)));
        }
        return DiskContentStore.at(data, 0);
    }

    @Test
    void aHostCanOfferTenThousandFilesAndThePreviewSummarisesThem(@TempDir Path data) throws Exception {
        DiskContentStore store = storeWith(10_000, data);
        ContentLinkParticipant joining = new ContentLinkParticipant(store, newCatalog());
        ContentSlice leaders = newCatalog();

        new ContentLinkParticipant(store, leaders).accept(self.id(), joining.offer(new byte[0]), Actor.SYSTEM);

        assertThat(leaders.items()).hasSize(10_000);
        assertThat(joining.contributions()).hasSize(20).last().asString().startsWith("9981 files, ");
        store.close();
    }

    @Test
    void onlyContentThatTheLeaderLacksCountsTowardsTheLimit(@TempDir Path data) throws Exception {
        DiskContentStore store = storeWith(20_000, data);
        ContentLinkParticipant joining = new ContentLinkParticipant(store, newCatalog());
        ContentSlice catalog = newCatalog();
        ContentLinkParticipant leader = new ContentLinkParticipant(store, catalog);
        assertThatThrownBy(() -> joining.offer(leader.inventory()))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.CONTENT_TOO_MUCH));
        catalog.addAll(
                store.refs().all().values().stream()
                        .skip(3)
                        .map(ContentReference::item)
                        .toList(),
                Actor.SYSTEM);

        leader.accept(self.id(), joining.offer(leader.inventory()), Actor.SYSTEM);

        assertThat(catalog.items()).hasSize(20_000);
        assertThat(joining.offer(leader.inventory())).isEmpty();
        store.close();
    }

    @Test
    void arbitraryOffersAreAcceptedOrRejectedCleanly(@TempDir Path data) throws Exception {
        DiskContentStore store = DiskContentStore.at(data, 0);
        String item = String.format(ITEM, DIGEST, DIGEST, self.id());

        Fuzz.feed(
                json -> {
                    ContentSlice contentSlice = newCatalog();
                    byte[] offer;
                    try {
                        offer = gzip(json);
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                    new ContentLinkParticipant(store, contentSlice).accept(self.id(), offer, Actor.SYSTEM);
                    return contentSlice.all().values();
                },
                ("[" + item + "]").getBytes(StandardCharsets.UTF_8));
        store.close();
    }
}
