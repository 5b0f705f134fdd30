package org.bowline.base.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.bowline.api.cluster.LogPage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessLogTest {
    private static final String SECRET = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";

    @TempDir
    Path folder;

    private ProcessLog log;

    @BeforeEach
    void open() {
        log = new ProcessLog(
                new ProcessOutputFile(folder.resolve("log")),
                new SupervisionPolicy(Duration.ofHours(1), Duration.ZERO, Duration.ZERO, Duration.ZERO, 20));
    }

    private void write(String text) throws IOException {
        Files.writeString(folder.resolve("log"), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private LogPage after(String cursor) throws IOException {
        return log.read(100, cursor, SECRET);
    }

    @Test
    void returnsTheLastLinesAndThenOnlyNewOnes() throws Exception {
        assertThat(after("").lines()).isEmpty();
        write("one\n\ntwo\r\n\u001b[31mthree\u001b[0m\u0007é\n");

        LogPage page = log.read(3, "", SECRET);
        assertThat(page.lines()).containsExactly("", "two", "three é");
        assertThat(after(page.cursor())).isEqualTo(new LogPage(List.of(), page.cursor()));

        write("four\n");
        assertThat(after(page.cursor()).lines()).containsExactly("four");
    }

    @Test
    void aCursorSurvivesLogRotation() throws Exception {
        write("dropped line\nseen\n");
        String cursor = after("").cursor();
        write("before\nthe ");
        log.rotateIfFull();
        write("cut\nafter\n");

        assertThat(after(cursor).lines()).containsExactly("before", "the cut", "after");
        assertThat(after("").lines()).containsExactly("ine", "seen", "before", "the cut", "after");
    }

    @Test
    void anInvalidCursorReturnsTheLastLines() throws Exception {
        write("one\n");
        String cursor = after("").cursor();

        for (String wrong :
                List.of("x", "00000000.4", cursor + "0", cursor + "9".repeat(30), cursor.replace(".", ".-"))) {
            assertThat(after(wrong).lines()).as(wrong).containsExactly("one");
        }
        log.erased();
        assertThat(after(cursor).lines()).containsExactly("one");
    }

    @Test
    void anUnterminatedLineIsShownOnceTheLogIsIdle() throws Exception {
        write("one\ntw");
        LogPage page = after("");
        assertThat(page.lines()).containsExactly("one");

        Files.setLastModifiedTime(folder.resolve("log"), FileTime.fromMillis(0));

        assertThat(after(page.cursor()).lines()).containsExactly("tw");
    }

    @Test
    void noCursorRevealsPartOfTheSecret() throws Exception {
        String counter = after("").cursor().replaceFirst("0$", "");
        write(SECRET + "\n");

        for (int at = 0; at < SECRET.length(); at++) {
            assertThat(after(counter + at).lines()).containsExactly("***");
        }
    }

    @Test
    void theSecretIsMaskedEvenIfItIsWrappedOrTruncated() throws Exception {
        write(SECRET + "\n");
        log.rotateIfFull();
        write(SECRET.substring(0, 30) + "\n" + SECRET.substring(30) + "\n");
        write("x".repeat(LogPage.MAX_LINE - 10) + SECRET + "\n");

        assertThat(after("").lines()).containsExactly("***", "***", "***", "x".repeat(LogPage.MAX_LINE - 10) + "***");
    }

    @Test
    void onlyTheEndOfALongLogIsRead() throws Exception {
        write("first\n" + "x".repeat(2 << 20) + "\nlast\n");

        assertThat(after("").lines()).containsExactly("x".repeat(LogPage.MAX_LINE - 1) + "…", "last");
    }
}
