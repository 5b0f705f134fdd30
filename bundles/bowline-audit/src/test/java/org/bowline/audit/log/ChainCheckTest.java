package org.bowline.audit.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.bowline.audit.heads.AuditHead;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that tampering with a log file is detected. */
class ChainCheckTest {
    private static final Instant RECEIVED = Instant.parse("2026-02-03T04:05:06Z");

    @TempDir
    Path data;

    private TestLog testLog;
    private ChainLog log;
    private Path file;

    @BeforeEach
    void fiveLines() throws IOException {
        testLog = new TestLog(data);
        log = testLog.open();
        for (int i = 1; i <= 5; i++) {
            log.append(TestLog.event("line " + i));
        }
        file = testLog.files().get(0);
    }

    private AuditHead head() {
        return new AuditHead(log.newest().number(), log.newest().hash(), RECEIVED, false);
    }

    private void rewrite(List<String> lines) throws IOException {
        Files.write(file, lines);
    }

    /** Reopens the log, as a restart would, and returns the faults that verification finds. */
    private List<String> faults(AuditHead... heads) throws IOException {
        log.close();
        return TestLog.verify(testLog.open(), heads).faults();
    }

    @Test
    void aModifiedLineIsDetected() throws IOException {
        rewrite(testLog.raw().stream()
                .map(line -> line.replace("line 3", "line 8"))
                .toList());

        assertThat(faults()).singleElement().asString().contains("Line 4 ", "hash");
    }

    @Test
    void aFlippedByteAnywhereIsDetectedWithAHead() throws IOException {
        AuditHead head = head();
        byte[] whole = Files.readAllBytes(file);
        for (int i = 0; i < whole.length - 1; i += 11) {
            byte[] flipped = whole.clone();
            flipped[i] ^= 1;
            Files.write(file, flipped);
            ChainCheck check = new ChainCheck(TestLog.HOST, List.of(head));
            new AuditLogReader(log).all(check::line);
            assertThat(check.verdict().faults()).as("byte " + i).isNotEmpty();
        }
    }

    @Test
    void aDeletedLineIsDetected() throws IOException {
        List<String> lines = new ArrayList<>(testLog.raw());
        lines.remove(2);
        rewrite(lines);

        assertThat(faults()).contains("Line 2 is followed by line 4");
    }

    @Test
    void swappedLinesAreDetected() throws IOException {
        List<String> lines = new ArrayList<>(testLog.raw());
        Collections.swap(lines, 1, 2);
        rewrite(lines);

        assertThat(faults()).contains("Line 1 is followed by line 3");
    }

    @Test
    void aMalformedLineIsReportedAndTheCheckContinues() throws IOException {
        List<String> lines = new ArrayList<>(testLog.raw());
        lines.set(2, "nothing");
        rewrite(lines);

        assertThat(faults())
                .contains("The line after line 2 cannot be parsed")
                .hasSize(2); // line 4 also has a hash mismatch
    }

    @Test
    void aMalformedLastLineIsKeptAndReported() throws IOException {
        List<String> lines = new ArrayList<>(testLog.raw());
        lines.set(4, "nothing");
        rewrite(lines);

        assertThat(faults()).containsExactly("The line after line 4 cannot be parsed");
        assertThat(testLog.raw()).contains("nothing");
    }

    @Test
    void truncationIsDetectedOnlyWithAHead() throws IOException {
        AuditHead head = head();
        rewrite(testLog.raw().subList(0, 3));

        assertThat(faults()).isEmpty();
        assertThat(faults(head))
                .singleElement()
                .asString()
                .contains("Line 5,", RECEIVED.toString(), "truncated", "0 of 1");
    }

    @Test
    void aForgedHeadDoesNotHideAGenuineOne() throws IOException {
        AuditHead real = head();
        AuditHead forged = new AuditHead(Long.MAX_VALUE, "0".repeat(64), RECEIVED, true);

        assertThat(faults(real, forged))
                .singleElement()
                .asString()
                .startsWith("Line 9223372036854775807, which")
                .contains("1 of 2");
    }

    @Test
    void aRewrittenChainIsDetectedOnlyWithAHead() throws IOException {
        AuditHead head = head();
        log.close();
        Files.delete(file);
        log = testLog.open();
        for (int i = 1; i <= 9; i++) {
            log.append(TestLog.event("another line " + i));
        }

        assertThat(faults()).isEmpty();
        assertThat(faults(head)).singleElement().asString().contains("Line 5,", RECEIVED.toString(), "rewritten");
    }

    @Test
    void linesOfAnotherHostAreDetected() throws IOException {
        rewrite(testLog.raw().stream()
                .map(l -> l.replace("aaaaaaaaaa", "bbbbbbbbbb"))
                .toList());

        assertThat(faults()).anyMatch(fault -> fault.startsWith("Line 1 belongs to another host: bbb"));
    }

    @Test
    void faultsBeyondTheLimitAreOnlyCounted() throws IOException {
        rewrite(Collections.nCopies(100, "nothing"));

        assertThat(faults()).hasSize(21).endsWith("80 more faults");
    }

    @Test
    void aHeadInARotatedOutFileIsNotAFault() throws IOException {
        ChainLog small = new TestLog(data.resolve("small")).open(new ChainLog.Limits(4096, 2));
        small.append(TestLog.event("one"));
        AuditHead old = new AuditHead(1, small.newest().hash(), RECEIVED, false);
        for (int i = 0; i < 60; i++) {
            small.append(TestLog.event("more"));
        }

        assertThat(TestLog.verify(small, old).faults()).isEmpty();
    }
}
