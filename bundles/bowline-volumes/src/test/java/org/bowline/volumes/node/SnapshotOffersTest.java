package org.bowline.volumes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.base.rpc.Rpc;
import org.bowline.content.store.PrivateChunkStores;
import org.bowline.volumes.TestSite;
import org.bowline.volumes.TestSite.Agent;
import org.bowline.volumes.state.CopyAssignment;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.state.SnapshotSettings;
import org.bowline.volumes.tree.TestTree;
import org.bowline.volumes.tree.TreeWriter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host that takes over before a snapshot is taken stands for a host with an old catalog. */
class SnapshotOffersTest {
    @AutoClose
    TestSite site;

    private Agent a;
    private Agent b;
    private Agent c;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        site = new TestSite(directory, "a", "b", "c");
        a = site.agents.get(0);
        b = site.agents.get(1);
        c = site.agents.get(2);
    }

    /** Lists a snapshot of an empty volume, and waits until the holders have it. */
    private static Snapshot take(String name, Agent... holders) throws IOException {
        return take(name, "shop/data", holders);
    }

    private static Snapshot take(String name, String claim, Agent... holders) throws IOException {
        Agent host = holders[0];
        List<HostId> ids = Stream.of(holders).map(holder -> holder.id).toList();
        Snapshot snapshot = host.store.use(store -> {
            Snapshot.Contents contents = new Snapshot.Contents(
                    new TreeWriter(store, TestTree.CODEC).finish(), TestTree.KEY.id(), Instant.now(), 0, 0);
            Source volume = new Source(claim, "pvc-1", host.id);
            host.catalog.edit(edit -> edit.add(name, Trigger.MANUAL, volume, contents, ids));
            return host.catalog.index().all().get(0);
        });
        awaitListed(name, holders);
        return snapshot;
    }

    private static void awaitListed(String name, Agent... holders) {
        for (Agent holder : holders) {
            await().until(() -> holder.catalog.index().all().stream()
                    .anyMatch(one -> one.name().equals(name)
                            && holder.catalog.copies().of(one).contains(holder.id)));
        }
    }

    /** Restarts a host, and returns whether its first garbage collection keeps a snapshot. */
    private boolean keeps(Agent host, Snapshot snapshot) throws IOException {
        host.stop();
        HostId leader = host.group.view().leader().orElseThrow();
        await().until(() -> host.catalog.copies().isReachable(leader));
        Path verified = host.host.data().resolve("snapshots/verified");
        Files.deleteIfExists(verified);
        LocalStore store = new LocalStore(
                new PrivateChunkStores(), host.host, host.group, site.settings, new SnapshotSettings(), host.catalog);
        try {
            await().until(() -> Files.exists(verified));
            return store.open().has(snapshot.root());
        } finally {
            store.close();
            host.start();
        }
    }

    private static void deleteAll(Agent leader) throws IOException {
        leader.catalog.edit(edit -> leader.catalog.index().all().forEach(edit::remove));
    }

    private boolean offer(String name, String claim, byte[] rootChunk, byte[] proof) throws IOException {
        Digest root = new Digest(Digest.PREFIX + Sha256.hex(rootChunk));
        Snapshot.Contents contents = new Snapshot.Contents(root, TestTree.KEY.id(), Instant.MAX, 0, 0);
        Snapshot forged = new Snapshot(
                1, name, Trigger.BACKUP, new Source(claim, "pvc-1", a.id), contents, Map.of(b.id, 1L), true);
        return c.offers.offer(a.id, new CopyAssignment("invented", 1, forged), proof);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOnlyCopyIsKeptAndListedAgainUntilItIsDeleted(boolean serialsReused) throws IOException {
        Takeover takeover = b.takeOver();
        Snapshot snapshot = take("new", c);
        if (serialsReused) {
            take("other", b);
        }
        c.stop();
        c.group.onTakeover(takeover, a.id);

        assertThat(keeps(c, snapshot)).isTrue();
        awaitListed("recovered-new", c);

        deleteAll(b);
        assertThat(keeps(c, snapshot)).isFalse();
    }

    @Test
    void aDeletionFromBeforeTheTakeoverReachesAHostThatWasOffline() throws IOException {
        Snapshot snapshot = take("old", c);
        c.stop();
        deleteAll(a);

        c.group.onTakeover(b.takeOver(), a.id);
        take("other", b);

        assertThat(keeps(c, snapshot)).isFalse();
    }

    @Test
    void aSnapshotThatWasRestoredIntoANewClaimIsListedForTheOriginalOne() throws IOException {
        Takeover takeover = b.takeOver();
        Snapshot snapshot = take("new", "shop/copy", c);

        c.group.onTakeover(takeover, a.id);

        awaitListed("recovered-new", c);
        assertThat(b.catalog.index().claims()).containsExactly("shop/data");
        deleteAll(b);
        assertThat(keeps(c, snapshot)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop/data", "shop/restored-into-another-claim"})
    void aCopyThatHasMovedReturnsToItsOriginalEntry(String claim) throws IOException {
        Snapshot snapshot = take("old", claim, a);
        Takeover takeover = b.takeOver();
        a.catalog.addHolder(snapshot.number(), c.id);
        awaitListed("old", c);

        c.group.onTakeover(takeover, a.id);

        awaitListed("old", c);
        assertThat(b.catalog.index().all()).hasSize(1);
    }

    @Test
    void theOldLeaderAndAnotherHolderShareOneEntry() throws IOException {
        Takeover takeover = b.takeOver();
        take("new", a, c);

        c.group.onTakeover(takeover, a.id);
        a.group.onTakeover(takeover, b.id);
        a.group.yieldTo(takeover);

        awaitListed("recovered-new", a, c);
        assertThat(b.catalog.index().all()).hasSize(1);
    }

    @Test
    void aRecoveredSnapshotSurvivesASecondTakeover() throws IOException {
        Takeover first = b.takeOver();
        take("new", c);
        a.group.onTakeover(first, b.id);
        a.group.yieldTo(first);
        Takeover second = a.takeOver();
        c.group.onTakeover(first, a.id);
        awaitListed("recovered-new", c);

        c.group.onTakeover(second, b.id);

        awaitListed("recovered-new", c);
    }

    @Test
    void aSiteRestoreDeletesNoCopyOfAHostThatReturns() throws IOException {
        Snapshot snapshot = take("old", c);
        Takeover takeover = b.takeOver();
        b.catalog.edit(edit -> edit.forget(snapshot));

        c.group.onTakeover(takeover, a.id);

        awaitListed("recovered-old", c);
    }

    @Test
    void aForgedOfferHidesNoSnapshotAndBurdensNoOtherHost() throws IOException {
        Snapshot good = take("good", a);

        offer("good", "shop/data", new byte[] {1}, new byte[] {1});
        offer("good", "shop/data", new byte[] {2}, new byte[] {2});

        SnapshotIndex index = a.catalog.index();
        assertThat(index.all()).extracting(Snapshot::name).hasSize(3).doesNotHaveDuplicates();
        assertThat(index.all()).noneMatch(one -> one.time().isAfter(Instant.now()));
        assertThat(index.ofVolume("pvc-1")).containsExactly(good);
        assertThat(index.assignedTo(b.id)).isEmpty();
    }

    @Test
    void anOfferMustBeWellFormedAndProveThatTheHostHasTheSnapshot() throws IOException {
        Snapshot good = take("good", a);
        byte[] root = a.store.open().read(good.root()).orElseThrow();
        byte[] other = {1};

        assertThat(offer("good", "shop/data", root, other)).isFalse();

        assertThat(offer("good", "no-namespace", other, other)).isFalse();
        assertThat(offer("two\nlines", "shop/data", other, other)).isFalse();
        assertThat(a.catalog.index().all()).containsExactly(good);
    }

    @Test
    void aHostCannotListSnapshotsWithoutLimit() throws IOException {
        Snapshot like = take("good", a);
        c.stop();
        a.catalog.edit(edit -> {
            for (int number = 1; number < OfferRules.MAX_RECOVERED; number++) {
                edit.add("recovered-" + number, Trigger.RECOVERED, like.source(), like.contents(), List.of(c.id));
            }
        });
        byte[] root = {1};

        assertThat(offer("last", "shop/data", root, root)).isTrue();
        assertThatIOException().isThrownBy(() -> offer("more", "shop/data", root, root));
    }

    @Test
    void aHostCannotBlockAnOfferByTakingItsRootOrItsNames() throws IOException {
        byte[] root = {0};
        offer("good", "shop/other", root, root);
        offer("good", "shop/data", new byte[] {1}, new byte[] {1});
        offer("good-" + Sha256.hex(root).substring(0, 8) + "-1", "shop/data", new byte[] {2}, new byte[] {2});

        assertThat(offer("good", "shop/data", root, root)).isTrue();
        assertThat(offer("good", "shop/data", root, root)).isTrue();

        assertThat(a.catalog.index().ofClaim("shop/data"))
                .extracting(Snapshot::name)
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    private enum Method {
        OFFER
    }

    @Test
    void aMalformedRequestChangesNothing() throws IOException {
        Snapshot good = take("good", a);
        Rpc rpc = new Rpc(c.peers, a.offers.protocol());
        List<Object> requests = List.of(
                "text",
                Map.of(),
                Map.of("assignment", Map.of("group", "invented", "snapshot", Map.of()), "rootChunkBase64", ""),
                Map.of("assignment", new CopyAssignment("invented", 1, good), "rootChunkBase64", "?"));

        for (Object request : requests) {
            assertThatIOException().isThrownBy(() -> rpc.call(a.id, Method.OFFER, request, Boolean.class));
        }
        Object wellFormed = Map.of("assignment", new CopyAssignment("invented", 1, good), "rootChunkBase64", "");
        assertThat(rpc.call(a.id, Method.OFFER, wellFormed, Boolean.class)).isFalse();

        assertThat(a.catalog.index().all()).containsExactly(good);
    }

    @Test
    void anIncompleteCopyIsNotCountedAndDoesNotMakeItsHostFail() throws IOException {
        Snapshot older = take("older", a);
        Snapshot.Contents incomplete = new Snapshot.Contents(
                new Digest(Digest.PREFIX + "0".repeat(64)), TestTree.KEY.id(), Instant.now(), 0, 0);

        a.catalog.edit(edit -> {
            edit.addHolder(older, c.id);
            edit.add("recovered-part", Trigger.RECOVERED, older.source(), incomplete, List.of(c.id));
        });
        awaitListed("older", c); // the newer snapshot has been tried first

        assertThat(a.catalog.copies().of(a.catalog.index().all().get(0))).isEmpty();
        assertThat(a.catalog.copies().problem(c.id)).isEmpty();
    }

    @Test
    void anOfferCannotPoseAsTheSnapshotOfAnUnrecordedVolume() throws IOException {
        Source volume = new Source("shop/data", "pvc-1", a.id);
        String name = SnapshotIndex.nameForUnrecorded(volume);
        byte[] root = {1};

        assertThat(offer(name, volume.claim(), root, root)).isTrue();

        assertThat(a.catalog.index().ofUnrecorded(volume)).isEmpty();
        assertThat(SnapshotIndex.nameForUnrecorded(new Source("shop/data", "pvc-1", c.id)))
                .isNotEqualTo(name);
    }

    @Test
    void anOfferCannotNameTheKeyOfAnotherClaim() throws IOException {
        byte[] root = {1};

        assertThat(offer("forged", "wiki/data", root, root)).isFalse();
        assertThat(offer("forged", "shop/cache", root, root)).isFalse();
        assertThat(offer("forged", "shop/data", root, root)).isTrue();
    }
}
