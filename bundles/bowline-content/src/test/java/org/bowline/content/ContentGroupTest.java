package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Commit;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.wire.ContentServer;
import org.junit.jupiter.api.Test;

/** Runs the complete content modules of several hosts over an in-memory network. */
class ContentGroupTest extends ContentSiteFixture {
    private static final int MIB = 1 << 20;

    private static void assertRefused(Refusal refusal, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(refusal));
    }

    @Test
    void anUploadOnTheLeaderReachesEveryFollower() throws Exception {
        Site.Node c = site.host("c");
        b.follow(a);
        c.follow(a);
        byte[] bytes = Site.random(12 * MIB, 1);

        CatalogItem item = a.upload("a bundle.tar", bytes);

        await().until(() -> b.holds(item) && c.holds(item));
        assertThat(b.bytes(item.digest())).isEqualTo(bytes);
        assertThat(c.bytes(item.digest())).isEqualTo(bytes);
        await().untilAsserted(() -> {
            assertThat(a.sees(b, item)).contains(HostContentStatus.SYNCED);
            assertThat(b.sees(c, item)).contains(HostContentStatus.SYNCED);
        });
    }

    @Test
    void aHostThatWaitsForABusySourceIsSyncing() throws Exception {
        CatalogItem item = a.upload("bundle", Site.random(1000, 2));
        AtomicInteger closed = new AtomicInteger();
        a.serve(new ProtocolHandler() {
            @Override
            public String protocol() {
                return ContentServer.PROTOCOL;
            }

            @Override
            public void handle(Channel channel) {
                closed.incrementAndGet();
            }
        });

        b.follow(a);

        await().until(() -> closed.get() > 2);
        await().until(() -> b.sync.status(item).state() == HostContentStatus.State.SYNCING);
    }

    @Test
    void anEmptyFileIsContentToo() throws Exception {
        b.follow(a);

        CatalogItem item = a.upload("empty", new byte[0]);

        await().until(() -> b.holds(item));
        assertThat(b.bytes(item.digest())).isEmpty();
    }

    @Test
    void aFollowerThatWasCutOffCatchesUp() throws Exception {
        b.follow(a);
        site.network.cut(a.identity.id(), b.identity.id());
        CatalogItem item = a.upload("bundle", Site.random(3 * MIB, 2));
        await().until(() -> b.sync.status(item).state() == HostContentStatus.State.NOT_SYNCED);
        assertThat(b.sync.status(item).reason()).isNotEmpty();
        assertThat(b.sync.status(item).fix()).isNotEmpty();

        site.network.heal();

        await().until(() -> b.holds(item));
    }

    @Test
    void aHostThatLinksLaterReceivesAllContent() throws Exception {
        CatalogItem one = a.upload("one", Site.random(2 * MIB, 3));
        CatalogItem two = a.upload("two", Site.random(300, 4));

        b.follow(a);

        await().until(() -> b.holds(one) && b.holds(two));
    }

    @Test
    void aFollowerRefusesUploadsAndNamesTheLeader() throws Exception {
        b.follow(a);

        assertThatThrownBy(() -> b.uploads.create("x", OptionalLong.empty(), Site.ADMIN))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.USE_THE_LEADER))
                .hasMessageContaining("https://127.0.0.1:5080");
        CatalogItem item = a.upload("bundle", Site.random(10, 5));
        assertRefused(Refusal.USE_THE_LEADER, () -> b.retire(item));
    }

    @Test
    void aFollowerResumesAnInterruptedTransferAfterARestart() throws Exception {
        CatalogItem item = a.upload("bundle", Site.random(24 * MIB, 6));
        BreakingContentServer tap = new BreakingContentServer(a.store, 6 * MIB);
        a.serve(tap);
        b.follow(a);
        await().until(tap::isLimitReached);
        assertThat(b.store.digests()).isEmpty();

        b.restart();
        BreakingContentServer second = new BreakingContentServer(a.store, Long.MAX_VALUE);
        a.serve(second);

        await().until(() -> b.holds(item));
        assertThat(second.served()).isLessThan(22L * MIB);
        assertThat(tap.served() + second.served()).isLessThan(32L * MIB);
    }

    @Test
    void aTamperedChunkIsRefusedAndFetchedElsewhere() throws Exception {
        Site.Node c = site.host("c");
        b.follow(a);
        byte[] bytes = Site.random(4 * MIB, 7);
        CatalogItem item = a.upload("bundle", bytes);
        await().until(() -> b.holds(item));
        a.serve(new CorruptingContentServer(a.store));
        site.network.cut(b.identity.id(), c.identity.id());
        c.follow(a);
        await().until(() -> c.sync.status(item).state() == HostContentStatus.State.NOT_SYNCED);
        assertThat(c.store.digests()).isEmpty();

        site.network.heal();

        await().until(() -> c.holds(item));
        assertThat(c.bytes(item.digest())).isEqualTo(bytes);
    }

    @Test
    void differentContentUnderTheSameNameIsANewRevision() throws Exception {
        byte[] bytes = Site.random(1000, 8);
        CatalogItem first = a.upload("bundle", bytes);
        CatalogItem again = a.upload("bundle", bytes);
        CatalogItem second = a.upload("bundle", Site.random(1000, 9));

        assertThat(first.revision()).isEqualTo(1);
        assertThat(second.revision()).isEqualTo(2);
        assertThat(again).isEqualTo(first);
        assertThat(a.catalog.items()).containsExactly(first, second);
        assertThat(a.uploads.all()).isEmpty();
    }

    @Test
    void anUnlinkedHostKeepsItsContentNamesAndRevisions() throws Exception {
        b.follow(a);
        CatalogItem first = a.upload("bundle", Site.random(1000, 10));
        CatalogItem second = a.upload("bundle", Site.random(2 * MIB, 11));
        await().until(() -> b.holds(first) && b.holds(second));

        b.group.leave();

        await().until(() -> b.catalog.items().size() == 2);
        assertThat(b.catalog.items()).containsExactly(first, second);
        assertThat(b.store.digests()).containsOnly(first.digest(), second.digest());
        await().until(() ->
                b.sees(b, second).filter(HostContentStatus.SYNCED::equals).isPresent());
        assertThat(b.bytes(second.digest())).hasSize(2 * MIB);
    }

    @Test
    void aFetchIsEitherCompletedOrAbandoned() throws Exception {
        CatalogItem early = a.upload("early", Site.random(100, 1));
        CatalogItem late = a.upload("late", Site.random(100, 2));
        DiskContentStore store = DiskContentStore.at(base.resolve("alone"), 0);
        try {
            store.fetches().putAll(Map.of(early.digest(), early, late.digest(), late));

            store.abandonFetch(early.digest());
            var held = store.completeFetches(Map.of(
                    early.digest(),
                    ContentReference.notInCatalog(early),
                    late.digest(),
                    ContentReference.notInCatalog(late)));
            store.abandonFetch(late.digest());

            assertThat(held).containsExactly(late.digest()).isEqualTo(store.digests());
            assertThat(store.fetches().all()).isEmpty();
        } finally {
            store.close();
        }
    }

    @Test
    void theContentOfAJoiningHostIsAddedToTheGroup() throws Exception {
        CatalogItem own = a.upload("bundle", Site.random(1000, 12));
        CatalogItem joined = b.upload("bundle", Site.random(2 * MIB, 13));
        CatalogItem other = b.upload("other", Site.random(100, 14));
        assertThat(new ContentLinkParticipant(b.store, b.contentSlice).contributions())
                .containsExactly("bundle, revision 1, 2.0 MiB", "other, revision 1, 100 bytes");

        b.follow(a);

        await().until(() -> a.holds(joined) && a.holds(other) && b.holds(own));
        assertThat(a.catalog.items())
                .extracting(CatalogItem::name, CatalogItem::revision, CatalogItem::digest)
                .containsExactly(
                        tuple("bundle", 1, own.digest()),
                        tuple("bundle", 2, joined.digest()),
                        tuple("other", 1, other.digest()));
        assertThat(b.catalog.items()).isEqualTo(a.catalog.items());
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    void aHostWithoutContentSendsAnEmptyOffer() throws IOException {
        assertThat(new ContentLinkParticipant(b.store, b.contentSlice).offer(new byte[0]))
                .isEmpty();
    }

    @Test
    void anOfferThatCannotBeReadChangesNothing() {
        ContentLinkParticipant link = new ContentLinkParticipant(a.store, a.contentSlice);

        assertThatThrownBy(() -> link.accept(b.identity.id(), new byte[] {1, 2, 3}, Site.ADMIN))
                .isInstanceOf(IOException.class);
        for (String json : List.of("null", "[null]", "[{}]", "{}", "[{\"name\":\"x\"}]", "7")) {
            assertThatThrownBy(() -> link.accept(b.identity.id(), gzip(json), Site.ADMIN))
                    .isInstanceOf(IOException.class);
        }
        assertThat(a.catalog.items()).isEmpty();
    }

    @Test
    void retiringContentFreesSpaceOnEveryHost() throws Exception {
        b.follow(a);
        CatalogItem kept = a.upload("kept", Site.random(MIB, 15));
        CatalogItem retired = a.upload("gone", Site.random(3 * MIB, 16));
        await().until(() -> b.holds(kept) && b.holds(retired));

        a.retire(retired);

        for (Site.Node node : List.of(a, b)) {
            await().until(() -> node.store.space().used() < 2 * MIB);
            assertThat(node.store.digests()).containsExactly(kept.digest());
            assertThat(node.bytes(kept.digest())).hasSize(MIB);
        }
        assertRefused(Refusal.CONTENT_UNKNOWN, () -> a.retire(retired));
        assertRefused(Refusal.CONTENT_NOT_HERE, () -> b.store.open(retired.digest(), 0));
    }

    @Test
    void aFullFollowerReportsTheSpaceItNeedsAndResumesOnceItIsFree() throws Exception {
        Site.Node small = site.host("small", 5 * MIB);
        CatalogItem first = a.upload("first", Site.random(3 * MIB, 17));
        small.follow(a);
        await().until(() -> small.holds(first));

        CatalogItem second = a.upload("second", Site.random(4 * MIB, 18));

        await().until(() -> small.sync.status(second).state() == HostContentStatus.State.NOT_SYNCED);
        assertThat(small.sync.status(second).reason()).contains("4.0 MiB needed", "2.0 MiB free");
        assertThat(small.sync.status(second).fix()).isEqualTo(Refusal.STORE_FULL.fix());
        await().until(() -> a.sees(small, second)
                .filter(h -> h.reason().contains("4.0 MiB needed"))
                .isPresent());
        assertThat(small.bytes(first.digest())).hasSize(3 * MIB);

        a.retire(first);

        await().until(() -> small.holds(second));
        assertThat(small.store.space().used()).isLessThan(5 * MIB);
    }

    @Test
    void heldContentSurvivesARestart() throws Exception {
        CatalogItem item = a.upload("bundle", Site.random(2 * MIB, 19));

        a.restart();

        assertThat(a.store.digests()).containsExactly(item.digest());
        assertThat(a.bytes(item.digest())).hasSize(2 * MIB);
        assertThat(a.store.size(item.digest())).isEqualTo(Optional.of(2L * MIB));
        await().untilAsserted(() -> assertThat(a.store.space().used()).isBetween(2L * MIB, 2L * MIB + 4096));
    }

    @Test
    void contentThatAJoiningHostOffersUnderAWrongDigestIsRejected() throws Exception {
        CatalogItem intact = b.upload("bundle", Site.random(1000, 20));
        CatalogItem offered = b.forge(intact, Site.digest(new byte[] {1}));

        b.follow(a);

        await().until(() -> a.holds(intact));
        await().until(() -> a.sync.status(offered).reason().contains("does not match its digest"));
        assertThat(a.store.digests()).containsExactly(intact.digest());
    }

    @Test
    void manySmallItemsSyncQuickly() throws Exception {
        b.follow(a);
        for (int i = 0; i < 30; i++) {
            a.upload("bundle " + i, Site.random(1000 + i, 100 + i));
        }

        await().until(() -> b.store.digests().size() == 30);
        await().untilAsserted(() -> assertThat(
                        a.catalog.statusByHost().get(b.identity.id()).values())
                .hasSize(30)
                .containsOnly(HostContentStatus.SYNCED));
    }

    @Test
    void itemsWithTheSameNameAndRevisionAreRenumbered() throws Exception {
        CatalogItem first = a.upload("bundle", Site.random(10, 21));
        CatalogItem second = Site.renamed(first, Site.digest(new byte[] {2}));
        var slice = a.group.slice(ContentSlice.SLICE, CatalogItem.class);

        a.group.commit(Commit.of(Site.ADMIN, slice.put(second.digest().value(), second)));

        await().untilAsserted(() -> assertThat(a.catalog.items())
                .extracting(CatalogItem::digest, CatalogItem::revision)
                .containsExactly(tuple(first.digest(), 1), tuple(second.digest(), 2)));
    }

    @Test
    void aMismatchedManifestIsReportedAndDoesNotAffectOtherContent() throws Exception {
        CatalogItem first = a.upload("bundle", Site.random(MIB, 23));
        CatalogItem second = Site.renamed(first, Site.digest(new byte[] {3}));
        var slice = a.group.slice(ContentSlice.SLICE, CatalogItem.class);

        a.group.commit(Commit.of(Site.ADMIN, slice.put(second.digest().value(), second)));

        await().until(() -> a.sync.status(second).reason().contains("manifest is invalid"));
        assertThat(a.store.fetches().all()).isEmpty();
        CatalogItem retired = a.upload("gone", Site.random(MIB, 24));
        a.retire(retired);
        await().until(() -> a.store.space().used() < 2 * MIB);
        assertThat(a.bytes(first.digest())).hasSize(MIB);
    }

    @Test
    void watchersAreNotifiedOfChanges() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        Subscription watch = a.catalog.watch(calls::incrementAndGet);

        a.upload("bundle", Site.random(10, 22));

        await().until(() -> calls.get() > 0);
        watch.close();
    }
}
