package org.bowline.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkingParameters;
import org.bowline.content.chunk.Digests;
import org.bowline.content.chunk.MalformedException;
import org.bowline.content.chunk.Manifest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GarbageCollectorTest {
    @TempDir
    Path base;

    private final SweepLock sweepLock = new SweepLock();

    private final ExecutorService threads = Executors.newSingleThreadExecutor();
    private StoreLayout layout;
    private StoreCapacity capacity;
    private ChunkPacks files;
    private ManifestFiles manifests;

    @BeforeEach
    void open() throws IOException {
        layout = new StoreLayout(base);
        layout.prepare();
        capacity = new StoreCapacity(base, 0);
        files = new ChunkPacks(layout.packs(), capacity, sweepLock, threads, () -> {});
        manifests = new ManifestFiles(layout, capacity, sweepLock, new ParallelForce(threads), () -> {});
    }

    @AfterEach
    void tearDown() throws IOException {
        files.close();
        threads.shutdown();
    }

    private ChunkBatch batch() {
        return new ChunkBatch(files, closed -> {});
    }

    private Chunk stored(int seed, ChunkBatch batch) throws IOException {
        byte[] bytes = {(byte) seed, 1, 2, 3};
        Chunk chunk = new Chunk(Digests.digest(bytes, 0, bytes.length), bytes.length);
        files.put(chunk, bytes, batch);
        return chunk;
    }

    private GarbageCollector sweeper(GarbageCollector.Roots roots) {
        return new GarbageCollector(layout, sweepLock, files.index(), new Compactor(files, capacity), manifests, roots);
    }

    /** An empty root set that runs an action right after it has been read. */
    private record EmptyRoots(SweepLock.Work<Boolean> then) implements GarbageCollector.Roots {
        @Override
        public void chunks(Consumer<Chunk> visitor) {}

        @Override
        public Map<Digest, String> manifests() {
            try {
                then.run();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
            return Map.of();
        }
    }

    @Test
    void keepsAChunkThatAFetchClaimsAfterTheRootsWereRead() throws IOException {
        Chunk counted = stored(1, batch());
        Chunk other = stored(2, batch());

        sweeper(new EmptyRoots(() -> files.hold(counted))).sweep();

        assertThat(files.has(counted)).isTrue();
        assertThat(files.has(other)).isFalse();
        assertThat(files.hold(other)).isFalse();
    }

    @Test
    void deletesNothingAfterItIsStopped() throws IOException {
        Chunk chunk = stored(1, batch());
        GarbageCollector[] stopped = new GarbageCollector[1];
        stopped[0] = sweeper(new EmptyRoots(() -> {
            stopped[0].stop();
            return true;
        }));

        stopped[0].sweep();

        assertThat(files.has(chunk)).isTrue();
        assertThat(stopped[0].isDone()).isFalse();
    }

    /** A root set with one manifest and its chunks. */
    private record Needed(Digest manifest) implements GarbageCollector.Roots {
        @Override
        public void chunks(Consumer<Chunk> visitor) {}

        @Override
        public Map<Digest, String> manifests() {
            return Map.of(manifest, "bundle");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletesNothingWhilePartOfAManifestIsMissing(boolean zeroed) throws IOException {
        Chunk named = stored(1, batch());
        Chunk lost = stored(2, batch());
        Digest manifest;
        try (ManifestFiles.Draft draft = manifests.draft()) {
            draft.head(new Manifest(named.digest(), 1 << 20, ChunkingParameters.PLAIN, 2));
            draft.chunk(named);
            draft.chunk(lost);
            manifest = draft.end();
            draft.keep(manifest, () -> {});
        }
        Path list = layout.object(manifest);
        int whole = (int) Files.size(list);
        byte[] cut = Arrays.copyOf(Files.readAllBytes(list), whole - Chunk.ENCODED);
        Files.write(list, zeroed ? Arrays.copyOf(cut, whole) : cut);

        GarbageCollector sweeper = sweeper(new Needed(manifest));
        assertThatThrownBy(sweeper::sweep).isInstanceOf(MalformedException.class);

        assertThat(files.has(lost)).isTrue();
        assertThat(list).doesNotExist(); // so that it is fetched again
    }

    @Test
    void theNextSweepReadsTheRootsAgain() throws IOException {
        Chunk chunk = stored(1, batch());
        GarbageCollector held = sweeper(new EmptyRoots(() -> files.hold(chunk)));
        held.sweep();

        sweeper(new EmptyRoots(() -> true)).sweep();

        assertThat(files.has(chunk)).isFalse();
        assertThat(layout.packs()).isEmptyDirectory();
    }
}
