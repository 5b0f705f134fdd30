package org.bowline.content.store;

import static org.assertj.core.api.Assertions.assertThat;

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
    private ChunkBatch batch; // protects the chunks from the initial sweep
    private Scrubber scrubber;

    @BeforeEach
    void open() throws IOException {
        store = DiskContentStore.at(base, 0);
        batch = store.batch();
        scrubber = new Scrubber(store);
    }

    @AfterEach
    void close() throws Exception {
        store.close();
    }

    @Test
    void movesCorruptChunksOutOfTheStore() throws Exception {
        Chunk intact = put(1, LONG_AGO);
        Chunk damaged = put(2, Duration.ZERO);
        damage(damaged, LONG_AGO);

        scrubber.scrub();

        assertThat(store.chunks().has(intact)).isTrue();
        assertThat(store.chunks().has(damaged)).isFalse();
        assertThat(store.layout().damaged(damaged.digest())).exists();
        assertThat(store.space().used()).isEqualTo(LENGTH);
    }

    @Test
    void movesUnreadableChunksOutOfTheStore() throws Exception {
        Chunk unreadable = put(1, Duration.ZERO);
        Path file = store.layout().chunk(unreadable.digest());
        Files.delete(file);
        Files.createDirectory(file); // a directory can be opened, but not read

        assertThat(store.verifier().chunk(unreadable.digest())).isFalse();

        assertThat(file).doesNotExist();
        assertThat(store.verifier().alarms()).isOne();
    }

    @Test
    void movesEmptyChunksOutOfTheStore() throws Exception {
        Chunk empty = put(1, Duration.ZERO);
        Path file = store.layout().chunk(empty.digest());
        Files.write(file, new byte[0]);
        age(empty, LONG_AGO);

        scrubber.scrub();

        assertThat(file).doesNotExist();
    }

    @Test
    void triggersACompletenessCheckAfterEachPass() throws Exception {
        scrubber.scrub();

        assertThat(store.verifier().alarms()).isOne();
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

        assertThat(store.verifier().chunk(damaged.digest())).isTrue();
        assertThat(store.space().used()).isEqualTo(LENGTH);
    }

    private Chunk put(long seed, Duration age) throws IOException {
        byte[] bytes = new byte[LENGTH];
        new Random(seed).nextBytes(bytes);
        Chunk chunk = new Chunk(Digests.digest(bytes, 0, LENGTH), LENGTH);
        store.chunks().put(chunk, bytes, batch);
        age(chunk, age);
        return chunk;
    }

    private void damage(Chunk chunk, Duration age) throws IOException {
        Path file = store.layout().chunk(chunk.digest());
        byte[] bytes = Files.readAllBytes(file);
        bytes[LENGTH / 2] ^= 1;
        Files.write(file, bytes);
        age(chunk, age);
    }

    private void age(Chunk chunk, Duration age) throws IOException {
        Path file = store.layout().chunk(chunk.digest());
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(age)));
    }
}
