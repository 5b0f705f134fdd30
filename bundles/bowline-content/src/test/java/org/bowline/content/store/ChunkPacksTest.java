package org.bowline.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkingParameters;
import org.bowline.content.chunk.Digests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkPacksTest {
    private static final int LENGTH = 150_000; // bytes; three blocks

    @TempDir
    Path base;

    private final AtomicInteger alarms = new AtomicInteger();
    private StoreCapacity capacity;
    private ChunkPacks packs;

    @BeforeEach
    void open() throws IOException {
        open(0);
    }

    private void open(long quota) throws IOException {
        capacity = new StoreCapacity(base, quota);
        packs = new ChunkPacks(base, capacity, new SweepLock(), flush -> {}, alarms::incrementAndGet);
    }

    @AfterEach
    void close() throws IOException {
        packs.close();
    }

    private static byte[] data(int seed) {
        byte[] bytes = new byte[LENGTH];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    private Chunk put(byte[] bytes) throws IOException {
        Chunk chunk = new Chunk(Digests.digest(bytes, 0, bytes.length), bytes.length);
        packs.put(chunk, bytes, new ChunkBatch(packs, closed -> {}));
        return chunk;
    }

    private List<Chunk> putMany(int count) throws IOException {
        List<Chunk> chunks = new ArrayList<>();
        while (chunks.size() < count) {
            chunks.add(put(data(chunks.size())));
        }
        return chunks;
    }

    private void assertIntact(List<Chunk> chunks) throws IOException {
        for (Chunk chunk : chunks) {
            assertThat(packs.read(chunk.digest()).map(bytes -> Digests.digest(bytes, 0, bytes.length)))
                    .contains(chunk.digest());
        }
    }

    private Path only(String suffix) {
        File[] files = base.toFile().listFiles((directory, name) -> name.endsWith(suffix));
        assertThat(files).hasSize(1);
        return files[0].toPath();
    }

    private long keepOnly(List<Chunk> chunks) throws IOException {
        packs.index().unmarkAll();
        chunks.forEach(packs::hold);
        packs.index().removeUnmarked();
        return new Compactor(packs, capacity).compact();
    }

    @Test
    void manyChunksSpanSeveralPacksAndSurviveARestart() throws IOException {
        List<Chunk> chunks = new ArrayList<>(List.of(put(new byte[ChunkingParameters.MAX_CHUNK]), put(new byte[1])));
        for (int i = 0; i < 20_000; i++) {
            chunks.add(put(ByteBuffer.allocate(Integer.BYTES).putInt(i).array()));
        }

        close();
        open();

        assertThat(packs.index().packs()).hasSize(2);
        assertIntact(chunks);
        assertThat(alarms).hasValue(0);
    }

    @Test
    void anyMixOfReadsAndSkipsReturnsTheRightBytes() throws IOException {
        byte[] bytes = data(1);
        Chunk chunk = put(bytes);
        int[] steps = {0, 1, 999, ChunkRecord.BLOCK - 1, ChunkRecord.BLOCK, LENGTH};
        Random random = new Random(1);

        for (int round = 0; round < 200; round++) {
            try (ChunkInput in = packs.input(chunk.digest()).orElseThrow()) {
                for (int at = 0; at < LENGTH; at += (int) in.skip(steps[random.nextInt(steps.length - 1)])) {
                    ByteBuffer buffer = ByteBuffer.allocate(steps[random.nextInt(steps.length)]);
                    int count = in.read(buffer);
                    assertThat(buffer.flip()).isEqualTo(ByteBuffer.wrap(bytes, at, count));
                    at += count;
                }
                assertThat(in.read()).isNegative();
            }
        }
    }

    @Test
    void aCorruptIndexIsRebuiltFromThePack() throws IOException {
        List<Chunk> chunks = putMany(30);
        close();
        byte[] index = Files.readAllBytes(only(Pack.INDEX_SUFFIX));
        PackDamage.flipBit(only(Pack.INDEX_SUFFIX), 50);

        open();

        assertIntact(chunks);
        assertThat(only(Pack.INDEX_SUFFIX)).hasBinaryContent(index);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 37, 41, 100_000}) // the magic number, hash, length, a checksum, and the data
    void aCorruptRecordCostsOnlyItsOwnChunkAndStaysRemoved(int offset) throws IOException {
        List<Chunk> chunks = putMany(3);
        PackDamage.flipBit(only(Pack.SUFFIX), offset);
        assertThat(packs.read(chunks.get(0).digest())).isEmpty();
        assertThat(alarms).hasValue(1);

        close();
        open();

        assertThat(packs.has(chunks.get(0))).isFalse();
        assertIntact(chunks.subList(1, 3));
    }

    @Test
    void aTornWriteCostsOnlyTheLastChunk() throws IOException {
        List<Chunk> chunks = putMany(3);
        close();
        Files.write(only(Pack.SUFFIX), Arrays.copyOf(Files.readAllBytes(only(Pack.SUFFIX)), 3 * LENGTH));

        open();

        assertThat(packs.has(chunks.get(2))).isFalse();
        assertIntact(chunks.subList(0, 2));
        assertThat(alarms).hasValue(1);
    }

    @Test
    void compactionDoesNotDisturbAReader() throws IOException {
        List<Chunk> kept = putMany(4).subList(1, 2);

        try (InputStream in = packs.open(kept.get(0).digest()).orElseThrow()) {
            assertThat(keepOnly(kept)).isEqualTo(3 * LENGTH);
            assertThat(in.readAllBytes()).isEqualTo(data(1));
        }

        assertIntact(kept);
        assertThat(Files.size(only(Pack.SUFFIX))).isLessThan(2 * LENGTH);
        assertThat(alarms).hasValue(0);
    }

    @Test
    void aLittleUnusedSpaceIsFreedOnlyIfTheStoreIsFull() throws IOException {
        List<Chunk> kept = putMany(20).subList(1, 20);
        assertThat(keepOnly(kept)).isZero();
        close();
        open(20 * LENGTH);

        assertThat(keepOnly(kept)).isEqualTo(LENGTH);

        assertThat(capacity.space().free()).isEqualTo(LENGTH);
        assertIntact(kept);
    }

    @Test
    void theDuplicatesOfAnInterruptedCompactionAreRemoved() throws IOException {
        List<Chunk> kept = putMany(4).subList(0, 2);
        Path old = only(Pack.SUFFIX);
        byte[] before = Files.readAllBytes(old);
        keepOnly(kept);
        close();
        Files.write(old, before);
        open();

        keepOnly(kept);

        assertIntact(kept);
        assertThat(capacity.space().used()).isEqualTo(2 * LENGTH);
    }

    @Test
    void compactionDoesNotCopyACorruptChunk() throws IOException {
        List<Chunk> kept = putMany(4).subList(0, 2);
        PackDamage.flipBit(only(Pack.SUFFIX), 1000);

        keepOnly(kept);

        assertThat(packs.has(kept.get(0))).isFalse();
        assertIntact(kept.subList(1, 2));
        assertThat(capacity.space().used()).isEqualTo(LENGTH);
        assertThat(alarms).hasPositiveValue();
    }

    @Test
    void anInterruptedThreadDoesNotDamageTheStore() throws IOException {
        Chunk first = put(data(1));

        Thread.currentThread().interrupt();
        Chunk second = put(data(2));
        assertThatThrownBy(() -> packs.read(first.digest())).isInstanceOf(ClosedChannelException.class);
        assertThat(Thread.interrupted()).isTrue();

        assertIntact(List.of(first, second, put(data(3))));
    }
}
