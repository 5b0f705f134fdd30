package org.bowline.volumes.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.volumes.TestCluster.NOW;
import static org.bowline.volumes.state.Snapshot.Trigger.MANUAL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.content.store.PrivateChunkStores;
import org.bowline.volumes.TestSite;
import org.bowline.volumes.state.HolderReport;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotSettings;
import org.bowline.volumes.tree.TestTree;
import org.bowline.volumes.tree.TreeWalk;
import org.bowline.volumes.tree.TreeWriter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalStoreTest {
    @AutoClose
    TestSite site;

    private TestSite.Agent host;
    private Path verified;
    private Digest listed;
    private Digest unlisted;

    @BeforeEach
    void storeTwoChunks(@TempDir Path directory) throws IOException {
        site = new TestSite(directory, "leader", "host");
        host = site.agents.get(1);
        host.replicator.close();
        host.store.close();
        Path chunks = host.host.data().resolve("snapshots");
        verified = chunks.resolve("verified");
        try (ChunkStore store = new PrivateChunkStores().open(chunks, () -> Long.MAX_VALUE)) {
            listed = new TreeWriter(store, TestTree.CODEC).finish();
            unlisted = store.put(new byte[] {1});
        }
        Snapshot.Contents contents = new Snapshot.Contents(listed, TestTree.KEY.id(), NOW, 0, 0);
        host.catalog.edit(edit ->
                edit.add("name", MANUAL, new Source("shop/data", "pvc-1", host.id), contents, List.of(host.id)));
        site.agents.get(0).replicator.close();
        leaderReports(host.catalog.serial());
    }

    private void leaderReports(long serial) {
        site.agents
                .get(0)
                .catalog
                .publish(new HolderReport(host.group.view().id(), 0, serial, List.of(), 0, 0, false, ""));
    }

    /** Starts the store, and returns the chunks that its first maintenance keeps. */
    private List<Digest> kept() throws IOException {
        return kept(new PrivateChunkStores(), listed, unlisted);
    }

    private List<Digest> kept(ChunkStore.Factory stores, Digest... chunks) throws IOException {
        LocalStore store =
                new LocalStore(stores, host.host, host.group, site.settings, new SnapshotSettings(), host.catalog);
        try {
            await().until(() -> Files.exists(verified));
            return Stream.of(chunks).filter(store.open()::has).toList();
        } finally {
            store.close();
        }
    }

    @Test
    void collectsOnlyTheChunksThatNoAssignedSnapshotNeeds() throws Exception {
        assertThat(kept()).containsExactly(listed);
    }

    /** Adds a snapshot with one block, corrupts its root page, and returns the block. */
    private Digest addSnapshotWithCorruptPage() throws IOException {
        List<Digest> chunks = new ArrayList<>();
        try (ChunkStore store = new PrivateChunkStores().open(verified.getParent(), () -> Long.MAX_VALUE)) {
            Digest root = new TestTree(store).file("/rows", "one").finish();
            new TreeWalk(store, chunks::addAll).walk(root);
            store.flush();
            corrupt(store.read(root).orElseThrow());
            Snapshot.Contents contents = new Snapshot.Contents(root, TestTree.KEY.id(), NOW, 0, 0);
            host.catalog.edit(edit ->
                    edit.add("corrupt", MANUAL, new Source("shop/data", "pvc-1", host.id), contents, List.of(host.id)));
        }
        leaderReports(host.catalog.serial());
        return chunks.get(chunks.size() - 1);
    }

    private void corrupt(byte[] chunk) throws IOException {
        try (Stream<Path> files = Files.walk(verified.getParent())) {
            for (Path pack :
                    files.filter(file -> file.toString().endsWith(".pack")).toList()) {
                String bytes = Files.readString(pack, ISO_8859_1);
                Files.writeString(
                        pack, bytes.replace(new String(chunk, ISO_8859_1), "x".repeat(chunk.length)), ISO_8859_1);
            }
        }
    }

    @Test
    void keepsTheChunksBelowACorruptPage() throws Exception {
        Digest block = addSnapshotWithCorruptPage();

        assertThat(kept(new PrivateChunkStores(), block)).containsExactly(block);
    }

    @Test
    void anEarlierCorruptionDoesNotMakeAnUnfinishedCopyPauseTheCollection() throws Exception {
        LocalStore store = new LocalStore(
                new PrivateChunkStores(), host.host, host.group, site.settings, new SnapshotSettings(), host.catalog);
        try {
            await().until(() -> Files.exists(verified));
            ChunkStore chunks = store.open();
            byte[] bytes = "a chunk that gets corrupted".getBytes(ISO_8859_1);
            Digest absent = chunks.put(bytes);
            chunks.flush();
            corrupt(bytes);
            assertThat(chunks.read(absent)).isEmpty();
            assertCollectsGarbage(store);

            Snapshot.Contents contents = new Snapshot.Contents(absent, TestTree.KEY.id(), NOW, 0, 0);
            host.catalog.edit(edit -> edit.add(
                    "unfinished", MANUAL, new Source("shop/data", "pvc-1", host.id), contents, List.of(host.id)));

            assertCollectsGarbage(store);
        } finally {
            store.close();
        }
    }

    private static void assertCollectsGarbage(LocalStore store) throws IOException {
        ChunkStore chunks = store.open();
        Digest garbage = chunks.put(new byte[] {2});
        store.wake();
        await().until(() -> !chunks.has(garbage));
    }

    @Test
    void aCorruptPageDoesNotKeepAFullStoreFromCollecting() throws Exception {
        addSnapshotWithCorruptPage();
        ChunkStore.Factory full = (directory, quota) -> new PrivateChunkStores().open(directory, () -> 1);

        assertThat(kept(full, listed, unlisted)).containsExactly(listed);
    }

    @Test
    void collectsNothingWhileTheLeaderKnowsNewerSnapshots() throws Exception {
        leaderReports(host.catalog.serial() + 1);

        assertThat(kept()).containsExactly(listed, unlisted);
    }

    @Test
    void collectsNothingWithoutALeader() throws Exception {
        host.group.loseLeader(Optional.of(Duration.ofSeconds(1)));

        assertThat(kept()).containsExactly(listed, unlisted);
    }

    @Test
    void collectsNothingDuringASiteRestore() throws Exception {
        Files.createDirectory(host.store.restoreDirectory());

        assertThat(kept()).containsExactly(listed, unlisted);
    }
}
