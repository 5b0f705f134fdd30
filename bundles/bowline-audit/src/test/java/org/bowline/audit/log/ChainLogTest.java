package org.bowline.audit.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.audit.AuditVerdict;
import org.bowline.base.hash.Sha256;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainLogTest {
    private static final ChainLog.Limits SMALL = new ChainLog.Limits(4096, 3);

    @TempDir
    Path data;

    private TestLog testLog;

    @BeforeEach
    void testLog() {
        testLog = new TestLog(data);
    }

    @Test
    void eachLineContainsTheHashOfThePreviousLine() throws IOException {
        ChainLog log = testLog.open();

        log.append(TestLog.event("one"));
        log.append(TestLog.event("two"));
        log.append(TestLog.event("three"));

        List<String> raw = testLog.raw();
        assertThat(raw).hasSize(3);
        assertThat(raw.get(0)).contains("\"prev\":\"" + "0".repeat(64) + "\"");
        assertThat(raw.get(1)).contains("\"prev\":\"" + hash(raw.get(0)) + "\"");
        assertThat(raw.get(2)).contains("\"prev\":\"" + hash(raw.get(1)) + "\"");
        assertThat(log.newest()).isEqualTo(new ChainLog.Newest(3, hash(raw.get(2))));
        assertThat(TestLog.verify(log)).isEqualTo(new AuditVerdict(TestLog.HOST, 1, 3, hash(raw.get(2)), List.of()));
    }

    @Test
    void onlyTheOwnerCanReadTheLog() throws IOException {
        testLog.open().append(TestLog.event("one"));

        assertThat(mode(testLog.directory)).isEqualTo("rwx------");
        assertThat(mode(testLog.files().get(0))).isEqualTo("rw-------");
    }

    @Test
    void looseDirectoryPermissionsAreTightened() throws IOException {
        Files.createDirectories(testLog.directory);
        Files.setPosixFilePermissions(testLog.directory, PosixFilePermissions.fromString("rwxr-xr-x"));

        testLog.open().append(TestLog.event("one"));

        assertThat(mode(testLog.directory)).isEqualTo("rwx------");
    }

    @Test
    void anEmptyLogIsValid() throws IOException {
        assertThat(TestLog.verify(testLog.open())).isEqualTo(new AuditVerdict(TestLog.HOST, 0, 0, "", List.of()));
    }

    @Test
    void theChainContinuesAfterARestart() throws IOException {
        ChainLog first = testLog.open();
        first.append(TestLog.event("one"));
        first.close();

        ChainLog second = testLog.open();
        second.append(TestLog.event("two"));

        assertThat(TestLog.verify(second).faults()).isEmpty();
        assertThat(TestLog.lines(second, 10)).extracting(AuditLine::number).containsExactly(2L, 1L);
    }

    @Test
    void everyRecordedLineSurvivesAKill() throws IOException {
        ChainLog killed = testLog.open();
        for (int i = 0; i < 20; i++) {
            killed.append(TestLog.event("line " + i));
            Path copy = Files.createDirectories(data.resolve("killed-" + i + "/audit"));
            for (Path file : testLog.files()) {
                Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }

        for (int i = 0; i < 20; i++) {
            ChainLog reopened = new TestLog(data.resolve("killed-" + i)).open();

            assertThat(reopened.newest().number()).isEqualTo(i + 1);
            assertThat(TestLog.verify(reopened).faults()).isEmpty();
        }
    }

    @Test
    void anIncompleteLineIsRemovedAndItsSizeIsLogged() throws IOException {
        ChainLog first = testLog.open();
        first.append(TestLog.event("one"));
        first.append(TestLog.event("two"));
        first.close();
        Path file = testLog.files().get(0);
        byte[] whole = Files.readAllBytes(file);
        int one = new String(whole, StandardCharsets.UTF_8).indexOf('\n') + 1;

        for (int torn = 1; torn < whole.length - one; torn += 37) {
            Files.write(file, Arrays.copyOf(whole, one + torn));
            ChainLog log = testLog.open();
            log.append(TestLog.event("after"));

            assertThat(TestLog.verify(log).faults()).as("torn after " + torn).isEmpty();
            assertThat(TestLog.lines(log, 10).get(1).event().action()).isEqualTo("audit.repaired");
            assertThat(TestLog.lines(log, 10).get(1).event().detail()).contains(" " + torn + " bytes");
            assertThat(log.newest().number()).isEqualTo(3);
            log.close();
        }
    }

    @Test
    void trailingZerosFromAPowerFailureAreRemoved() throws IOException {
        ChainLog first = testLog.open();
        first.append(TestLog.event("one"));
        first.close();
        Files.write(testLog.files().get(0), new byte[100_000], StandardOpenOption.APPEND);

        ChainLog log = testLog.open();

        assertThat(TestLog.verify(log).faults()).isEmpty();
        assertThat(TestLog.lines(log, 1).get(0).event().detail()).contains(" 100000 bytes");
    }

    @Test
    void anEmptyFileLeftByACrashIsReused() throws IOException {
        ChainLog first = testLog.open();
        first.append(TestLog.event("one"));
        first.close();
        Files.createFile(testLog.directory.resolve("0000000000000002.jsonl"));

        ChainLog log = testLog.open();
        log.append(TestLog.event("two"));

        assertThat(TestLog.verify(log)).extracting(AuditVerdict::last).isEqualTo(2L);
        assertThat(TestLog.verify(log).faults()).isEmpty();
        assertThat(Files.readString(testLog.files().get(1))).contains("two");
    }

    @Test
    void theChainSpansFilesAndDeletionsAreLogged() throws IOException {
        ChainLog log = testLog.open(SMALL);

        for (int i = 0; i < 100; i++) {
            log.append(TestLog.event("line " + i));
        }

        assertThat(testLog.files())
                .hasSize(3)
                .allSatisfy(f -> assertThat(f.toFile().length()).isLessThan(4097));
        AuditVerdict verdict = TestLog.verify(log);
        assertThat(verdict.faults()).isEmpty();
        assertThat(verdict.first()).isGreaterThan(50);
        assertThat(TestLog.lines(log, 1000)).anySatisfy(line -> {
            assertThat(line.event().action()).isEqualTo("audit.dropped");
            assertThat(line.event().subject()).isEqualTo(String.valueOf(verdict.first()));
        });
    }

    @Test
    void rotationContinuesAfterARestart() throws IOException {
        for (int i = 0; i < 60; i++) {
            ChainLog log = testLog.open(SMALL);
            log.append(TestLog.event("line " + i));
            log.close();
        }

        AuditVerdict verdict = TestLog.verify(testLog.open(SMALL));
        assertThat(verdict.faults()).isEmpty();
        assertThat(verdict.last()).isGreaterThanOrEqualTo(60);
    }

    @Test
    void anExternallyDeletedFileIsDetected() throws IOException {
        ChainLog log = testLog.open(new ChainLog.Limits(4096, 16));
        for (int i = 0; i < 30; i++) {
            log.append(TestLog.event("line " + i));
        }

        Files.delete(testLog.files().get(0));

        assertThat(TestLog.verify(log).faults()).singleElement().asString().contains("are missing");
    }

    @Test
    void deletingTheOpenFileIsLoggedInANewFile() throws IOException {
        ChainLog log = testLog.open();
        log.append(TestLog.event("one"));
        Files.delete(testLog.files().get(0));

        log.append(TestLog.event("two"));

        assertThat(testLog.raw()).hasSize(2);
        assertThat(testLog.raw().get(0)).contains("audit.repaired", "was deleted");
        assertThat(testLog.raw().get(1)).contains("two");
        assertThat(TestLog.verify(log).faults()).hasSize(1);
    }

    @Test
    void anExternallyModifiedFileIsKeptAndANewOneIsStarted() throws IOException {
        ChainLog log = testLog.open();
        log.append(TestLog.event("one"));
        Files.writeString(testLog.files().get(0), "foreign\n", StandardOpenOption.APPEND);

        log.append(TestLog.event("two"));

        assertThat(testLog.files()).hasSize(2);
        assertThat(testLog.raw().get(2)).contains("audit.repaired", "modified externally");
        assertThat(Files.readString(testLog.files().get(0))).endsWith("foreign\n");
        assertThat(log.newest().number()).isEqualTo(3);
    }

    @Test
    void anInterruptedThreadCanRotateTheLog() throws IOException {
        ChainLog log = testLog.open(new ChainLog.Limits(1, 16)); // one line per file
        log.append(TestLog.event("one"));
        Thread.currentThread().interrupt();

        log.append(TestLog.event("two"));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(log.gap()).isEmpty();
        assertThat(log.newest().number()).isEqualTo(2);
        assertThat(testLog.files()).hasSize(2);
    }

    @Test
    void concurrentWritersProduceASingleChain() throws Exception {
        ChainLog log = testLog.open(new ChainLog.Limits(64 << 10, 16));
        CountDownLatch go = new CountDownLatch(1);
        List<Thread> threads = IntStream.range(0, 100)
                .mapToObj(i -> new Thread(() -> appendThree(log, go, i)))
                .toList();
        threads.forEach(Thread::start);

        go.countDown();
        for (Thread thread : threads) {
            thread.join();
        }

        AuditVerdict verdict = TestLog.verify(log);
        assertThat(verdict.faults()).isEmpty();
        assertThat(verdict.last()).isEqualTo(300);
        assertThat(TestLog.lines(log, 1000))
                .extracting(AuditLine::number)
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, 300).mapToObj(n -> 301 - n).toList());
    }

    private static void appendThree(ChainLog log, CountDownLatch go, int thread) {
        try {
            go.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (int i = 0; i < 3; i++) {
            if (thread % 10 == 0) {
                Thread.currentThread().interrupt(); // must not close the file for other threads
            }
            log.append(TestLog.event("thread " + thread + " line " + i));
        }
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static String hash(String line) {
        return Sha256.hex(line.getBytes(StandardCharsets.UTF_8));
    }
}
