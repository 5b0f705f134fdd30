package org.bowline.audit.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.bowline.api.audit.AuditLine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogReaderTest {
    @TempDir
    Path data;

    private TestLog testLog;

    @BeforeEach
    void testLog() {
        testLog = new TestLog(data);
    }

    private static List<Long> allByPages(ChainLog log, int maxLines) throws IOException {
        AuditLogReader reader = new AuditLogReader(log);
        List<Long> numbers = new ArrayList<>();
        long before = Long.MAX_VALUE;
        boolean more = true;
        while (more) {
            AuditLogReader.Page page = reader.page(maxLines, before, Long.MIN_VALUE);
            for (StoredLine found : page.lines()) {
                numbers.add(found.parsed().number());
                before = found.parsed().time().toEpochMilli();
            }
            more = page.more();
        }
        return numbers;
    }

    private static List<Long> descendingFrom(long from) {
        return LongStream.rangeClosed(1, from).mapToObj(n -> from + 1 - n).toList();
    }

    @Test
    void eachPageContinuesWhereThePreviousOneEnded() throws IOException {
        ChainLog log = testLog.open(new ChainLog.Limits(64 << 10, 16)); // spans several files
        for (int i = 0; i < 500; i++) {
            log.append(TestLog.event("line " + i)); // the clock does not advance
        }

        assertThat(testLog.files()).hasSizeGreaterThan(2);
        for (int maxLines : new int[] {1, 7, 50, 500, 1000}) {
            assertThat(allByPages(log, maxLines)).as("pages of " + maxLines).isEqualTo(descendingFrom(500));
        }
    }

    @Test
    void onlyLinesBeforeTheUpperBoundAreReturned() throws IOException {
        ChainLog log = testLog.open();
        Instant start = testLog.instant();
        for (int i = 1; i <= 400; i++) {
            testLog.clock(start.plus(Duration.ofMinutes(i)));
            log.append(TestLog.event("x".repeat(i)));
        }
        AuditLogReader reader = new AuditLogReader(log);

        for (int i : new int[] {1, 2, 3, 57, 200, 399, 400, 401}) {
            long at = start.plus(Duration.ofMinutes(i)).toEpochMilli();
            AuditLogReader.Page page = reader.page(1000, at, Long.MIN_VALUE);
            assertThat(page.lines()).as("before line " + i).hasSize(i - 1);
            assertThat(page.more()).isFalse();
        }
    }

    @Test
    void linesBeforeTheLowerBoundAreNotReturned() throws IOException {
        ChainLog log = testLog.open();
        Instant start = testLog.instant();
        for (int i = 1; i <= 10; i++) {
            testLog.clock(start.plus(Duration.ofMinutes(i)));
            log.append(TestLog.event("line " + i));
        }

        AuditLogReader.Page page = new AuditLogReader(log)
                .page(100, Long.MAX_VALUE, start.plus(Duration.ofMinutes(8)).toEpochMilli());

        assertThat(page.lines()).hasSize(3);
        assertThat(page.more()).isTrue();
    }

    @Test
    void noLineIsSkippedWhenTheClockWasSetBack() throws IOException {
        ChainLog log = testLog.open();
        testLog.clock(Instant.parse("2031-01-01T00:00:00Z"));
        append(log, 30);
        testLog.clock(Instant.parse("2026-01-01T00:00:00Z"));
        append(log, 30);
        testLog.clock(Instant.parse("2029-01-01T00:00:00Z"));
        append(log, 30);

        List<Long> numbers = allByPages(log, 7);

        assertThat(numbers).hasSize(90).doesNotHaveDuplicates();
        assertThat(numbers.subList(0, 30)).isEqualTo(descendingFrom(30)); // written in 2031
        assertThat(numbers.get(30)).isEqualTo(90); // written in 2029
        assertThat(numbers.get(60)).isEqualTo(60); // written in 2026
    }

    private static void append(ChainLog log, int lines) {
        for (int i = 0; i < lines; i++) {
            log.append(TestLog.event("line " + i));
        }
    }

    @Test
    void appendedLinesAreVisibleToTheNextRead() throws IOException {
        ChainLog log = testLog.open();
        AuditLogReader reader = new AuditLogReader(log);
        for (int i = 1; i <= 10; i++) {
            log.append(TestLog.event("line " + i));
            AuditLogReader.Page page = reader.page(1, Long.MAX_VALUE, Long.MIN_VALUE);
            assertThat(page.lines().get(0).parsed())
                    .extracting(AuditLine::number)
                    .isEqualTo((long) i);
            assertThat(page.more()).isEqualTo(i > 1);
        }
    }
}
