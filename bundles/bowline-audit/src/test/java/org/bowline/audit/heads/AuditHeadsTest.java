package org.bowline.audit.heads;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.PresenceReport;
import org.bowline.testkit.Fuzz;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditHeadsTest {
    private static final HostId A = new HostId("a".repeat(26));
    private static final HostId B = new HostId("b".repeat(26));
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir
    Path directory;

    private static Map<HostId, PresenceReport> reporting(HostId host, byte[] value) {
        return Map.of(host, new PresenceReport("boot", Map.of(AuditHeads.KEY, value), Duration.ZERO, true));
    }

    private static void collect(AuditHeads heads, long number) {
        heads.collect(reporting(A, AuditHeads.encode(number, hash(number))), Set.of(A), NOW);
    }

    private static String hash(long number) {
        return String.format("%064x", number);
    }

    private static List<Long> numbers(AuditHeads heads) {
        return heads.of(A).stream().map(AuditHead::number).toList();
    }

    @Test
    void aFewHeadsCoverALongLog() {
        AuditHeads heads = new AuditHeads(directory);

        for (long number = 1; number <= 20_000; number++) {
            collect(heads, number);
        }

        assertThat(numbers(heads))
                .hasSizeBetween(6, RetainedHeads.MAX_HEADS)
                .isSorted()
                .endsWith(20_000L);
        assertThat(numbers(heads).get(0)).isLessThan(10_000);
        assertThat(numbers(heads)).anyMatch(number -> number > 19_900 && number < 20_000);
    }

    @Test
    void aLogThatRestartsItsNumberingDoesNotEvictEarlierHeads() {
        AuditHeads heads = new AuditHeads(directory);
        collect(heads, 500);

        for (long number = 1; number < 400; number++) {
            heads.collect(reporting(A, AuditHeads.encode(number, hash(number + 7000))), Set.of(A), NOW);
        }

        assertThat(heads.of(A)).contains(new AuditHead(500, hash(500), NOW, false));
        assertThat(heads.of(A)).hasSizeLessThanOrEqualTo(RetainedHeads.MAX_HEADS);
    }

    @Test
    void aHugeLineNumberDoesNotEvictEarlierHeads() {
        AuditHeads heads = new AuditHeads(directory);
        for (long number = 1; number <= 500; number++) {
            collect(heads, number);
        }
        List<Long> real = numbers(heads);

        for (long i = 0; i < 100; i++) {
            collect(heads, Long.MAX_VALUE - i * 10_000_000);
        }

        assertThat(numbers(heads)).containsAll(real).contains(Long.MAX_VALUE);
        assertThat(numbers(heads)).hasSizeLessThan(5 * RetainedHeads.MAX_HEADS);
        collect(heads, 501);
        assertThat(numbers(heads)).contains(501L);
    }

    @Test
    void aHeadThatVerificationMissedIsRetained() {
        AuditHeads heads = new AuditHeads(directory);
        collect(heads, 5);
        heads.missed(A, heads.of(A));

        for (long number = 6; number <= 1_000_000; number += 999) {
            collect(heads, number);
        }

        assertThat(heads.of(A)).contains(new AuditHead(5, hash(5), NOW, true));
    }

    @Test
    void onlyHeadsOfMembersAndRecentFormerMembersAreStored() {
        AuditHeads heads = new AuditHeads(directory);
        collect(heads, 5);

        heads.collect(reporting(B, AuditHeads.encode(1, hash(1))), Set.of(A), NOW);
        assertThat(heads.of(B)).isEmpty();

        heads.collect(Map.of(), Set.of(B), NOW);
        assertThat(heads.of(A)).as("a former member may be linked again").hasSize(1);

        for (int i = 0; i < 16; i++) {
            HostId next = new HostId((char) ('c' + i) + "b".repeat(25));
            heads.collect(reporting(next, AuditHeads.encode(1, hash(1))), Set.of(next), NOW.plusSeconds(i + 1));
        }
        heads.collect(Map.of(), Set.of(B), NOW);
        assertThat(heads.of(A)).as("the oldest former member is evicted").isEmpty();
    }

    @Test
    void malformedHeadsAreIgnored() {
        AuditHeads heads = new AuditHeads(directory);
        for (String bad : List.of(
                "",
                "no",
                "[]",
                "{}",
                "{\"number\":-1,\"hash\":\"" + hash(1) + "\"}",
                "{\"number\":1,\"hash\":\"x\"}")) {
            heads.collect(reporting(A, bad.getBytes(StandardCharsets.UTF_8)), Set.of(A), NOW);
        }

        assertThat(heads.of(A)).isEmpty();
    }

    @Test
    void headsSurviveARestart() throws IOException {
        AuditHeads heads = new AuditHeads(directory);
        collect(heads, 5);
        collect(heads, 9);
        heads.missed(A, List.of(heads.of(A).get(0)));
        heads.save();

        AuditHeads next = new AuditHeads(directory);
        next.load();

        assertThat(next.of(A)).isEqualTo(heads.of(A)).hasSize(2);
        Path file = directory.resolve("heads.json");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Files.readString(file)).startsWith("{\"v\":1,\"heads\":{\"" + A + "\":[{\"number\":5,\"hash\":\"");
    }

    @Test
    void aCorruptFileIsRebuilt() throws IOException {
        for (String bad : List.of("", "{}", "null", "{\"v\":1,\"heads\":{\"x\":[]}}", "{\"v\":1")) {
            Files.writeString(directory.resolve("heads.json"), bad);
            AuditHeads heads = new AuditHeads(directory);
            heads.load();
            collect(heads, 3);
            heads.save();

            AuditHeads next = new AuditHeads(directory);
            next.load();
            assertThat(numbers(next)).as(bad).containsExactly(3L);
        }
    }

    @Test
    void nothingIsWrittenWhenNothingChanged() throws IOException {
        AuditHeads heads = new AuditHeads(directory);
        collect(heads, 5);
        heads.save();
        Files.delete(directory.resolve("heads.json"));

        collect(heads, 5);
        heads.save();

        assertThat(directory.resolve("heads.json")).doesNotExist();
    }

    @Test
    void survivesFuzzedHeads() {
        AuditHeads heads = new AuditHeads(directory);

        Fuzz.feed(
                value -> {
                    heads.collect(reporting(A, value), Set.of(A), NOW);
                    return heads.of(A);
                },
                AuditHeads.encode(7, hash(7)));
        assertThat(heads.of(A)).hasSizeLessThan(200);
    }
}
