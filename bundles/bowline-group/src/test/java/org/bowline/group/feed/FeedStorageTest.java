package org.bowline.group.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.identity.HostId;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.LogEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeedStorageTest {
    private static final HostId A = new HostId("a".repeat(26));

    @TempDir
    Path directory;

    private FeedStorage open() throws IOException {
        return FeedStorage.open(directory, GroupState.EMPTY);
    }

    private byte[] entry(String key, int length) {
        return new LogEntry(
                        Actor.SYSTEM,
                        A,
                        Instant.ofEpochMilli(1),
                        List.of(new Change.Put("notes", key, new byte[length])),
                        List.of())
                .toBytes();
    }

    private void append(FeedStorage storage, String key, int length) throws IOException {
        byte[] entry = entry(key, length);
        storage.append(storage.state().apply(entry).orElseThrow(), entry);
    }

    private void fill(int count) throws IOException {
        try (FeedStorage storage = open()) {
            for (int i = 0; i < count; i++) {
                append(storage, "k" + i, 10);
            }
        }
    }

    @Test
    void resumesAfterReopening() throws IOException {
        fill(3);

        try (FeedStorage storage = open()) {
            assertThat(storage.state().revision()).isEqualTo(3);
            append(storage, "more", 10);
        }
        try (FeedStorage storage = open()) {
            assertThat(storage.state().slice("notes").size()).isEqualTo(4);
        }
    }

    @Test
    void truncatesATornWriteAtAnyOffset() throws IOException {
        fill(2);
        byte[] log = Files.readAllBytes(directory.resolve("log"));
        int first = log.length / 2; // both entries have the same length

        for (int length = 0; length < log.length; length++) {
            Files.write(directory.resolve("log"), Arrays.copyOf(log, length));
            try (FeedStorage storage = open()) {
                assertThat(storage.state().revision()).isEqualTo(length < first ? 0 : 1);
            }
            assertThat(directory.resolve("log")).hasSize(length < first ? 0 : first);
        }
    }

    @Test
    void truncatesADamagedEntry() throws IOException {
        fill(3);
        byte[] log = Files.readAllBytes(directory.resolve("log"));
        log[log.length - 5] ^= 1;
        Files.write(directory.resolve("log"), log);

        try (FeedStorage storage = open()) {
            assertThat(storage.state().revision()).isEqualTo(2);
            append(storage, "again", 10);
        }
        try (FeedStorage storage = open()) {
            assertThat(storage.state().slice("notes").get("again")).isNotNull();
        }
    }

    @Test
    void startsFromScratchIfTheSnapshotIsDamaged() throws IOException {
        try (FeedStorage storage = open()) {
            append(storage, "one", 10);
            storage.replace(storage.state());
        }
        Files.writeString(directory.resolve("snapshot"), "nonsense");

        try (FeedStorage storage = open()) {
            assertThat(storage.state().revision()).isZero();
        }
    }

    @Test
    void compactsALongLogIntoASnapshot() throws IOException {
        try (FeedStorage storage = open()) {
            for (int i = 0; i < 8; i++) {
                append(storage, "k" + i, 200 << 10);
            }
            assertThat(Files.size(directory.resolve("log"))).isLessThan(1 << 20);
        }
        try (FeedStorage storage = open()) {
            assertThat(storage.state().revision()).isEqualTo(8);
        }
    }

    @Test
    void survivesACrashBetweenWritingTheSnapshotAndClearingTheLog() throws IOException {
        fill(3);
        byte[] log = Files.readAllBytes(directory.resolve("log"));
        try (FeedStorage storage = open()) {
            append(storage, "four", 10);
            storage.replace(storage.state());
        }
        Files.write(directory.resolve("log"), log);

        try (FeedStorage storage = open()) {
            assertThat(storage.state().revision()).isEqualTo(4);
            append(storage, "five", 10);
        }
        try (FeedStorage storage = open()) {
            assertThat(storage.state().revision()).isEqualTo(5);
        }
    }
}
