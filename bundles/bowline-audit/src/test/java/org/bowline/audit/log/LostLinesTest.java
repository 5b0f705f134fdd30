package org.bowline.audit.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.audit.AuditLine;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the audit log on a disk that is temporarily full. */
class LostLinesTest {
    @TempDir
    Path data;

    private TestLog testLog;
    private boolean full;
    private @Nullable Path untilFree; // deleting this file frees space for one line

    /** Writes half a line and then fails, simulating a full disk. */
    private final class FullSink implements LogOutput {
        private final Path file;
        private final LogOutput sink;

        FullSink(LogFileSnapshot extent) throws IOException {
            file = extent.file();
            sink = FileLogOutput.open(extent);
        }

        @Override
        public void append(byte[] bytes) throws IOException {
            boolean space = untilFree != null && !Files.exists(untilFree);
            if (full && !space) {
                byte[] half = new byte[bytes.length / 2];
                Files.write(file, half, StandardOpenOption.APPEND);
                throw new IOException("No space left on device");
            }
            untilFree = space ? null : untilFree;
            sink.append(bytes);
        }

        @Override
        public long length() {
            return sink.length();
        }

        @Override
        public void close() throws IOException {
            sink.close();
        }
    }

    @BeforeEach
    void testLog() {
        testLog = new TestLog(data);
    }

    private ChainLog open() {
        ChainLog log = new ChainLog(TestLog.HOST, testLog.directory, TestLog.WIDE, testLog, FullSink::new);
        log.repair();
        return log;
    }

    @Test
    void linesLostOnAFullDiskAreCountedAndTheGapIsLogged() throws IOException {
        ChainLog log = open();
        log.append(TestLog.event("before"));
        Instant from = testLog.instant();
        full = true;
        log.append(TestLog.event("lost"));
        testLog.clock(from.plus(Duration.ofMinutes(1)));
        log.append(TestLog.event("lost too"));
        assertThat(log.gap()).hasValue(new LostLines(2, from, testLog.instant(), "No space left on device"));

        full = false;
        log.append(TestLog.event("after"));

        List<AuditLine> lines = TestLog.lines(log, 10);
        assertThat(lines)
                .extracting(line -> line.event().action())
                .containsExactly("link.join", "audit.gap", "link.join");
        assertThat(lines.get(1).event().outcome()).isEqualTo(AuditEvent.Outcome.FAILED);
        assertThat(lines.get(1).event().detail())
                .isEqualTo("2 lines could not be written between 2026-01-02T03:04:05.678Z and"
                        + " 2026-01-02T03:05:05.678Z: No space left on device");
        assertThat(log.gap()).isEmpty();
        assertThat(TestLog.verify(log).faults()).isEmpty();
    }

    @Test
    void theGapIsLoggedEvenWithoutFurtherEvents() throws IOException {
        ChainLog log = open();
        full = true;
        log.append(TestLog.event("lost"));
        log.repair();
        assertThat(log.gap()).isPresent();

        full = false;
        log.repair();

        assertThat(TestLog.lines(log, 10))
                .extracting(line -> line.event().action())
                .containsExactly("audit.gap");
    }

    @Test
    void aGapOnAFullDiskSurvivesARestart() throws IOException {
        ChainLog log = open();
        Path reserve = testLog.directory.resolve("reserve");
        assertThat(Files.size(reserve)).isEqualTo(64 << 10);
        full = true;
        untilFree = reserve;
        log.append(TestLog.event("lost"));
        log.append(TestLog.event("lost too"));
        assertThat(log.gap()).hasValueSatisfying(gap -> assertThat(gap.lines()).isEqualTo(2));
        assertThat(reserve).doesNotExist();
        log.close();

        full = false;
        ChainLog next = open();

        assertThat(TestLog.lines(next, 10))
                .extracting(line -> line.event().action())
                .contains("audit.gap");
        assertThat(TestLog.verify(next).faults()).isEmpty();
        assertThat(reserve).exists();
    }

    @Test
    void aFailureToOpenTheLogIsReportedImmediately() throws IOException {
        Files.writeString(testLog.directory, "a file where the directory should be");
        ChainLog log = open();
        assertThat(log.gap()).isEmpty();
        assertThat(log.lastError()).isPresent();

        Files.delete(testLog.directory);
        log.repair();

        assertThat(log.lastError()).isEmpty();
    }

    @Test
    void aLogThatCouldNotBeOpenedRecovers() throws IOException {
        Files.writeString(testLog.directory, "a file where the directory should be");
        ChainLog log = open();
        log.append(TestLog.event("lost"));
        assertThat(log.gap()).isPresent();

        Files.delete(testLog.directory);
        log.append(TestLog.event("after"));

        assertThat(TestLog.lines(log, 10))
                .extracting(line -> line.event().action())
                .containsExactly("link.join", "audit.gap");
    }
}
