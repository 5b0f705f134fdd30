package org.bowline.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.Digests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScrubberTest {
    private static final Duration LONG_AGO = Duration.ofDays(31);
    private static final int LENGTH = 5000;

    @TempDir
    Path base;

    private DiskContentStore store;
    private ChunkBatch batch; // protects the chunks from sweeps
    private Scrubber scrubber;

    @BeforeEach
    void open() throws IOException {
        Files.createFile(new StoreLayout(base).swept()); // a sweep could move the chunks
        store = DiskContentStore.at(base, 0);
        batch = store.batch();
        scrubber = new Scrubber(store);
    }

    @AfterEach
    void close() throws Exception {
        store.close();
    }

    @Test
    void removesCorruptChunks() throws Exception {
        Chunk intact = put(1, LONG_AGO);
        Chunk damaged = put(2, Duration.ZERO);
        damage(damaged, LONG_AGO);

        scrubber.scrub();

        assertThat(store.chunks().has(intact)).isTrue();
        assertThat(store.chunks().has(damaged)).isFalse();
        store.scheduleSweep();
        await().until(() -> store.space().used() == LENGTH);
    }

    @Test
    void removesTheChunksOfAMissingPack() throws Exception {
        Chunk missing = put(1, Duration.ZERO);
        Files.delete(PackDamage.file(store, missing));

        scrubber.scrub();

        assertThat(store.chunks().has(missing)).isFalse();
    }

    @Test
    void removesTheChunksOfAnEmptyPack() throws Exception {
        Chunk empty = put(1, Duration.ZERO);
        Files.write(PackDamage.file(store, empty), new byte[0]);
        age(empty, LONG_AGO);

        scrubber.scrub();

        assertThat(store.chunks().has(empty)).isFalse();
    }

    @Test
    void triggersACompletenessCheckAfterEachPass() throws Exception {
        scrubber.scrub();

        assertThat(store.alarms()).isOne();
    }

    @Test
    void readsEachFileOnceAMonth() throws Exception {
        Chunk read = put(1, LONG_AGO);
        Chunk young = put(2, Duration.ZERO);
        damage(young, Duration.ofDays(29));

        scrubber.scrub();
        damage(read, Duration.ZERO); // right after it was read
        scrubber.scrub();

        assertThat(store.chunks().has(read)).isTrue();
        assertThat(store.chunks().has(young)).isTrue();
    }

    @Test
    void aFileWithAFutureTimestampIsVerified() throws Exception {
        Chunk damaged = put(1, Duration.ZERO);
        damage(damaged, LONG_AGO.negated());

        scrubber.scrub();

        assertThat(store.chunks().has(damaged)).isFalse();
    }

    @Test
    void storingAChunkAgainRepairsIt() throws Exception {
        Chunk damaged = put(1, Duration.ZERO);
        damage(damaged, Duration.ZERO);

        put(1, Duration.ZERO);

        assertThat(store.chunks().read(damaged.digest())).isPresent();
        store.scheduleSweep();
        await().until(() -> store.space().used() == LENGTH);
    }

    private Chunk put(long seed, Duration age) throws IOException {
        byte[] bytes = new byte[LENGTH];
        new Random(seed).nextBytes(bytes);
        Chunk chunk = new Chunk(Digests.digest(bytes, 0, LENGTH), LENGTH);
        store.chunks().put(chunk, bytes, batch);
        for (Pack pack : store.chunks().index().packs()) {
            store.chunks().finish(pack); // gives each chunk its own file
        }
        age(chunk, age);
        return chunk;
    }

    private void damage(Chunk chunk, Duration age) throws IOException {
        PackDamage.flipBit(store, chunk, LENGTH / 2);
        age(chunk, age);
    }

    private void age(Chunk chunk, Duration age) throws IOException {
        Path file = PackDamage.file(store, chunk);
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(age)));
    }
}
