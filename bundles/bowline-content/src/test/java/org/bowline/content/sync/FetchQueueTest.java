package org.bowline.content.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.content.Kind;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.catalog.DesiredContent;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkingParameters;
import org.bowline.content.chunk.Digests;
import org.bowline.content.chunk.Manifest;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.store.ManifestFiles;
import org.bowline.content.wire.TransferRateLimit;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FetchQueueTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path base;

    private final TestIdentity self = CatalogEntries.IDENTITY;
    private final MemoryGroup group = new MemoryGroup(new MemoryGroup.World(), member(self));
    private final UnresponsivePeers peers = new UnresponsivePeers();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private DiskContentStore store;
    private FetchQueue fetches;

    private static Member member(TestIdentity identity) {
        return new Member(identity.id(), identity.key(), TestHost.linkableFacts("a"), 0);
    }

    /** Sets up a 5 MiB store and a second member that never responds. */
    @BeforeEach
    void open() throws IOException {
        group.commit(Commit.of(CatalogEntries.ADMIN, new Change.Admit(member(new TestIdentity()))));
        store = DiskContentStore.at(base, 5 * MIB);
        MemoryPresence presence = new MemoryPresence(new MemoryPresence.Board(), self.id(), "boot");
        HostContentReports reports = new HostContentReports(presence, new ContentSlice(group));
        ContentSources sources =
                new ContentSources(group, peers, reports, new MemoryAudit(self.id()), TransferRateLimit.unlimited());
        fetches = new FetchQueue(store, sources, new UploadPrefetcher(store, sources, threads), threads, () -> {});
    }

    @AfterEach
    void close() throws Exception {
        fetches.stop();
        peers.end.countDown();
        threads.shutdown();
        assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        store.close();
    }

    /** Blocks every connection attempt until the test ends. */
    private static final class UnresponsivePeers implements Peers {
        private final AtomicInteger dialled = new AtomicInteger();
        private final CountDownLatch end = new CountDownLatch(1);

        @Override
        public Channel open(HostId member, String protocol) throws IOException {
            dialled.incrementAndGet();
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new IOException("no response");
        }

        @Override
        public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
            return open(expected, protocol);
        }
    }

    /** Creates an item whose manifest is stored but whose chunks are all missing. */
    private Entry<CatalogItem> started(int number, int chunks) throws IOException {
        long size = (long) chunks * MIB;
        try (ManifestFiles.Draft draft = store.manifests().draft()) {
            draft.head(new Manifest(CatalogEntries.digest(number), size, ChunkingParameters.COMPRESSED, chunks));
            for (int i = 0; i < chunks; i++) {
                draft.chunk(new Chunk(CatalogEntries.digest(100 * number + i), MIB));
            }
            Digest manifest = draft.end();
            CatalogItem item = CatalogEntries.entry(number, size, manifest).value();
            draft.keep(manifest, () -> store.fetches().put(item.digest(), item));
            return CatalogEntries.entry(number, size, manifest);
        }
    }

    private void run(List<Entry<CatalogItem>> listed) {
        Map<Digest, Entry<CatalogItem>> entries = new LinkedHashMap<>();
        listed.forEach(entry -> entries.put(entry.value().digest(), entry));
        fetches.run(new DesiredContent(group.view(), entries));
    }

    @Test
    void spaceReservedForAnotherFetchIsNotReportedAsFree() throws IOException {
        Entry<CatalogItem> first = started(1, 3);
        Entry<CatalogItem> second = started(2, 4);
        run(List.of(first));
        await().until(() -> peers.dialled.get() == 1);

        run(List.of(first, second));

        await().until(() -> !fetches.status(second.value()).reason().isEmpty());
        assertThat(fetches.status(second.value()).reason()).contains("4.0 MiB needed", "2.0 MiB free");
    }

    @Test
    void noSpaceIsReservedBeforeTheManifestIsFetched() throws IOException {
        Entry<CatalogItem> unknown = CatalogEntries.entry(1, 3 * MIB, CatalogEntries.digest(1));
        Entry<CatalogItem> started = started(2, 4);
        run(List.of(unknown));
        await().until(() -> peers.dialled.get() == 1);

        run(List.of(unknown, started));

        await().until(() -> peers.dialled.get() == 2);
    }

    @Test
    void newItemsComeFirstThenTheLongestWaitingRetries() {
        List<Entry<CatalogItem>> missing = new ArrayList<>();
        List.of(1, 2, 4, 3).forEach(number -> missing.add(CatalogEntries.entry(number)));
        long now = System.nanoTime();
        Map<Digest, FetchFailure> failed =
                Map.of(CatalogEntries.digest(1), due(now - 1000), CatalogEntries.digest(2), due(now - 2000));

        missing.sort(FetchQueue.order(failed, Set.of(CatalogEntries.LEADER)));

        assertThat(missing)
                .containsExactly(
                        CatalogEntries.entry(3),
                        CatalogEntries.entry(4),
                        CatalogEntries.entry(2),
                        CatalogEntries.entry(1));
    }

    private static Entry<CatalogItem> bulk(int number, Kind kind) {
        return CatalogEntries.entry(number, 100 * MIB, CatalogEntries.digest(number), kind);
    }

    @Test
    void releasesAndProvidersComeFirstThenSmallItems() {
        List<Entry<CatalogItem>> missing = new ArrayList<>();
        missing.add(bulk(1, Kind.IMAGE));
        missing.add(CatalogEntries.entry(2));
        missing.add(bulk(3, Kind.PROVIDER));
        missing.add(bulk(4, Kind.AGENT));

        missing.sort(FetchQueue.order(Map.of(), Set.of(CatalogEntries.LEADER)));

        assertThat(missing).extracting(Entry::revision).containsExactly(30L, 40L, 20L, 10L);
    }

    @Test
    void aReleaseDoesNotWaitForBulk() {
        List<Entry<CatalogItem>> listed = new ArrayList<>();
        List.of(1, 2, 3).forEach(number -> listed.add(bulk(number, Kind.IMAGE)));
        run(listed);
        await().until(() -> peers.dialled.get() == 2);

        listed.add(bulk(4, Kind.AGENT));
        run(listed);

        await().until(() -> peers.dialled.get() == 3);
    }

    @Test
    void tinyItemsAreFetchedBackToBackWithoutWaitingForBulkTransfers() {
        List<Entry<CatalogItem>> listed = new ArrayList<>(List.of(bulk(1, Kind.IMAGE), bulk(2, Kind.IMAGE)));
        IntStream.range(3, 1003).forEach(number -> listed.add(CatalogEntries.entry(number)));

        run(listed);
        await().until(() -> peers.dialled.get() == 2 + 2);
        peers.end.countDown();

        await().until(() -> listed.stream()
                .noneMatch(one -> fetches.status(one.value()).reason().isEmpty()));
    }

    @Test
    void tinyItemsShareAFetchWhileTheirTotalSizeIsTiny() {
        run(IntStream.range(0, 4)
                .mapToObj(number -> CatalogEntries.entry(number, MIB / 4, CatalogEntries.digest(number)))
                .toList());

        await().during(Duration.ofMillis(200)).until(() -> peers.dialled.get() == 1);

        run(IntStream.range(0, 9)
                .mapToObj(number -> CatalogEntries.entry(number, MIB / 4, CatalogEntries.digest(number)))
                .toList());

        await().until(() -> peers.dialled.get() == 2);
    }

    @Test
    void aFullStoreReportsItsCurrentFreeSpace() throws IOException {
        Entry<CatalogItem> large = started(1, 6);
        run(List.of(large));
        await().until(() -> fetches.status(large.value()).reason().endsWith("5.0 MiB free"));

        byte[] bytes = new byte[MIB];
        try (ChunkBatch batch = store.batch()) {
            store.chunks().put(new Chunk(Digests.digest(bytes, 0, MIB), MIB), bytes, batch);

            // The store's first garbage collection may be copying the chunk, which then counts twice.
            await().untilAsserted(() ->
                    assertThat(fetches.status(large.value()).reason()).contains("6.0 MiB needed", "4.0 MiB free"));
        }
    }

    private static FetchFailure due(long since) {
        return new FetchFailure(HostContentStatus.SYNCED, 0, since, since, 1);
    }
}
