package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Group;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.group.Takeover;
import org.bowline.base.json.Json;
import org.bowline.content.catalog.ContentSlice;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a takeover creates a new group with the same content: nothing is lost or added twice, and retired content
 * does not reappear.
 */
class SuccessionTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path base;

    private Site site;
    private Site.Node a; // the original leader
    private Site.Node b; // takes over
    private Site.Node c;
    private CatalogItem kept;

    @BeforeEach
    void threeHostsWithContent() throws IOException {
        site = new Site(base);
        a = site.host("a");
        b = site.host("b");
        c = site.host("c");
        b.follow(a);
        c.follow(a);
        kept = a.upload("kept", Site.random(2 * MIB, 1));
        await().until(() -> b.holds(kept) && c.holds(kept));
    }

    @AfterEach
    void tearDown() throws Exception {
        site.close();
    }

    private Takeover takeOver(Site.Node host) throws IOException {
        host.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        return host.group.takeOver(Site.ADMIN);
    }

    private static void follow(Site.Node host, Takeover takeover) throws IOException {
        host.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        host.group.onTakeover(takeover, takeover.by());
    }

    /** Waits until the host's content module has reconciled the group's latest state. */
    private static void awaitReconciled(Site.Node host) {
        AtomicInteger calls = new AtomicInteger();
        Subscription watch = host.sync.watch(calls::incrementAndGet);
        for (int i = 0; i < 2; i++) { // the first callback may come from a round that started earlier
            int before = calls.get();
            host.sync.retryNow();
            await().until(() -> calls.get() > before);
        }
        watch.close();
    }

    @Test
    void contentIsUnchangedAndKeepsSyncingUnderTheNewLeader() throws Exception {
        Takeover takeover = takeOver(b);
        long before = b.group.view().revision();
        follow(c, takeover);
        awaitReconciled(b);
        awaitReconciled(c);

        assertThat(b.group.view().revision()).isEqualTo(before); // nothing was added again
        assertThat(b.catalog.items()).containsExactly(kept);
        assertThat(c.catalog.items()).containsExactly(kept);
        assertThat(c.bytes(kept.digest())).hasSize(2 * MIB);
        CatalogItem next = b.upload("next", Site.random(MIB, 2));
        await().until(() -> c.holds(next));
        await().until(() ->
                b.sees(c, next).filter(HostContentStatus.SYNCED::equals).isPresent());
    }

    @Test
    void theNewLeaderDoesNotRestoreRetiredContent() throws Exception {
        CatalogItem retired = a.upload("gone", Site.random(3 * MIB, 3));
        await().until(() -> b.holds(retired) && c.holds(retired));
        awaitReconciled(b);
        b.stop(); // so that b misses the retirement
        a.catalog.remove(retired.digest(), Optional.empty(), Site.ADMIN);
        Takeover takeover = takeOver(b);
        b.restart();
        follow(c, takeover);

        for (Site.Node host : List.of(b, c)) {
            await().until(() -> host.store.space().used() < 3 * MIB);
            assertThat(host.catalog.items()).containsExactly(kept);
            assertThat(host.holds(kept)).isTrue();
        }
    }

    @Test
    void nothingIsDeletedBeforeTheNewGroupStateArrives() throws Exception {
        Site.Node d = followerThatReachesOnlyTheOldLeader();
        CatalogItem late = uploadAndFetchPartly(d, 4);
        await().until(() -> b.holds(late) && c.holds(late));
        awaitReconciled(d);
        long held = d.store.space().used();
        Takeover takeover = takeOver(b);

        for (long revision : new long[] {0, 1}) { // first no state, then partial state
            d.group.simulateMissingState(OptionalLong.of(revision));
            follow(d, takeover);
            awaitReconciled(d);
            assertThat(d.holds(kept)).isTrue();
            assertThat(d.store.fetches().get(late.digest())).isPresent();
        }
        BreakingContentServer fromB = new BreakingContentServer(b.store, Long.MAX_VALUE);
        b.serve(fromB);
        a.stop();
        site.network.isolate(a.identity.id());
        d.group.simulateMissingState(OptionalLong.empty());
        assertThat(d.store.space().used()).isGreaterThanOrEqualTo(held);
        site.network.heal();

        await().until(() -> d.holds(late));
        assertThat(d.holds(kept)).isTrue();
        assertThat(fromB.served()).isLessThan(22L * MIB); // the partial download was reused
    }

    /** Creates a follower that has the kept item and can reach only the old leader. */
    private Site.Node followerThatReachesOnlyTheOldLeader() throws Exception {
        Site.Node d = site.host("d");
        site.network.cut(b.identity.id(), d.identity.id());
        site.network.cut(c.identity.id(), d.identity.id());
        d.follow(a);
        await().until(() -> d.holds(kept));
        return d;
    }

    /** Uploads 24 MiB to the old leader, and lets the given host fetch only part of it. */
    private CatalogItem uploadAndFetchPartly(Site.Node host, long seed) throws Exception {
        BreakingContentServer tap = new BreakingContentServer(a.store, 6 * MIB, host.identity.id()::equals);
        a.serve(tap);
        CatalogItem late = a.upload("late", Site.random(24 * MIB, seed));
        await().until(tap::isLimitReached);
        return late;
    }

    private CatalogItem uploadOnlyToTheOldLeader() throws Exception {
        CatalogItem orphan = a.upload("alone", Site.random(3 * MIB, 5));
        awaitReconciled(a);
        return orphan;
    }

    private static SetAsideChanges aside(Takeover takeover, CatalogItem item) throws IOException {
        SetAsideChanges.Item put = new SetAsideChanges.Item(
                SetAsideChanges.Type.PUT,
                ContentSlice.SLICE,
                item.digest().value(),
                Json.MAPPER.writeValueAsBytes(item),
                takeover.parent().revision() + 1,
                Site.ADMIN,
                item.addedOn(),
                Instant.EPOCH);
        SetAsideChanges.Item malformed = new SetAsideChanges.Item(
                SetAsideChanges.Type.PUT,
                ContentSlice.SLICE,
                "x",
                new byte[] {'{', '}'},
                takeover.parent().revision() + 2,
                null,
                null,
                null);
        return new SetAsideChanges(
                "aside1",
                takeover.parent().group(),
                takeover.parent().generation(),
                takeover.group(),
                Instant.EPOCH,
                List.of(put, malformed));
    }

    @Test
    void aSupersededLeaderRefusesUploads() throws Exception {
        Takeover takeover = takeOver(b);
        a.group.onTakeover(takeover, b.identity.id());

        assertThatThrownBy(() -> a.uploads.create("x", OptionalLong.of(1), Site.ADMIN))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.SUPERSEDED))
                .hasMessage("b has taken over this group");
    }

    @Test
    void setAsideContentIsKeptUntilItIsDiscarded() throws Exception {
        Takeover takeover = takeOver(b);
        CatalogItem orphan = uploadOnlyToTheOldLeader();
        a.group.onTakeover(takeover, b.identity.id());
        a.group.setAside(List.of(aside(takeover, orphan)));
        a.group.yieldTo(takeover);
        awaitReconciled(a);
        a.restart();
        CatalogItem retired = b.upload("gone", Site.random(MIB, 6));
        await().until(() -> a.holds(retired));
        b.catalog.remove(retired.digest(), Optional.empty(), Site.ADMIN); // triggers a sweep on every host
        await().until(() -> a.store.space().used() < 6 * MIB);

        assertThat(a.catalog.items()).containsExactly(kept);
        assertThat(a.catalog.item(orphan.digest())).contains(orphan);
        assertThat(b.catalog.item(orphan.digest())).isEmpty();
        assertThat(a.bytes(orphan.digest())).isEqualTo(Site.random(3 * MIB, 5));

        a.group.deleteSetAsideChanges("aside1");

        await().until(() -> a.store.space().used() < 3 * MIB);
        assertThat(a.holds(orphan)).isFalse();
        assertThat(a.catalog.item(orphan.digest())).isEmpty();
        assertThat(a.holds(kept)).isTrue();
    }

    private CatalogItem setAsideOnTheOldLeader() throws Exception {
        Takeover takeover = takeOver(b);
        CatalogItem orphan = uploadOnlyToTheOldLeader();
        a.group.onTakeover(takeover, b.identity.id());
        a.group.setAside(List.of(aside(takeover, orphan)));
        a.group.yieldTo(takeover);
        awaitReconciled(a);
        return orphan;
    }

    private static SetAsideChanges unreadable(String id) {
        return new SetAsideChanges(id, id, 0, "", Instant.EPOCH, List.of());
    }

    @Test
    void setAsideContentIsKeptWhileItsRecordIsUnreadable() throws Exception {
        CatalogItem orphan = setAsideOnTheOldLeader();

        a.group.setAside(List.of(unreadable("aside1")));
        awaitReconciled(a);
        a.restart();
        awaitReconciled(a);

        assertThat(a.bytes(orphan.digest())).isEqualTo(Site.random(3 * MIB, 5));
        assertThat(new ContentLinkParticipant(a.store, a.contentSlice).contributions())
                .containsExactly("kept, revision 1, 2.0 MiB");

        a.group.setAside(List.of(unreadable("another")));

        await().until(() -> !a.holds(orphan));
    }

    @Test
    void contentSetAsideTwiceIsKeptUntilBothRecordsAreDiscarded() throws Exception {
        CatalogItem orphan = setAsideOnTheOldLeader();
        SetAsideChanges first = a.group.setAsideChanges().get(0);
        SetAsideChanges second = new SetAsideChanges(
                "aside2", first.group(), first.generation(), first.successor(), Instant.EPOCH, first.items());

        a.group.setAside(List.of(second, first));
        a.group.deleteSetAsideChanges("aside1");
        awaitReconciled(a);
        a.group.setAside(List.of(unreadable("aside2")));
        awaitReconciled(a);
        assertThat(a.holds(orphan)).isTrue();

        a.group.deleteSetAsideChanges("aside2");
        await().until(() -> !a.holds(orphan));
    }

    @Test
    void aPartialFetchIsKeptWhileASetAsideRecordIsUnreadable() throws Exception {
        Site.Node d = followerThatReachesOnlyTheOldLeader();
        CatalogItem late = uploadAndFetchPartly(d, 7);
        d.group.setAside(List.of(unreadable("aside1")));

        a.catalog.remove(late.digest(), Optional.empty(), Site.ADMIN);
        awaitReconciled(d);
        assertThat(d.store.fetches().get(late.digest())).isPresent();

        d.group.deleteSetAsideChanges("aside1");
        await().until(() -> d.store.fetches().get(late.digest()).isEmpty());
    }

    @Test
    void setAsideContentIsNeverMerged() throws Exception {
        Takeover takeover = takeOver(b);
        CatalogItem orphan = uploadOnlyToTheOldLeader();
        a.group.onTakeover(takeover, b.identity.id());
        a.group.setAside(List.of(aside(takeover, orphan)));
        a.group.yieldTo(takeover);
        awaitReconciled(a);
        assertThat(new ContentLinkParticipant(a.store, a.contentSlice).contributions())
                .containsExactly("kept, revision 1, 2.0 MiB");

        takeOver(a);
        awaitReconciled(a);
        assertThat(a.catalog.items()).containsExactly(kept);
        assertThat(a.holds(orphan)).isTrue();
    }

    @Test
    void contentOnlyOnTheOldLeaderIsKeptEvenWithoutASetAsideRecord() throws Exception {
        Takeover takeover = takeOver(b);
        CatalogItem orphan = uploadOnlyToTheOldLeader();
        a.group.onTakeover(takeover, b.identity.id());

        a.group.yieldTo(takeover);

        awaitReconciled(a);
        assertThat(a.holds(orphan)).isTrue();
        assertThat(a.catalog.items()).containsExactly(kept);
    }
}
